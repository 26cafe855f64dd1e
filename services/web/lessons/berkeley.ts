/** Lessons on Berkeley's algorithm: a clock that jumps, and a frozen clock. */
import type { StateView } from '../../console/protocol/live-frames.ts';
import { freezeCommand, stepCommand } from '../control/commands.ts';
import { formatSigned, formatTimeSpan } from '../text/format.ts';
import { clockCluster } from './clusters.ts';
import { findEvent, findState, introduction, type Lesson, resultAt, type StepContext } from './lesson.ts';

/** The clocks count as synchronised if their spread is at most this. */
const maxSpreadUs = 20_000;

const berkeleyLesson = {
  minutes: 3,
  topic: 'clock',
  assignment: 'berkeley',
  // By this time every clock has had its first three corrections, which may step it back.
  startUs: 10_000_000,
  needs: ({ setup, spreadUs }: StateView) =>
    setup?.clock !== 'berkeley' ? 'Berkeley’s algorithm' : spreadUs === null || spreadUs > maxSpreadUs ? 'synchronised clocks' : undefined,
} as const;

const synchronisedStep = introduction(
  ({ members, leader }, { spreadUs }) =>
    `${leader.label} averages ${members.length} drifting clocks and corrects them. Their spread is ${formatTimeSpan(spreadUs)}. No node knows the true time.`,
);

const faultTimeOf = (context: StepContext): number => findEvent(context, 'clock.fault', context.lowest)?.trueUs ?? Number.POSITIVE_INFINITY;
const clockOf = ({ lowest }: StepContext, { nodes }: StateView) => nodes.find(({ id }) => id === lowest.id)?.clock;

/** On a live cluster, the node may have restarted just before the lesson. */
const describeCorrection = (context: StepContext): string =>
  findEvent(context, 'berkeley.adjusted', context.lowest, (e) => e.how === 'step') === undefined
    ? `${context.lowest.label} is slewing: its clock runs slower until it is correct, because a clock must not go backwards.`
    : `${context.lowest.label} has set its clock back in one step. It may do that only shortly after its start; later it would slow the clock down.`;

export const jumpLesson: Lesson = {
  ...berkeleyLesson,
  name: 'jump',
  title: 'One clock jumps ahead',
  experiment: clockCluster(24),
  steps: [
    synchronisedStep,
    {
      ask: ({ lowest }) => ({
        text: `Suppose that the clock of ${lowest.label} jumps ahead by 500 ms. How far do the other clocks move towards it?`,
        options: ['not at all', 'part of the way'],
      }),
    },
    {
      preview: ({ lowest }) => `The clock of ${lowest.label} jumps.`,
      commands: ({ lowest }) => [stepCommand(lowest.name, 500)],
      findResult: (context) =>
        resultAt(
          findState(context, (_, atUs) => atUs >= faultTimeOf(context) + 200_000),
          ({ state }) =>
            `The error of ${context.lowest.label} is ${formatSigned(clockOf(context, state)?.errorUs)}. A node cannot see its own clock jump, so its bound is wrong until it compares clocks again.`,
        ),
    },
    {
      preview: ({ leader }) => `${leader.label} reads all clocks.`,
      findResult(context) {
        const isFar = (average: unknown): boolean => Math.abs(Number(average)) > maxSpreadUs;
        const round = findEvent(context, 'berkeley.round-finished', undefined, (e) => e.agreeing !== e.heard || isFar(e.average));
        if (round === undefined) return undefined;
        return resultAt(
          findState(context, (_, atUs) => atUs >= round.trueUs + 300_000),
          () => ({
            text: isFar(round.average)
              ? `${context.leader.label} takes the plain mean of all clocks, so the others move too.`
              : `${context.leader.label} averages only the ${round.agreeing} of ${round.heard} clocks that agree, so they stay where they are. ${context.lowest.label} withdraws its bound and gets a large correction.`,
            answer: isFar(round.average) ? 'part of the way' : 'not at all',
          }),
        );
      },
    },
    { ask: () => ({ text: 'What is the spread five seconds after the jump?', options: ['at most 20 ms', '20 to 400 ms', 'more than 400 ms'] }) },
    {
      preview: () => 'Five seconds pass.',
      findResult: (context) =>
        resultAt(
          findState(context, (_, atUs) => atUs >= faultTimeOf(context) + 5e6),
          ({ state: { spreadUs } }) => ({
            text: `The spread is ${formatTimeSpan(spreadUs)}. ${describeCorrection(context)}`,
            answer: Number(spreadUs) <= maxSpreadUs ? 'at most 20 ms' : Number(spreadUs) <= 400_000 ? '20 to 400 ms' : 'more than 400 ms',
          }),
        ),
    },
    {
      preview: () => 'The clocks are synchronised again.',
      findResult: (context) =>
        resultAt(
          findState(context, (state) => Number(state.spreadUs) <= maxSpreadUs && clockOf(context, state)?.status === 'synchronized'),
          ({ state, atUs }) =>
            `The spread has fallen to ${formatTimeSpan(state.spreadUs)}, ${formatTimeSpan(atUs - faultTimeOf(context))} after the jump.`,
        ),
    },
  ],
};

export const frozenClockLesson: Lesson = {
  ...berkeleyLesson,
  name: 'frozen',
  title: 'A clock freezes',
  experiment: clockCluster(28),
  steps: [
    synchronisedStep,
    {
      ask: ({ lowest }) => ({
        text: `Suppose that the clock of ${lowest.label} stops, but the node keeps answering. What do the other clocks do?`,
        options: ['they slow down', 'they keep their pace'],
      }),
    },
    {
      preview: ({ lowest }) => `The clock of ${lowest.label} freezes.`,
      commands: ({ lowest }) => [freezeCommand(lowest.name)],
      findResult: (context) =>
        resultAt(
          findState(context, (_, atUs) => atUs >= faultTimeOf(context) + 500_000),
          () => `The clock of ${context.lowest.label} is frozen. Its error grows by one second every second.`,
        ),
    },
    {
      preview: ({ leader }) => `${leader.label} reads all clocks.`,
      findResult(context) {
        const hasMoved = findEvent(context, 'berkeley.round-finished', undefined, (e) => Number(e.average) < -maxSpreadUs) !== undefined;
        return resultAt(
          findEvent(context, 'berkeley.excluded', undefined, (e) => e.of === context.lowest.id),
          (e) => ({
            text: `${context.node(e.node).label} excludes ${context.lowest.label} from the average. One faulty clock must not move the others.`,
            answer: hasMoved ? 'they slow down' : 'they keep their pace',
          }),
        );
      },
    },
    {
      preview: ({ lowest }) => `The clock of ${lowest.label} runs again, and must agree with the others for five rounds.`,
      commands: ({ lowest: { name } }) => [{ verb: 'thaw', args: [name], summary: `The raw clock of ${name} runs again` }],
      findResult: (context) =>
        resultAt(
          findEvent(context, 'berkeley.readmitted', undefined, (e) => e.of === context.lowest.id),
          (e) =>
            `The clock of ${context.lowest.label} runs again. It is still catching up, but the average uses the time that it is moving to. So ${context.node(e.node).label} includes it again.`,
        ),
    },
  ],
};
