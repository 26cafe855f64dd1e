/** The stages of the clock assignments. */

import { uniformDelay } from '../../faults/delay.ts';
import { pick, type Random, randomInteger } from '../../random.ts';
import type { ScenarioNode } from '../../scenario/scenario.ts';
import { microseconds, milliseconds, none, seconds, sum } from '../../time.ts';
import { type ClockTarget, checkBound, checkPrecision, checkValidity, convergenceTime } from '../checks/clock.ts';
import { crash, createNode, drawTime, type Setup, type StagePlan, shuffle } from './stage.ts';

/**
 * The offsets are evenly spaced, so that their mean is also their median and their trimmed mean. The leader has the highest or the lowest offset, so
 * that following the leader differs from averaging. All offsets are far from zero. Otherwise a program could use `now` (the time since its node
 * started) as a perfect clock, because the nodes start together.
 */
function drawClocks(random: Random, count: number, drift = 0): readonly ScenarioNode[] {
  const leaderOffset = drawTime(random, 10, 60);
  const gap = (pick(random, [-1, 1]) * drawTime(random, 0.3, 0.4)) / (count - 1);
  const ranks = [
    ...shuffle(
      random,
      Array.from({ length: count - 1 }, (_, i) => i + 1),
    ),
    0,
  ];
  const leaderDrift = pick(random, [-drift, drift]);
  return ranks.map((rank, i) => createNode(i + 1, microseconds(leaderOffset + rank * gap), leaderDrift - (2 * leaderDrift * rank) / (count - 1)));
}

const fastLinks = uniformDelay(milliseconds(1), milliseconds(3));
/** On these links, the error of a clock reading is at most 2 ms if the program allows for the delay, and at least 20 ms if it does not. */
const slowLinks = uniformDelay(milliseconds(20), milliseconds(24));
const maxDrift = 100;
/** Two clocks drift 14 ms apart in this time. */
const driftTime = seconds(70);
const checkedTime = seconds(5);

/** Without an election, the highest node leads for the whole run. */
const base = { clock: 'program', delay: fastLinks, timeline: [], span: sum(convergenceTime, checkedTime) } as const;

function drawCrashes(random: Random, isLeaderDown: boolean): Setup {
  const first = sum(base.span, drawTime(random, 0, 2));
  const second = sum(first, base.span);
  const downTime = drawTime(random, 0.2, 3);
  // A restart loses the node's corrections, so a program that has stopped working is noticed at once.
  const timeline = [crash(isLeaderDown ? 4 : 3, first), crash(randomInteger(random, 1, 2), second, downTime)];
  return { ...base, nodes: drawClocks(random, 4), election: {}, timeline, span: sum(second, downTime, base.span) };
}

export function clockStages(target: ClockTarget): readonly StagePlan[] {
  const checks = [checkBound, checkPrecision, checkValidity(target)];
  // After a fault, the common time depends on which clocks took part.
  const checksWithFaults = [checkBound, checkPrecision, checkValidity('range')];
  return [
    {
      name: 'offsets',
      description: 'The clocks start up to 0.4 s apart, and a message takes 1 to 3 ms.',
      seeds: 4,
      checks,
      draw: ({ random, cycle }) => ({ ...base, nodes: drawClocks(random, cycle([4, 3])) }),
    },
    {
      name: 'slow-links',
      description: 'A message takes 20 to 24 ms, so a clock reading is old when it arrives.',
      seeds: 4,
      checks,
      draw: ({ random, cycle }) => ({ ...base, nodes: drawClocks(random, cycle([5, 3])), delay: slowLinks }),
    },
    {
      name: 'drift',
      description: 'The clocks run up to 100 ppm fast or slow for 85 s, so one correction is not enough.',
      seeds: 3,
      checks,
      draw: ({ random }) => ({ ...base, nodes: drawClocks(random, 3, maxDrift), span: sum(convergenceTime, driftTime) }),
    },
    {
      name: 'lost-messages',
      description: 'The clocks drift, and all messages are lost for 12 s.',
      seeds: 3,
      checks: checksWithFaults,
      draw({ random, cycle }) {
        const outage = { at: cycle([drawTime(random, 2, 6), none]), verb: 'lose', links: {}, probability: 1, lasts: seconds(12) } as const;
        return { ...base, nodes: drawClocks(random, 3, maxDrift), timeline: [outage], span: sum(outage.at, outage.lasts, driftTime) };
      },
    },
    {
      name: 'crashes',
      description: 'The leader or another node crashes. Later a node restarts, and has lost its corrections.',
      seeds: 4,
      checks: checksWithFaults,
      draw: ({ random, cycle }) => drawCrashes(random, cycle([false, true])),
    },
  ];
}
