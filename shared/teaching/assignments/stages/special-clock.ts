/** The special cases of the clock stages. In the ordinary runs, clocks do not drift while a node is down. */
import { microseconds, sum } from '../../../core/time.ts';
import { adjusts } from '../checks/adjustment-hints.ts';
import { convergenceTime } from '../checks/clock.ts';
import { base, drawClocks, driftTime, maxDrift } from './clock.ts';
import { type BuiltInTarget, precision, validity } from './rules.ts';
import { crash, createNode, drawTime, type SpecialCase } from './stage.ts';

const rulesFor = (target: BuiltInTarget): Pick<SpecialCase, 'checks' | 'algorithmChecks'> => ({
  checks: [precision(target), validity('range')],
  algorithmChecks: [],
});

export const leaderChanges = (target: BuiltInTarget): SpecialCase => ({
  description: 'The clocks drift. The leader crashes, and returns after 70 s.',
  ...rulesFor(target),
  draw(context) {
    // n2 leads in between, and drifts away from both other nodes.
    const nodes = drawClocks(context, 3).map(({ id, offset }) =>
      createNode(id, offset, id === 2 ? -maxDrift : maxDrift),
    );
    const at = sum(convergenceTime, drawTime(context.random, 0, 2));
    // A node that stops asking when the leader returns needs the same time to drift away.
    return { ...base, nodes, election: {}, timeline: [crash(3, at, driftTime)], span: sum(at, driftTime, driftTime) };
  },
});

/** The last reading of the crashed node is far from the common time, so it does harm if it is used again. */
export const followerDies = (target: BuiltInTarget): SpecialCase => ({
  description: 'The clocks drift. A follower crashes early, and stays down.',
  ...rulesFor(target),
  draw(context) {
    const nodes = drawClocks(context, 3, maxDrift, true);
    const start = { ...base, nodes, election: {} };
    const correction = context.rehearse(start).steps.find((step) => step.node === 1 && adjusts(step));
    // n1 gets no correction if the program takes it for the server.
    const at = correction === undefined ? convergenceTime : microseconds(correction.at + 1);
    return { ...start, timeline: [crash(1, at)], span: sum(at, driftTime) };
  },
});
