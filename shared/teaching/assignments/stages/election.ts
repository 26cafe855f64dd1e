/**
 * The stages of the election assignments. Links lose nothing and keep the order of messages, as the papers assume. Only
 * Bully must survive a crash during an election; the ring algorithms assume that there is none.
 */

import type { ElectionStart } from '../../../algorithms/elections/options.ts';
import { pick, type Random, randomInteger } from '../../../core/random.ts';
import { type Duration, microseconds, milliseconds, minus, none, seconds, sum } from '../../../core/time.ts';
import { constantDelay } from '../../../runtime/faults/delay.ts';
import type { TimelineEntry } from '../../../scenarios/scenario.ts';
import { type Elections, electionTime } from '../checks/election.ts';
import { endOf } from '../checks/periods.ts';
import { fromWeakest } from '../checks/winner.ts';
import { nameOf } from '../text.ts';
import {
  agreement,
  decisions,
  type ElectionRule,
  losersTakePart,
  neighbours,
  noEarlyWinner,
  type Rule,
  ringCost,
  round,
  termination,
  terminationAfterFaults,
  winnerIsHeard,
  winnerTells,
} from './rules.ts';
import {
  crash,
  type DrawContext,
  drawNodes,
  drawTime,
  idleClock,
  idsUpTo,
  type Setup,
  type StagePlan,
  shuffle,
} from './stage.ts';

/**
 * The time between two faults. It is long enough for an election, and for some time afterwards in which the leader must
 * not change.
 */
const quietTime = sum(electionTime, seconds(3));
export const afterQuietTime = (random: Random, last: Duration = none): Duration =>
  sum(last, quietTime, drawTime(random, 0, 1));

/**
 * Each sender has its own constant delay. That varies the order of arrivals, and no message overtakes another on a
 * link. One message of the node `slow` takes longer than two messages of the others.
 */
export function drawCluster(random: Random, count: number, begins: ElectionStart = 'auto', slow?: number): Setup {
  function rangeMsOf(id: number | undefined): readonly [number, number] {
    if (slow === undefined) return [5, 15];
    return id === slow ? [15, 15] : [5, 7];
  }
  const drawDelay = (id?: number) => {
    const [least, most] = rangeMsOf(id);
    return constantDelay(milliseconds(randomInteger(random, least, most)));
  };
  const nodes = drawNodes(random, count);
  const links = nodes.map(
    ({ id, name }) => ({ verb: 'delay', links: { from: [name] }, delay: drawDelay(id) }) as const,
  );
  return {
    ...idleClock,
    nodes,
    election: { algorithm: 'program', begins },
    delay: drawDelay(),
    links,
    timeline: [],
    span: quietTime,
  };
}

export const withFaults = (cluster: Setup, timeline: readonly TimelineEntry[]): Setup => ({
  ...cluster,
  timeline,
  span: microseconds(Math.max(0, ...timeline.map(endOf)) + quietTime),
});

/** Finds the node that leads after the first election. */
type FindLeader = (context: DrawContext, cluster: Setup) => number;

export const strongestNode: FindLeader = ({ winner }, { nodes }) => (winner === 'lowest' ? 1 : nodes.length);
export const rehearsedLeader: FindLeader = (context, cluster) =>
  context
    .rehearse(cluster)
    .steps.flatMap(({ actions }) => actions)
    .findLast((action) => action.type === 'leader')?.id ?? strongestNode(context, cluster);

const othersOf = ({ nodes }: Setup, ...ids: readonly number[]): readonly number[] =>
  idsUpTo(nodes.length).filter((id) => !ids.includes(id));

type Rank = 'weakest' | 'middle' | 'strongest';

/**
 * `second` chooses which node crashes together with the leader. `caller` chooses which running node is asked to start
 * the election.
 */
function drawOneNotices(context: DrawContext, findLeader: FindLeader, second: Rank | 'none', caller: Rank): Setup {
  const { random } = context;
  function choose(candidates: readonly number[], rank: Rank): number {
    const ids = fromWeakest(context, candidates);
    return pick(random, { weakest: ids.slice(0, 1), middle: ids.slice(1, -1), strongest: ids.slice(-1) }[rank]);
  }
  const cluster = drawCluster(random, 5, 'manual');
  const leader = findLeader(context, cluster);
  const down = second === 'none' ? [leader] : [leader, choose(othersOf(cluster, leader), second)];
  const at = afterQuietTime(random);
  const elect = {
    at: sum(at, seconds(1)),
    verb: 'elect',
    node: nameOf(choose(othersOf(cluster, ...down), caller)),
  } as const;
  return withFaults(cluster, [...down.map((id) => crash(id, at)), elect]);
}

function drawLeaderDies(context: DrawContext, findLeader: FindLeader, count: number, slow?: number): Setup {
  const cluster = drawCluster(context.random, count, 'auto', slow);
  return withFaults(cluster, [crash(findLeader(context, cluster), afterQuietTime(context.random))]);
}

