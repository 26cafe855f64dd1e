/**
 * The stages of the lock assignments. Requests are timeline entries, so that they can be removed when a failing
 * scenario is made smaller. A run has many requests, because starting the programs takes longer than running their
 * steps.
 */

import { pick, type Random } from '../../../core/random.ts';
import { type Duration, microseconds, milliseconds, seconds, sum } from '../../../core/time.ts';
import { constantDelay, uniformDelay } from '../../../runtime/faults/delay.ts';
import type { TimelineEntry } from '../../../scenarios/scenario.ts';
import { recoveryTime, waitLimit } from '../checks/mutex.ts';
import { findTimedEntry } from '../checks/mutex-algorithm.ts';
import { endOf } from '../checks/periods.ts';
import { nameOf } from '../text.ts';
import { deferral, entryCost, exclusion, handover, permission, progress, type Rule } from './rules.ts';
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

/** The time that a node stays in the critical section, in milliseconds. A long stay leaves time for a fault. */
const stays = { short: [50, 100], long: [300, 400] } as const;

/** Lockstep's own election does not start, but its failure detector runs. */
export function createSetup(
  random: Random,
  count: number,
  entries: readonly TimelineEntry[],
  stay: keyof typeof stays = 'short',
  think: 'off' | 'saturated' = 'off',
): Setup {
  const [shortest, longest] = stays[stay];
  const lastDeadline =
    Math.max(seconds(2), ...entries.map((entry) => endOf(entry) + (entry.verb === 'enter' ? 0 : recoveryTime))) +
    waitLimit;
  return {
    ...idleClock,
    nodes: drawNodes(random, count),
    election: { begins: 'manual' },
    mutex: {
      algorithm: 'program',
      workload: { think, shortest: milliseconds(shortest), longest: milliseconds(longest) },
    },
    delay: uniformDelay(milliseconds(2), milliseconds(15)),
    timeline: entries.toSorted((a, b) => a.at - b.at),
    span: microseconds(lastDeadline),
  };
}

export const request = (id: number, at: Duration): TimelineEntry => ({ at, verb: 'enter', node: nameOf(id) });

/** The nodes request in this order, `gap` apart. */
export const requestInTurn = (ids: readonly number[], from: Duration, gap: Duration): readonly TimelineEntry[] =>
  ids.map((id, i) => request(id, microseconds(from + i * gap)));

function drawAlone(random: Random, count: number): Setup {
  const order = shuffle(random, idsUpTo(count));
  return createSetup(
    random,
    count,
    requestInTurn([...order, ...order.slice(-1), ...order.slice(0, 1)], seconds(1), seconds(1)),
  );
}

/**
 * The first requests are simultaneous, so their timestamps are equal under every rule for Lamport clocks. In the later
 * rounds, requests cross on the links or arrive while a node is inside. One node also requests alone, so that it has
 * made more requests than the others.
 */
function drawContention(random: Random, count: number): Setup {
  const ids = idsUpTo(count);
  const eager = pick(random, ids);
  const rounds = [0, 25, 'alone', 'alone', 25, 5, 25, 0, 40, 25, 5, 25].flatMap((gap, round) => {
    const from = milliseconds(1_000 + 600 * round);
    if (typeof gap === 'string') return [request(eager, from)];
    return requestInTurn(shuffle(random, ids).slice(round > 0 && random() < 0.3 ? 1 : 0), from, milliseconds(gap));
  });
  return createSetup(random, count, rounds);
}

/**
 * Each fault begins while one node is inside, and then the others request. A pause or a partition lasts until the
 * others suspect that node.
 */
function drawBadLinks(random: Random, count: number): Setup {
  const ids = idsUpTo(count);
  const entries = shuffle(random, ['pause', 'partition', 'loss', 'delay'] as const).flatMap(
    (kind, round): readonly TimelineEntry[] => {
      const [holder = 1, ...others] = shuffle(random, ids);
      const from = seconds(1 + 6 * round);
      const node = nameOf(holder);
      const at = sum(from, milliseconds(100));
      const lasts = drawTime(random, 3, 4);
      const faults = {
        pause: { at, verb: 'pause', node, lasts },
        partition: { at, verb: 'partition', sides: [[node], others.map(nameOf)], lasts },
        loss: { at, verb: 'lose', links: {}, probability: 0.3, lasts },
        delay: {
          at,
          verb: 'delay',
          links: { from: [node], both: true },
          delay: constantDelay(drawTime(random, 0.2, 0.5)),
          lasts,
        },
      } as const;
      return [
        request(holder, from),
        faults[kind],
        ...requestInTurn([...others, holder], sum(at, milliseconds(50)), drawTime(random, 0, 0.2)),
      ];
    },
  );
  return createSetup(random, count, entries, 'long');
}

