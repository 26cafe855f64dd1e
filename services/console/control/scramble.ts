/**
 * The command `scramble`, which sets the clocks apart again. It makes the clock jump (`step`) on each node that
 * `scrambleSteps` chooses.
 */
import { scrambleSteps } from '../../../shared/runtime/faults/scramble.ts';
import type { StateView } from '../protocol/live-frames.ts';
import type { Result } from './process-control.ts';

/** The result lists the steps that succeeded, even if others failed. */
export async function scramble(
  { nodes, leader, setup }: StateView,
  step: (node: string, offset: string) => Promise<Result>,
): Promise<Result> {
  const running = nodes.filter(({ up }) => up);
  const leaderId = running.find(({ name }) => name === leader)?.id;
  if (leaderId === undefined || setup === null)
    return {
      ok: false,
      error: 'there is no leader to bring the clocks together again: wait for an election, then repeat the command',
    };
  const planned = scrambleSteps(running, leaderId, setup, ({ clock }) => clock.errorUs ?? 0);
  if (planned.length === 0)
    return { ok: false, error: 'too few nodes are running: there is no clock that could recover from a step' };
  const results = await Promise.all(
    planned.map(async ({ node: { name }, by }) => ({ node: name, byUs: by, ...(await step(name, `${by}us`)) })),
  );
  const steps = results.filter(({ ok }) => ok).map(({ node, byUs }) => ({ node, byUs }));
  const errors = results.filter(({ ok }) => !ok).map(({ node, error }) => `${node} was not stepped: ${error}`);
  return errors.length === 0 ? { ok: true, steps } : { ok: false, error: errors.join('; '), steps };
}
