/** The numbers that describe a node's clock: its true values and the node's own estimates. */
import type { ComponentChildren } from 'preact';
import type { NodeView } from '../../../console/protocol/live-frames.ts';
import * as format from '../../text/format.ts';

/** Shows no values for a node that is down. */
export function ClockFacts({ view, children }: { readonly view: NodeView | undefined; readonly children?: ComponentChildren }) {
  const clock = view?.up ? view.clock : undefined;
  return (
    <dl>
      <Fact term="error" tooltip="This clock minus true time. Positive: it is ahead." strong>
        {format.formatSigned(clock?.errorUs)}
      </Fact>
      <Fact term="offset" tooltip="The leader’s clock minus this one, as this node estimates it. Positive: the leader is ahead.">
        {format.formatSigned(clock?.offsetUs)}
      </Fact>
      <Fact term="true offset" tooltip="The actual value of the offset. No node knows it.">
        {format.formatSigned(clock?.trueOffsetUs)}
      </Fact>
      <Fact term="bound" tooltip="The maximum error of the offset, according to this node.">
        {format.formatErrorBound(clock?.boundUs)}
      </Fact>
      <Fact term="drift" tooltip="The rate error of the uncorrected clock. Positive: it runs fast.">
        {format.formatPpm(clock?.driftPpm)}
      </Fact>
      {children}
    </dl>
  );
}

interface FactProps {
  readonly term: string;
  readonly tooltip: string;
  readonly strong?: boolean;
  /** The value needs a whole row. */
  readonly wide?: boolean;
  readonly children: ComponentChildren;
}

export const Fact = ({ term, tooltip, strong, wide, children }: FactProps) => (
  <div class={strong ? 'strong' : wide ? 'wide' : ''} title={tooltip}>
    <dt>{term}</dt>
    <dd>{children}</dd>
  </div>
);