/**
 * A node crashes while one node is in the critical section and others wait. The node that crashes may be inside,
 * waiting or idle, and it makes a request soon after its restart. After a brief crash, the others are still waiting.
 * They then hold a permission that the restarted node does not remember giving.
 */
function drawRestarts(random: Random, count: number): Setup {
  const rounds = [
    { victim: 'idle', isBrief: true },
    { victim: 'inside', isBrief: random() < 0.5 },
    { victim: 'waiting', isBrief: true },
  ] as const;
  // The first round is the simplest: requests go to a node that is down.
  const entries = [{ victim: 'idle', isBrief: false }, ...shuffle(random, rounds)].flatMap(
    ({ victim, isBrief }, round) => {
      const order = shuffle(random, idsUpTo(count));
      const id = order.at(victim === 'inside' ? 0 : -1) ?? 1;
      const from = seconds(1 + 4 * round);
      const at = sum(from, milliseconds(isBrief || victim === 'inside' ? 130 : -100));
      const lasts = isBrief ? drawTime(random, 0.01, 0.05) : drawTime(random, 1, 1.5);
      const requests = requestInTurn(victim === 'idle' ? order.slice(0, -1) : order, from, milliseconds(30));
      return [...requests, crash(id, at, lasts), request(id, sum(at, lasts, drawTime(random, 0.01, 0.05)))];
    },
  );
  return createSetup(random, count, entries, 'long');
}

/**
 * A lock that waits for a time, such as a time slot, is safe until a node stays inside for longer. So if an entry may
 * rely on time, the node that was inside before it pauses there until after that entry.
 */
function aimPause({ rehearse }: DrawContext, setup: Setup): Setup {
  const [previous, timed] = findTimedEntry(rehearse(setup)) ?? [];
  if (previous === undefined || timed === undefined) return setup;
  const pause = {
    at: microseconds(previous.at + 1),
    verb: 'pause',
    node: nameOf(previous.node),
    lasts: microseconds(timed.at - previous.at + seconds(1)),
  } as const;
  const span = microseconds(Math.max(setup.span, endOf(pause) + recoveryTime + waitLimit));
  return { ...setup, timeline: [...setup.timeline, pause].toSorted((a, b) => a.at - b.at), span };
}

const checks = [exclusion, progress];

const basicStages = (algorithmChecks: readonly Rule[]): readonly StagePlan[] => [
  {
    name: 'alone',
    description: 'One node at a time wants to enter.',
    seeds: 3,
    checks,
    algorithmChecks,
    draw: ({ random, cycle }) => drawAlone(random, cycle([4, 3, 2])),
  },
  {
    name: 'crowd',
    description: 'Several nodes want to enter at the same time, or while another is inside.',
    seeds: 8,
    checks,
    algorithmChecks,
    draw: (context) => aimPause(context, drawContention(context.random, context.cycle([4, 3, 5, 3]))),
  },
];

const hardStages = (algorithmChecks: readonly Rule[]): readonly StagePlan[] => [
  {
    name: 'busy',
    description: 'Every node wants to enter again as soon as it has left, and each must get its turn.',
    seeds: 2,
    checks,
    algorithmChecks,
    draw: (context) => aimPause(context, createSetup(context.random, context.cycle([5, 4]), [], 'short', 'saturated')),
  },
  {
    name: 'bad-links',
    description:
      'Nodes pause and links fail for a while. Every message still arrives in order, but late, and running nodes are suspected.',
    seeds: 4,
    checks,
    algorithmChecks,
    draw: (context) => aimPause(context, drawBadLinks(context.random, context.cycle([4, 3]))),
  },
];

/** No node crashes in these stages, because a token or a coordinator would be lost with it. */
export const mutexStages: readonly StagePlan[] = [...basicStages([handover]), ...hardStages([handover])];

const asksEveryNode = [...permission, deferral];

export const ricartAgrawalaStages: readonly StagePlan[] = [
  ...basicStages(asksEveryNode),
  {
    name: 'messages',
    description: 'A node needs the permission of every other node, and a request may cost at most 2(n − 1) messages.',
    seeds: 2,
    checks: [...checks, entryCost],
    algorithmChecks: asksEveryNode,
    draw: ({ random, cycle }) => drawContention(random, cycle([4, 3])),
  },
  ...hardStages(asksEveryNode),
  {
    name: 'restarts',
    description: 'Nodes crash and restart while others wait. The others then get a `reset` input.',
    seeds: 6,
    checks,
    algorithmChecks: asksEveryNode,
    draw: ({ random, cycle }) => drawRestarts(random, cycle([4, 3])),
  },
];
