/** What is true of a node's clock, and what the node claims of it. */
import type { ComponentChildren } from 'preact';
import type { NodeView } from '../../../console/protocol/live-frames.ts';
import * as format from '../../text/format.ts';

/** A node that is down has no clock to speak of. */
export function ClockFacts({ view, children }: { readonly view: NodeView | undefined; readonly children?: ComponentChildren }) {
  const clock = view?.up ? view.clock : undefined;
  return (
    <dl>
      <Fact term="error" explained="This clock minus true time. Positive: it is fast." strong>
        {format.signed(clock?.errorUs)}
      </Fact>
      <Fact term="offset" explained="The leader’s clock minus this one, as this node estimates it. Positive: the leader is ahead.">
        {format.signed(clock?.offsetUs)}
      </Fact>
      <Fact term="true offset" explained="The same difference as it truly is. No node knows it.">
        {format.signed(clock?.trueOffsetUs)}
      </Fact>
      <Fact term="bound" explained="How far this node claims its offset may be from the true one.">
        {format.bound(clock?.boundUs)}
      </Fact>
      <Fact term="drift" explained="How fast the uncorrected clock gains or loses. Positive: it gains.">
        {format.ppm(clock?.driftPpm)}
      </Fact>
      {children}
    </dl>
  );
}

interface FactProps {
  readonly term: string;
  readonly explained: string;
  readonly strong?: boolean;
  /** It says more than fits beside another. */
  readonly wide?: boolean;
  readonly children: ComponentChildren;
}

export const Fact = ({ term, explained, strong, wide, children }: FactProps) => (
  <div class={strong ? 'strong' : wide ? 'wide' : ''} title={explained}>
    <dt>{term}</dt>
    <dd>{children}</dd>
  </div>
);
