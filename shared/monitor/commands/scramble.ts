/**
 * The command `scramble`, which sets the clocks apart again. It makes the clock jump (`step`) on each node that
 * `scrambleSteps` chooses.
 */
import { type ClockStep, scrambleSteps } from '../../runtime/faults/scramble.ts';
import type { NodeView, StateView } from '../frames/live-frames.ts';
import type { Result } from './results.ts';

type SteppedNode = Pick<NodeView, 'id' | 'name' | 'role' | 'up'> & {
  readonly clock: Pick<NodeView['clock'], 'errorUs'>;
};
type Cluster = Pick<StateView, 'leader' | 'setup' | 'clockLimits'> & { readonly nodes: readonly SteppedNode[] };

/** Returns the steps, or the reason why the clocks cannot be scrambled now. */
export function planScramble({
  nodes,
  leader,
  setup,
  clockLimits,
}: Cluster): readonly ClockStep<SteppedNode>[] | string {
  const running = nodes.filter(({ up }) => up);
  const leaderId = running.find(({ name }) => name === leader)?.id;
  if (leaderId === undefined || setup === null)
    return 'there is no leader to bring the clocks together again: wait for an election, then repeat the command';
  const planned = scrambleSteps(running, leaderId, setup, ({ clock }) => clock.errorUs ?? 0, clockLimits);
  return planned.length > 0 ? planned : 'too few nodes are running: there is no clock that could recover from a step';
}

/** The result lists the steps that succeeded, even if others failed. */
export async function scramble(
  state: StateView,
  step: (node: string, offset: string) => Promise<Result>,
): Promise<Result> {
  const planned = planScramble(state);
  if (typeof planned === 'string') return { ok: false, error: planned };
  const results = await Promise.all(
    planned.map(async ({ node: { name }, by }) => ({ node: name, byUs: by, ...(await step(name, `${by}us`)) })),
  );
  const steps = results.filter(({ ok }) => ok).map(({ node, byUs }) => ({ node, byUs }));
  const errors = results.filter(({ ok }) => !ok).map(({ node, error }) => `${node} was not stepped: ${error}`);
  return errors.length === 0 ? { ok: true, steps } : { ok: false, error: errors.join('; '), steps };
}
