/** The further runs of the clock assignments. In the stages, clocks do not drift while a node is down. */
import { microseconds, sum } from '../../../core/time.ts';
import { type ClockTarget, checkPrecisionFor, checkValidity, convergenceTime } from '../checks/clock.ts';
import { adjusts } from '../checks/clock-hints.ts';
import { base, drawClocks, driftTime, maxDrift } from './clock.ts';
import { crash, createNode, drawTime, type StagePlan } from './stage.ts';

const rulesFor = (target: ClockTarget): Pick<StagePlan, 'seeds' | 'checks' | 'algorithmChecks'> => ({
  seeds: 1,
  checks: [checkPrecisionFor(target), checkValidity('range')],
  algorithmChecks: [],
});

export const leaderChanges = (target: ClockTarget): StagePlan => ({
  name: 'leader-changes',
  description: 'The clocks drift. The leader crashes, and returns after 70 s.',
  ...rulesFor(target),
  draw(context) {
    // n2 leads in between, and drifts away from both other nodes.
    const nodes = drawClocks(context, 3).map(({ id, offset }) =>
      createNode(id, offset, id === 2 ? -maxDrift : maxDrift),
    );
    const at = sum(convergenceTime, drawTime(context.random, 0, 2));
    return { ...base, nodes, election: {}, timeline: [crash(3, at, driftTime)], span: sum(at, driftTime, base.span) };
  },
});

/** The last reading of the crashed node is far from the common time, so it does harm if it is used again. */
export const followerDies = (target: ClockTarget): StagePlan => ({
  name: 'follower-dies',
  description: 'The clocks drift. A follower crashes just after its first correction, and stays down.',
  ...rulesFor(target),
  draw(context) {
    const nodes = drawClocks(context, 3, maxDrift, true);
    const start = { ...base, nodes, election: {} };
    const correction = context.rehearse(start).steps.find((step) => step.node === 1 && adjusts(step));
    if (correction === undefined) return start;
    const at = microseconds(correction.at + 1);
    return { ...start, timeline: [crash(1, at)], span: sum(at, driftTime) };
  },
});
