/** Lessons on Berkeley's algorithm: one round, a clock that jumps, and a frozen clock. */

import type { Decision } from '../../../shared/monitor/facts/episodes.ts';
import { decisionsIn } from '../../../shared/monitor/journal/corrections.ts';
import type { LessonNode, OffsetPicture } from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { freezeCommand, stepCommand, thawCommand } from '../data/control/commands.ts';
import { berkeleyCluster } from './clusters.ts';
import {
  type Context,
  figuresOf,
  findEvent,
  findState,
  formatOffset,
  formatWait,
  type Lesson,
  type LessonStep,
  type Part,
} from './lesson.ts';

/** The clocks are in sync if their spread is at most this. */
const maxSpreadUs = 20_000;

const berkeleyLesson = {
  topic: 'clock',
  assignment: 'berkeley',
  experiment: berkeleyCluster,
  startUs: 0,
} as const;

type Round = Decision & { readonly kind: 'round' };

const roundsOf = ({ events }: Context): readonly Round[] => decisionsIn(events).filter((one) => one.kind === 'round');

/** The picture of a round's offsets with their mean, and its calculation. */
const meanOf = (context: Context, round: Round) =>
  figuresOf(context, round).find(({ picture }) => picture?.kind === 'offsets');

/** The offsets of one clock at several times. */
const offsetsOf = (
  { hue }: LessonNode,
  rows: readonly { readonly label: string; readonly us: number }[],
): OffsetPicture => ({
  kind: 'offsets',
  reference: 'the master’s clock',
  rows: rows.map((row) => ({ ...row, hue, text: formatOffset(row.us) })),
});

/** A clock's first three corrections may set it back, so a simulated fault must come after this round. */
const settledRound = 3;

/** Creates a part about the first round. */
const roundPart = (stepCount: number, describe: (context: Context, round: Round) => readonly LessonStep[]): Part => ({
  stepCount,
  explain(context) {
    const rounds = roundsOf(context);
    const [round] = rounds;
    const settled = rounds.find(({ event }) => event.round === settledRound);
    return round && settled && { atUs: settled.event.trueUs, steps: describe(context, round) };
  },
});

const outlierFact = 'A clock that is far from a majority of the clocks is left out.';

function describeRound(context: Context, round: Round): readonly LessonStep[] {
  const [polls, reports, average, adjusts, moves] = figuresOf(context, round);
  const { clocks } = round;
  return [
    {
      rule: 'In the Berkeley algorithm, one node is the master. It sends POLL to every other node, at regular intervals.',
      text: `No node knows the true time, so the ${clocks.length} clocks can only agree with each other. Time runs from left to right.`,
      ...polls,
    },
    {
      rule: 'Each node replies with a REPORT of its time. The master works out each offset: that clock minus its own.',
      text: 'The master allows for the REPORT’s travel time, which it estimates as half the round trip. A positive offset means “ahead”.',
      ...reports,
      working: [],
    },
    {
      rule: 'The master takes the mean of the offsets, including its own offset of 0.',
      text: `The mean is the time that all clocks will move to. ${outlierFact}`,
      ...average,
    },
    {
      rule: 'The master sends each node an ADJUST message. The adjustment is the mean minus that node’s offset.',
      text: 'It sends a difference, not a time, because a time would be out of date on arrival.',
      ...adjusts,
    },
    {
      rule: 'Every node, including the master, moves its clock by its adjustment.',
      text: `All ${clocks.length} clocks end up at the mean. The numbers are their offsets before they move.`,
      ...moves,
    },
  ];
}

const offsetIn = ({ clocks }: Round, { id }: LessonNode): number => clocks.find((clock) => clock.id === id)?.us ?? 0;
const hasMoved = ({ event }: Round): boolean => Math.abs(event.average) > maxSpreadUs;

const outlierRule =
  'If a majority of the clocks agree, the master averages only those. A clock that is far from them is left out.';

/** Explains what a round does with one faulty clock. */
const outlierStep = (context: Context, round: Round): LessonStep => ({
  rule: outlierRule,
  text: `The other clocks agree, so ${context.lowest.name} is left out. With it, the mean would be ${formatOffset(round.clocks.reduce((sum, { us }) => sum + us, 0) / round.clocks.length)}.`,
  ...meanOf(context, round),
});

const jumpMs = 500;
/** What a clock loses in one second of slewing. A test compares it with the run. */
const slewMs = 50;

const roundAfterJump = (context: Context): Round | undefined =>
  roundsOf(context).find((one) => offsetIn(one, context.lowest) > maxSpreadUs);
const jumpUsOf = (context: Context): number =>
  findEvent(context, 'clock.fault', context.lowest)?.trueUs ?? context.sinceUs;
/** The seconds from the jump to the end of a round, with two decimals. */
const delaySOf = (context: Context, { event }: Round): number =>
  Math.round((event.trueUs - jumpUsOf(context)) / 1e4) / 100;

/** The true offset of the clock that jumped, interpolated between two snapshots, and rounded to milliseconds. */
function trueOffsetAt({ lowest, leader, states }: Context, timeUs: number): number {
  const next = states.findIndex(({ atUs }) => atUs >= timeUs);
  const [a, b] = states.slice(Math.max(0, next - 1), next + 1).map(({ atUs, state: { nodes } }) => {
    const errorOf = ({ id }: LessonNode): number => nodes.find((node) => node.id === id)?.clock.errorUs ?? 0;
    return { atUs, us: errorOf(lowest) - errorOf(leader) };
  });
  const us = a && b ? a.us + ((b.us - a.us) * (timeUs - a.atUs)) / (b.atUs - a.atUs) : (a?.us ?? 0);
  return Math.round(us / 1_000) * 1_000;
}

