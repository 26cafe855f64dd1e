/** The special cases of the election stages. They check the result, and not how a program reaches it. */
import { type Duration, microseconds, milliseconds, sum } from '../../../core/time.ts';
import type { TimelineEntry } from '../../../scenarios/scenario.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { afterQuietTime, drawCluster, rehearsedLeader, strongestNode, withFaults } from './election.ts';
import { agreement } from './rules.ts';
import { crash, type Setup, type SpecialCase } from './stage.ts';

const rules = { checks: [agreement], algorithmChecks: [] } as const;

const elect = (id: number, at: Duration): TimelineEntry => ({ at, verb: 'elect', node: nameOf(id) });

const follows = ({ actions }: TimedExchange, leader: number): boolean =>
  actions.some((action) => action.type === 'leader' && action.id === leader);

export const lastNode: SpecialCase = {
  description: 'One leader after the other crashes, until only one node is running.',
  ...rules,
  draw(context) {
    const { random } = context;
    const cluster = drawCluster(random, 3);
    const at = afterQuietTime(random);
    return withFaults(cluster, [crash(strongestNode(context, cluster), at), crash(2, afterQuietTime(random, at))]);
  },
};

export const twoLeadersDie: SpecialCase = {
  description: 'The leader crashes. After the election, the new leader crashes too.',
  ...rules,
  draw(context) {
    const crashLeader = (setup: Setup): Setup =>
      withFaults(setup, [...setup.timeline, crash(rehearsedLeader(context, setup), setup.span)]);
    return crashLeader(crashLeader(drawCluster(context.random, 5)));
  },
};

export const leaderReturns: SpecialCase = {
  description: 'The leader crashes, and restarts just before its successor wins the election.',
  ...rules,
  draw(context) {
    const { random, rehearse } = context;
    const cluster = drawCluster(random, 3);
    const leader = strongestNode(context, cluster);
    const at = afterQuietTime(random);
    const setup = withFaults(cluster, [crash(leader, at)]);
    // A leader that wins at once has time to tell its successor, so that two announcements do not cross.
    const lead = milliseconds(25);
    const victory = rehearse(setup).steps.find((step) => step.at > at + lead && follows(step, 2));
    if (victory === undefined) return setup;
    const downTime = microseconds(victory.at - lead - at);
    // Without the command, the program would start only when its node has heard from the others.
    return withFaults(setup, [crash(leader, at, downTime), elect(leader, sum(at, downTime, milliseconds(1)))]);
  },
};
