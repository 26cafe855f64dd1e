/**
 * The stages of the logical clocks. Events are timeline entries, so that they can be removed when a failing scenario is
 * made smaller.
 */

import type { Random } from '../../../core/random.ts';
import { microseconds, milliseconds, none, seconds } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import type { LogicalRequest, TimelineEntry } from '../../../scenarios/scenario.ts';
import { nameOf } from '../text.ts';
import { lamportRules, type Rule, vectorRules } from './rules.ts';
import {
  crash,
  createNode,
  type DrawContext,
  drawTime,
  idsUpTo,
  type Setup,
  type StagePlan,
  shuffle,
} from './stage.ts';

const local = (id: number): LogicalRequest => ({ verb: 'local', node: nameOf(id) });
const recall = (id: number): LogicalRequest => ({ verb: 'recall', node: nameOf(id) });
const send = (from: number, to: number): LogicalRequest => ({ verb: 'send', node: nameOf(from), peer: nameOf(to) });
const repeat = <T>(count: number, items: () => readonly T[]): readonly T[] => idsUpTo(count).flatMap(items);

/** A message takes less than this, unless a stage has slow links. */
const gap = milliseconds(100);

/**
 * A message goes to a node that is behind the sender in everything that it can count alone: it has had fewer steps, and
 * has received fewer messages. The local event afterwards shows the result even if receipts are not reported.
 */
const sendToQuiet = (busy: number, quiet: number, rounds: number): readonly LogicalRequest[] => [
  ...repeat(rounds, () => [send(quiet, busy), local(busy), local(busy)]),
  send(busy, quiet),
  local(quiet),
];

/** A node that is ahead receives an old timestamp, which must not set it back. */
const sendToBusy = (quiet: number, busy: number): readonly LogicalRequest[] => [
  ...repeat(4, () => [local(busy)]),
  send(quiet, busy),
  local(busy),
];

/** A timestamp passes through all nodes in this order. */
const relay = (ids: readonly number[]): readonly LogicalRequest[] => [
  ...repeat(2, () => ids.slice(0, 1).map(local)),
  ...ids.slice(1).map((to, i) => send(ids[i] ?? 1, to)),
  ...ids.slice(-1).map(local),
];

const drawTraffic = (random: Random, ids: readonly number[], count: number): readonly LogicalRequest[] =>
  repeat(count, () => {
    const [from = 1, to = 2] = shuffle(random, ids);
    return [random() < 0.35 ? local(from) : send(from, to)];
  });

const schedule = (requests: readonly LogicalRequest[], from: number, spacing: number): readonly TimelineEntry[] =>
  requests.map((request, i) => ({ at: microseconds(from + i * spacing), ...request }));

/** The opening of every run is over by this time. */
const mainStart = seconds(6);

/**
 * Every run opens with messages to a node that has started later than the sender, and whose physical clock is behind.
 * So neither `now`, `clock` nor `step` passes as a timestamp in any run. Then the two nodes change places, and then
 * `requests` follow.
 */
function createSetup(random: Random, count: number, requests: readonly LogicalRequest[], spacing = gap): Setup {
  const ids = idsUpTo(count);
  const [early = 1, late = 2] = shuffle(random, ids);
  const opening = [
    ...repeat(3, () => [local(early)]),
    ...sendToQuiet(early, late, 0),
    ...sendToQuiet(early, late, 3),
    ...sendToQuiet(late, early, 7),
  ];
  return {
    clock: 'program',
    isLogical: true,
    nodes: ids.map((id) => createNode(id, id === early ? drawTime(random, 3, 9) : drawTime(random, 0, 2))),
    delay: uniformDelay(milliseconds(10), milliseconds(40)),
    timeline: [
      crash(late, none, drawTime(random, 0.5, 0.9)),
      ...schedule(opening, seconds(1), gap),
      ...schedule(requests, mainStart, spacing),
    ],
    span: microseconds(mainStart + requests.length * spacing + seconds(1)),
  };
}

function drawTwoNodes({ random }: DrawContext): Setup {
  return createSetup(random, 2, [...sendToBusy(1, 2), ...sendToBusy(2, 1), ...drawTraffic(random, [1, 2], 12)]);
}

function drawChains({ random, cycle }: DrawContext): Setup {
  const ids = idsUpTo(cycle([5, 3, 4]));
  return createSetup(
    random,
    ids.length,
    repeat(4, () => relay(shuffle(random, ids))),
  );
}

function drawBusy({ random, cycle }: DrawContext): Setup {
  const ids = idsUpTo(cycle([5, 3, 4]));
  return createSetup(random, ids.length, drawTraffic(random, ids, 50), milliseconds(8));
}

function drawBadLinks(context: DrawContext): Setup {
  const setup = drawBusy(context);
  const fault = { at: mainStart, links: {}, lasts: seconds(1) };
  const faults: readonly TimelineEntry[] = [
    { ...fault, verb: 'lose', probability: 0.2 },
    { ...fault, verb: 'duplicate', probability: 0.2 },
    { ...fault, verb: 'reorder', probability: 0.3 },
  ];
  return { ...setup, timeline: [...faults, ...setup.timeline].toSorted((a, b) => a.at - b.at) };
}

/** Between a local event and the question about it, the node sends in one round and receives in the next. */
function drawRecall({ random, cycle }: DrawContext): Setup {
  const ids = idsUpTo(cycle([2, 3]));
  const requests = repeat(3, () => {
    const [asked = 1, other = 2] = shuffle(random, ids);
    return [send(asked, other), send(other, asked)].flatMap((between) => [
      local(other),
      local(asked),
      between,
      recall(asked),
    ]);
  });
  return createSetup(random, ids.length, requests);
}

const stagesWith = (
  checks: readonly Rule[],
  plans: readonly Omit<StagePlan, 'checks' | 'algorithmChecks'>[],
): readonly StagePlan[] => plans.map((plan) => ({ ...plan, checks, algorithmChecks: [] }));

const common = [
  {
    name: 'two-nodes',
    description: 'Two nodes have local events, and send one message at a time.',
    seeds: 3,
    draw: drawTwoNodes,
  },
  { name: 'chains', description: 'Chains of messages lead through three to five nodes.', seeds: 3, draw: drawChains },
  { name: 'busy', description: 'Many messages are on their way at the same time.', seeds: 3, draw: drawBusy },
  {
    name: 'bad-links',
    description: 'Messages are lost, arrive twice or overtake each other.',
    seeds: 3,
    draw: drawBadLinks,
  },
];

export const lamportStages = stagesWith(lamportRules, common);
export const vectorStages = stagesWith(vectorRules, [
  ...common,
  {
    name: 'recall',
    description: 'After other events, a node is asked again for the timestamp of its latest local event.',
    seeds: 2,
    draw: drawRecall,
  },
]);