/** Shows the true offset of the clock that jumped, at some times. */
const returnPicture = (context: Context, timesUs: readonly number[]): OffsetPicture =>
  offsetsOf(
    context.lowest,
    timesUs.map((timeUs) => ({
      us: trueOffsetAt(context, timeUs),
      label: `${context.lowest.name} after ${Math.round((timeUs - jumpUsOf(context)) / 1e6)} s`,
    })),
  );

export const jumpLesson: Lesson = {
  ...berkeleyLesson,
  ...nameLesson('jump'),
  summary: 'One round of averaging, and then a faulty clock.',
  minutes: 4,
  parts: [
    roundPart(6, (context, round) => [
      ...describeRound(context, round),
      {
        text: `Suppose that ${context.lowest.name}’s clock now jumps ahead by ${jumpMs} ms. How far do the other clocks move towards it?`,
        options: ['not at all', 'part of the way'],
      },
    ]),
    {
      commands: ({ lowest }) => [stepCommand(lowest.name, jumpMs)],
      stepCount: 2,
      explain(context) {
        const round = roundAfterJump(context);
        if (round === undefined) return undefined;
        const steps = [
          { ...outlierStep(context, round), answer: hasMoved(round) ? 'part of the way' : 'not at all' },
          {
            rule: `A clock must not go backwards. A clock that is ahead slews: it loses ${slewMs} ms per second until it is correct.`,
            text: `${context.lowest.name} gets its adjustment ${delaySOf(context, round)} s after the jump of ${jumpMs} ms. How far apart are the clocks five seconds after the jump?`,
            options: ['at most 20 ms', '20 to 400 ms', 'more than 400 ms'],
          },
        ];
        return { atUs: round.event.trueUs, steps };
      },
    },
    {
      stepCount: 1,
      explain(context) {
        const { lowest } = context;
        const jumpUs = jumpUsOf(context);
        const round = roundAfterJump(context);
        const spreadUs = Math.abs(trueOffsetAt(context, jumpUs + 5e6));
        const inSync = findState(
          context,
          (state, atUs) => atUs >= jumpUs + 9e6 && Number(state.spreadUs) <= maxSpreadUs / 20,
        );
        if (inSync === undefined || round === undefined) return undefined;
        const delayS = delaySOf(context, round);
        const step = {
          text: `After five seconds, the clocks are ${formatWait(spreadUs)} apart. In the end, ${lowest.name} is in sync again.`,
          picture: returnPicture(context, [...[0.2, 3, 5, 7].map((s) => jumpUs + s * 1e6), inSync.atUs]),
          working: [
            `${jumpMs} − ${slewMs} × (5 − ${delayS}) = ${formatWait(1_000 * (jumpMs - slewMs * (5 - delayS)))}`,
          ],
          answer: spreadUs <= maxSpreadUs ? 'at most 20 ms' : spreadUs <= 400_000 ? '20 to 400 ms' : 'more than 400 ms',
        };
        return { atUs: inSync.atUs, steps: [step] };
      },
    },
  ],
};

export const frozenClockLesson: Lesson = {
  ...berkeleyLesson,
  ...nameLesson('frozen'),
  summary: 'What the master does with a clock that stops.',
  minutes: 3,
  parts: [
    roundPart(2, (context, round) => [
      {
        rule: 'In the Berkeley algorithm, the master measures each clock’s offset from its own and moves all clocks to the mean.',
        text: `The master repeats this round at regular intervals. A positive offset means “ahead”. ${outlierFact}`,
        ...meanOf(context, round),
      },
      {
        text: `Suppose that ${context.lowest.name}’s clock stops, but the node keeps answering. What do the other clocks do?`,
        options: ['they slow down', 'they keep their pace'],
      },
    ]),
    {
      commands: ({ lowest }) => [freezeCommand(lowest.name)],
      stepCount: 2,
      explain(context) {
        const { lowest } = context;
        const excluded = findEvent(context, 'berkeley.excluded', undefined, (e) => e.of === lowest.id);
        const round = roundsOf(context).find((one) => offsetIn(one, lowest) < -maxSpreadUs);
        const excluding = excluded && roundsOf(context).find(({ event }) => event.trueUs >= excluded.trueUs);
        if (round === undefined || excluding === undefined) return undefined;
        const steps = [
          { ...outlierStep(context, round), answer: hasMoved(round) ? 'they slow down' : 'they keep their pace' },
          {
            rule: 'The master remembers a faulty clock and excludes it from later rounds too.',
            text: `A frozen clock loses one second every second. In a later round, the master excludes ${lowest.name} at an offset of ${formatOffset(offsetIn(excluding, lowest))}, but still sends it adjustments.`,
            ...meanOf(context, excluding),
          },
        ];
        return { atUs: excluding.event.trueUs, steps };
      },
    },
    {
      commands: ({ lowest }) => [thawCommand(lowest.name)],
      stepCount: 1,
      explain(context) {
        const { lowest } = context;
        const readmitted = findEvent(context, 'berkeley.readmitted', undefined, (e) => e.of === lowest.id);
        if (readmitted === undefined) return undefined;
        const rounds = roundsOf(context).filter(({ event }) => event.seq < readmitted.seq);
        const rows = rounds.slice(-7).map((round) => ({
          us: offsetIn(round, lowest),
          label: `${lowest.name} in round ${round.event.round}`,
        }));
        const step = {
          rule: 'An excluded clock is readmitted after it has agreed with the others for five rounds.',
          text: `${lowest.name}’s clock runs again. It reports the time that it is moving to, so it soon agrees. It is readmitted after round ${rounds.at(-1)?.event.round}.`,
          picture: offsetsOf(lowest, rows),
        };
        return { atUs: readmitted.trueUs, steps: [step] };
      },
    },
  ],
};