/** A node is down either too briefly to be suspected, or long enough for an election to end. */
function drawRestarts(context: DrawContext, findLeader: FindLeader): Setup {
  const { random, cycle } = context;
  const cluster = drawCluster(random, cycle([4, 3, 3]));
  const leader = findLeader(context, cluster);
  const isLeaderBrief = cycle([true, false]);
  const victims = [
    { id: leader, isBrief: isLeaderBrief },
    { id: pick(random, othersOf(cluster, leader)), isBrief: !isLeaderBrief },
  ];
  const timeline: TimelineEntry[] = [];
  for (const { id, isBrief } of shuffle(random, victims)) {
    const at = afterQuietTime(random, microseconds(Math.max(0, ...timeline.map(endOf))));
    timeline.push(crash(id, at, isBrief ? drawTime(random, 0.05, 0.3) : afterQuietTime(random)));
  }
  return withFaults(cluster, timeline);
}

/**
 * The leader crashes. Its successor then crashes just after sending a message, because a crash at a random time almost
 * never happens during the election. Every second seed aims at the worst moment: the successor has answered the lower
 * nodes, and has not yet announced its victory. Its messages are slow in those runs, so that the lower nodes notice the
 * first crash and challenge it before it can win.
 */
function drawSuccessorDies(context: DrawContext): Setup {
  const { random, cycle, rehearse } = context;
  const count = cycle([4, 3, 5]);
  const isWorstMoment = cycle([false, true]);
  const successor = context.winner === 'lowest' ? 2 : count - 1;
  const first = drawLeaderDies(context, strongestNode, count, isWorstMoment ? successor : undefined);
  const died = minus(first.span, quietTime);
  const steps = rehearse(first).steps.filter(({ at, node }) => at > died && node === successor);
  const victory = steps.find(({ actions }) =>
    actions.some((action) => action.type === 'leader' && action.id === successor),
  );
  const sends = steps.filter(
    ({ at, actions }) => at <= (victory?.at ?? at) && actions.some(({ type }) => type === 'send'),
  );
  const step = isWorstMoment ? (sends.findLast((send) => send !== victory) ?? victory) : pick(random, sends);
  return step === undefined
    ? first
    : withFaults(first, [...first.timeline, crash(successor, microseconds(step.at + 1))]);
}

/**
 * A stage with faults checks only the agreement of the first election. So a mistake at the start costs only the stage
 * `start`.
 */
type Rules = (which: Elections) => Pick<StagePlan, 'checks' | 'algorithmChecks'>;

function commonStages(findLeader: FindLeader, rules: Rules, detectorRules = rules): readonly StagePlan[] {
  return [
    {
      name: 'start',
      description: 'All nodes start together, and must agree on a leader.',
      seeds: 3,
      ...rules('first'),
      draw: ({ random, cycle }) => drawCluster(random, cycle([5, 3, 4])),
    },
    {
      name: 'one-notices',
      description:
        'The leader crashes, and sometimes a second node. There is no failure detector: one node is asked to start an election.',
      seeds: 6,
      ...rules('later'),
      draw: (context) =>
        drawOneNotices(
          context,
          findLeader,
          context.cycle(['middle', 'none', 'strongest']),
          context.cycle(['strongest', 'weakest']),
        ),
    },
    {
      name: 'leader-dies',
      description: 'The leader crashes, and the failure detector tells every node.',
      seeds: 3,
      ...detectorRules('later'),
      draw: (context) => drawLeaderDies(context, findLeader, context.cycle([5, 3, 4])),
    },
    {
      name: 'restarts',
      description: 'The leader and another node crash and restart, one after the other.',
      seeds: 6,
      ...rules('later'),
      draw: (context) => drawRestarts(context, findLeader),
    },
  ];
}

const strongestWins =
  (...ownRules: readonly ElectionRule[]): Rules =>
  (which) => ({
    checks: [agreement, noEarlyWinner(which), which === 'first' ? termination : terminationAfterFaults],
    algorithmChecks: [winnerIsHeard, decisions, ...ownRules].map((rule) => rule(which)),
  });
const bullyRules = strongestWins(winnerTells);
const ringRules = strongestWins(round);

const messagesStage = (description: string, rules: Rules, checks: readonly Rule[]): StagePlan => ({
  name: 'messages',
  description,
  seeds: 2,
  ...rules('later'),
  checks: [agreement, noEarlyWinner('later'), termination, ...checks],
  draw: (context) => drawOneNotices(context, strongestNode, 'none', context.cycle(['middle', 'weakest'])),
});

export const bullyStages: readonly StagePlan[] = [
  ...commonStages(strongestNode, bullyRules, strongestWins(winnerTells, losersTakePart)),
  messagesStage('One node starts an election, and the winner itself must tell every node.', bullyRules, []),
  {
    name: 'successor-dies',
    description: 'The leader crashes, and its successor crashes during the election.',
    seeds: 6,
    ...bullyRules('later'),
    draw: drawSuccessorDies,
  },
];

export const ringStages: readonly StagePlan[] = [
  ...commonStages(strongestNode, ringRules),
  messagesStage(
    'One node starts an election. Messages must go round the ring, and there may be at most 2n(n + 1).',
    ringRules,
    [neighbours, ringCost],
  ),
];

export const electionStages: readonly StagePlan[] = commonStages(rehearsedLeader, () => ({
  checks: [agreement],
  algorithmChecks: [],
}));
