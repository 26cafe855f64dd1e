/** The stages of the clock assignments. */

import { type Random, randomInteger } from '../../../core/random.ts';
import { microseconds, milliseconds, none, seconds, sum } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import type { ScenarioNode, TimelineEntry } from '../../../scenarios/scenario.ts';
import { sendsOf } from '../checks/check.ts';
import { convergenceTime } from '../checks/clock.ts';
import { type BuiltInTarget, bound, precision, roundTrip, validity } from './rules.ts';
import { crash, createNode, type DrawContext, drawTime, type Setup, type StagePlan, shuffle } from './stage.ts';

/**
 * The leader has the highest or the lowest offset, so that following the leader differs from averaging. Any three
 * consecutive seeds move clocks in both directions. All offsets are far from zero. Otherwise a program could use `now`
 * (the time since its node started) as a perfect clock.
 *
 * Evenly spaced offsets have one right average, because their mean is also their median and their trimmed mean. But it
 * is also the middle between the outer clocks. So with `isUneven`, all followers are close to the far end.
 */
export function drawClocks(
  { random, cycle }: DrawContext,
  count: number,
  drift = 0,
  isUneven = false,
): readonly ScenarioNode[] {
  const leaderOffset = drawTime(random, 10, 60);
  const spread = isUneven ? drawTime(random, 0.36, 0.38) : drawTime(random, 0.3, 0.4);
  const gap = (cycle([-1, -1, 1, 1]) * spread) / (count - 1);
  const ranks = [
    ...shuffle(
      random,
      Array.from({ length: count - 1 }, (_, i) => (isUneven ? count - 1 - i / 20 : i + 1)),
    ),
    0,
  ];
  const leaderDrift = cycle([-drift, drift]);
  return ranks.map((rank, i) =>
    createNode(i + 1, microseconds(leaderOffset + rank * gap), leaderDrift - (2 * leaderDrift * rank) / (count - 1)),
  );
}

/** Only the links to and from the leader work. Nodes that each average what they can read then miss the average. */
function cutFollowers(nodes: readonly ScenarioNode[]): NonNullable<Setup['links']> {
  const names = nodes.slice(0, -1).map(({ name }) => name);
  return names.map((from) => ({
    verb: 'lose',
    links: { from: [from], to: names.filter((name) => name !== from) },
    probability: 1,
  }));
}

/** The node starts after the others, so `now` is not a common clock that would give away the delay of a message. */
const startLate = (random: Random, id: number): TimelineEntry => crash(id, none, drawTime(random, 0.05, 0.2));

const fastLinks = uniformDelay(milliseconds(1), milliseconds(3));
/**
 * On these links, the error of a clock reading is at most 2 ms if the program allows for the delay, and at least 20 ms
 * if it does not.
 */
const slowLinks = uniformDelay(milliseconds(20), milliseconds(24));
export const maxDrift = 100;
/** Two clocks drift 14 ms apart in this time. */
export const driftTime = seconds(70);
const checkedTime = seconds(5);

/** Without an election, the highest node leads for the whole run. */
export const base = {
  clock: 'program',
  delay: fastLinks,
  timeline: [],
  span: sum(convergenceTime, checkedTime),
} as const;

const isLeaderDown = ({ cycle }: DrawContext): boolean => cycle([false, true]);

function drawCrashes(context: DrawContext): Setup {
  const { random } = context;
  const first = sum(base.span, drawTime(random, 0, 2));
  const second = sum(first, base.span);
  const downTime = drawTime(random, 0.2, 3);
  // A restart loses the node's corrections, so a program that has stopped working is noticed at once.
  const timeline = [
    startLate(random, 4),
    crash(isLeaderDown(context) ? 4 : 3, first),
    crash(randomInteger(random, 1, 2), second, downTime),
  ];
  return { ...base, nodes: drawClocks(context, 4), election: {}, timeline, span: sum(second, downTime, base.span) };
}

/**
 * The crashed leader n4 returns at the end, and replaces n3. Two coordinators do harm only if their rounds overlap. So
 * if n3 goes on polling, n4 returns so much later that both poll at the same time.
 */
