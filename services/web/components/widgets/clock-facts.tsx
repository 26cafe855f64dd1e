/** The numbers that describe a node's clock: its true values and the node's own estimates. */
import type { ComponentChildren } from 'preact';
import type { NodeView } from '../../../console/protocol/live-frames.ts';
import * as format from '../../text/format.ts';
import { definitions } from '../../text/terms.ts';
import { TooltipText } from './term.tsx';

interface ClockFactsProps {
  readonly view: NodeView | undefined;
  /** Whether the Tab key stops at the name of each number. */
  readonly isFocusable?: boolean;
}

/** The rows of a description list. It shows no values for a node that is down. */
export function ClockFacts({ view, isFocusable }: ClockFactsProps) {
  const clock = view?.up ? view.clock : undefined;
  const facts = [
    ['error', definitions.error, format.formatSigned(clock?.errorUs)],
    ['offset', definitions.offset, format.formatSigned(clock?.offsetUs)],
    ['true offset', definitions['true offset'], format.formatSigned(clock?.trueOffsetUs)],
    ['bound', definitions['error bound'], format.formatErrorBound(clock?.boundUs)],
    ['drift', definitions.drift, format.formatPpm(clock?.driftPpm)],
  ] as const;
  return (
    <>
      {facts.map(([term, tooltip, value]) => (
        <Fact key={term} term={term} tooltip={tooltip} strong={term === 'error'} isFocusable={isFocusable}>
          {value}
        </Fact>
      ))}
    </>
  );
}

interface FactProps {
  readonly term: string;
  readonly tooltip: string;
  readonly strong?: boolean;
  /** Whether the value needs a whole row. */
  readonly wide?: boolean;
  readonly isFocusable?: boolean | undefined;
  readonly children: ComponentChildren;
}

export const Fact = ({ term, tooltip, strong, wide, isFocusable, children }: FactProps) => (
  <div class={strong ? 'strong' : wide ? 'wide' : ''}>
    <dt>
      <TooltipText tooltip={tooltip} isFocusable={isFocusable}>
        {term}
      </TooltipText>
    </dt>
    <dd>{children}</dd>
  </div>
);
