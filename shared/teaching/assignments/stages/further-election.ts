/** The further runs of the election assignments. They check the result, and not how a program reaches it. */
import { type Duration, microseconds, milliseconds, seconds, sum } from '../../../core/time.ts';
import { constantDelay } from '../../../runtime/faults/delay.ts';
import type { TimelineEntry } from '../../../simulation/scenario/scenario.ts';
import { checkAgreement } from '../checks/election.ts';
import { checkTerms } from '../checks/terms.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { afterQuietTime, drawCluster, othersOf, rehearsedLeader, withFaults } from './election.ts';
import { crash, type Setup, type StagePlan, shuffle } from './stage.ts';

const rules = { seeds: 1, checks: [checkAgreement], algorithmChecks: [] } as const;

const elect = (id: number, at: Duration): TimelineEntry => ({ at, verb: 'elect', node: nameOf(id) });

const follows = ({ actions }: TimedExchange, leader: number): boolean =>
  actions.some((action) => action.type === 'leader' && action.id === leader);

export const lastNode: StagePlan = {
  name: 'last-node',
  description: 'One leader after the other crashes, until only one node is running.',
  ...rules,
  draw({ random, winner }) {
    const at = afterQuietTime(random);
    const crashes = [crash(winner === 'lowest' ? 1 : 3, at), crash(2, afterQuietTime(random, at))];
    return withFaults(drawCluster(random, 3), crashes);
  },
};

export const twoLeadersDie: StagePlan = {
  name: 'two-leaders-die',
  description: 'The leader crashes. After the election, the new leader crashes too.',
  ...rules,
  draw(context) {
    const crashLeader = (setup: Setup): Setup =>
      withFaults(setup, [...setup.timeline, crash(rehearsedLeader(context, setup), setup.span)]);
    return crashLeader(crashLeader(drawCluster(context.random, 5)));
  },
};

export const leaderReturns: StagePlan = {
  name: 'leader-returns',
  description: 'The leader crashes, and restarts just before a lower node wins the election.',
  ...rules,
  draw({ random, rehearse }) {
    const at = afterQuietTime(random);
    const setup = withFaults(drawCluster(random, 3), [crash(3, at)]);
    // A highest node that wins at once has time to tell the lower node, so that two announcements do not cross.
    const lead = milliseconds(25);
    const victory = rehearse(setup).steps.find((step) => step.at > at + lead && follows(step, 2));
    if (victory === undefined) return setup;
    const downTime = microseconds(victory.at - lead - at);
    // Without the command, the program would start only when its node has heard from the others.
    return withFaults(setup, [crash(3, at, downTime), elect(3, sum(at, downTime, milliseconds(1)))]);
  },
};

/** The task sets no upper limit for the timeout that `unnoticedCrash` looks for. */
const longestTimeout = seconds(70);

export const unnoticedCrash: StagePlan = {
  name: 'unnoticed-crash',
  description:
    'The leader crashes. Its successor answers a lower node, and crashes before it wins. This run goes beyond the task, because it has no failure detector.',
  ...rules,
  draw({ random, rehearse }) {
    const at = afterQuietTime(random);
    const askedAt = sum(at, seconds(1));
    const setup = withFaults(drawCluster(random, 3, 'when-told'), [crash(3, at), elect(1, askedAt)]);
    const answer = rehearse(setup).steps.find(
      (step) =>
        step.at > askedAt &&
        step.node === 2 &&
        step.actions.some((action) => action.type === 'send' && action.to === 1),
    );
    if (answer === undefined) return setup;
    const aimed = withFaults(setup, [...setup.timeline, crash(2, microseconds(answer.at + 1))]);
    // The second crash counts only if the election never ends. A late end is no mistake. Neither is an answer that
    // already makes n2 the leader, because no node has to notice a crash after the election.
    const { steps } = rehearse({ ...aimed, span: sum(askedAt, longestTimeout) });
    return steps.some((step) => step.at >= at && (follows(step, 1) || follows(step, 2))) ? setup : aimed;
  },
};

export const candidateRestarts: StagePlan = {
  name: 'candidate-restarts',
  description: 'A candidate wins and restarts. Then a second candidate of the same term asks for its vote.',
  ...rules,
  checks: [checkAgreement, checkTerms],
  draw(context) {
    const cluster = { ...drawCluster(context.random, 3), links: [], delay: constantDelay(milliseconds(10)) };
    const voter = rehearsedLeader(context, cluster);
    const [first, second] = shuffle(context.random, othersOf(cluster, voter)) as readonly [number, number];
    const after = (ms: number): Duration => sum(cluster.span, milliseconds(ms));
    const isolate = (id: number, at: Duration, lasts: Duration): TimelineEntry => ({
      at,
      verb: 'partition',
      sides: [[nameOf(id)], othersOf(cluster, id).map(nameOf)],
      lasts,
    });
    return withFaults(cluster, [
      // The second candidate hears nothing of the first, so it chooses the same term.
      isolate(second, after(0), milliseconds(100)),
      elect(first, after(0)),
      isolate(voter, after(25), seconds(2)),
      crash(first, after(25), milliseconds(50)),
      elect(second, after(150)),
    ]);
  },
};