function addReturn({ rehearse }: DrawContext, setup: Setup): Setup {
  const returnAt = (at: number): Setup => ({
    ...setup,
    timeline: setup.timeline.map((entry) =>
      entry.verb === 'kill' && entry.lasts === undefined ? crash(4, entry.at, microseconds(at - entry.at)) : entry,
    ),
    span: microseconds(at + base.span),
  });
  const planned = returnAt(setup.span);
  const sends = sendsOf(
    rehearse(planned).steps.filter(({ at, input }) => at >= setup.span && input.type !== 'message'),
  );
  const poll = sends.find(({ from }) => from === 4);
  const rival =
    poll && sends.find(({ at, from, type }) => from === 3 && type === poll.type && at > poll.at + seconds(1));
  return poll && rival ? returnAt(setup.span + rival.at - poll.at) : planned;
}

export function clockStages(target: BuiltInTarget): readonly StagePlan[] {
  const checks = [bound, precision(target), validity(target)];
  // After a fault, the common time depends on which clocks took part.
  const checksWithFaults = [bound, precision(target), validity('range')];
  const algorithmChecks = target === 'range' ? [] : [roundTrip];
  const isBerkeley = target === 'average';
  /** Any three consecutive seeds of Berkeley have both kinds of offsets. */
  const drawOffsets = (context: DrawContext, count: number, drift = 0): readonly ScenarioNode[] =>
    drawClocks(context, count, drift, isBerkeley && context.cycle([true, false, false, true]));
  const crashes: StagePlan = {
    name: 'crashes',
    description: 'The leader or another node crashes. Later a node restarts, and has lost its corrections.',
    seeds: 4,
    checks: checksWithFaults,
    algorithmChecks,
    draw: drawCrashes,
  };
  const leaderReturns: StagePlan = {
    ...crashes,
    name: 'leader-returns',
    replaces: crashes.name,
    description: `${crashes.description} A crashed leader returns at the end, and the leader that it replaces must start no more rounds.`,
    draw: (context) => (isLeaderDown(context) ? addReturn(context, drawCrashes(context)) : drawCrashes(context)),
  };
  return [
    {
      name: 'offsets',
      description: `The clocks start up to 0.4 s apart, and a message takes 1 to 3 ms.${isBerkeley ? ' Only messages to and from the leader arrive.' : ''}`,
      seeds: 4,
      checks,
      algorithmChecks,
      draw(context) {
        const nodes = drawOffsets(context, context.cycle([4, 3]));
        return { ...base, nodes, ...(isBerkeley && { links: cutFollowers(nodes) }) };
      },
    },
    {
      name: 'slow-links',
      description: 'A message takes 20 to 24 ms, so a clock reading is old when it arrives.',
      seeds: 4,
      checks,
      algorithmChecks,
      draw(context) {
        const count = context.cycle([5, 3]);
        // The late node is one that sends the requests, so that no request is lost: a client of Cristian's algorithm,
        // or else the leader.
        const timeline = [startLate(context.random, target === 'leader' ? 1 : count)];
        return { ...base, nodes: drawOffsets(context, count), delay: slowLinks, timeline };
      },
    },
    {
      name: 'drift',
      description: 'The clocks run up to 100 ppm fast or slow for 85 s, so one correction is not enough.',
      seeds: 3,
      checks,
      algorithmChecks,
      draw: (context) => ({ ...base, nodes: drawOffsets(context, 3, maxDrift), span: sum(convergenceTime, driftTime) }),
    },
    {
      name: 'lost-messages',
      description: 'The clocks drift, and all messages are lost for 12 s.',
      seeds: 3,
      checks: checksWithFaults,
      algorithmChecks,
      draw(context) {
        const { random, cycle } = context;
        const outage = {
          at: cycle([drawTime(random, 2, 6), none]),
          verb: 'lose',
          links: {},
          probability: 1,
          lasts: seconds(12),
        } as const;
        const timeline = outage.at > 0 ? [startLate(random, 3), outage] : [outage];
        return {
          ...base,
          nodes: drawClocks(context, 3, maxDrift),
          timeline,
          span: sum(outage.at, outage.lasts, driftTime),
        };
      },
    },
    crashes,
    ...(isBerkeley ? [leaderReturns] : []),
  ];
}
