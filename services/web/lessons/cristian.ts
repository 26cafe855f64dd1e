/** Lessons on Cristian's algorithm: a device without its server, and a path that is slower in one direction. */
import type { ClockView, StateView } from '../../console/protocol/live-frames.ts';
import { formatErrorBound, formatRoughDuration, formatSigned } from '../text/format.ts';
import { findEvent, findState, introduction, type Lesson, resultAt, type StepContext } from './lesson.ts';

const deviceClock = ({ nodes }: StateView): ClockView | undefined => nodes.find(({ name }) => name === 'mobile')?.clock;
const describeClock = (state: StateView): string =>
  `Its error is ${formatSigned(deviceClock(state)?.errorUs)}, and its bound is ${formatErrorBound(deviceClock(state)?.boundUs)}`;
const findStatus = (context: StepContext, status: string) => findState(context, (state) => deviceClock(state)?.status === status);
const findAfterCut = (context: StepContext, us: number) =>
  findState(context, (_, atUs) => atUs >= (findEvent(context, 'link.shaped')?.trueUs ?? 0) + us);

export const holdoverLesson: Lesson = {
  name: 'holdover',
  title: 'A clock without corrections',
  minutes: 3,
  topic: 'clock',
  selects: 'mobile',
  assignment: 'cristian',
  experiment: { scenario: 'holdover', edits: [] },
  startUs: 3_000_000,
  needs: () => 'a device that withdraws its bound after about a minute',
  steps: [
    introduction(
      ({ node, leader }, state) => `The device ${node('mobile').label} reads the clock of its server, ${leader.label}. ${describeClock(state)}.`,
    ),
    {
      ask: ({ node }) => ({
        text: `Suppose that ${node('mobile').label} is cut off from its server. What error bound does it report 70 seconds later?`,
        options: ['the same bound', 'a wider bound', 'no bound'],
      }),
    },
    {
      preview: () => 'The network is cut.',
      findResult: (context) =>
        resultAt(
          findEvent(context, 'link.shaped', context.node('mobile')),
          () => `The network is cut. The clock of ${context.node('mobile').label} keeps running, but its drift makes it run slightly too fast.`,
        ),
    },
    {
      preview: () => 'The device tries to read its server.',
      findResult: (context) =>
        resultAt(
          findStatus(context, 'free-running'),
          ({ state }) => `${context.node('mobile').label} has not been corrected for three periods, so it is free-running. ${describeClock(state)}.`,
        ),
    },
    {
      preview: () => 'A minute passes.',
      findResult: (context) =>
        resultAt(
          findAfterCut(context, 60e6),
          ({ state }) =>
            `${context.node('mobile').label} cannot know how far it has drifted, so it assumes the worst. Its bound has grown to ${formatErrorBound(deviceClock(state)?.boundUs)}, far more than its true error.`,
        ),
    },
    {
      preview: () => 'Ten more seconds pass.',
      findResult: (context) =>
        resultAt(findAfterCut(context, 70e6), ({ state }) => ({
          text: `After 70 seconds the last reading is too old to be useful, so ${context.node('mobile').label} has withdrawn its bound.`,
          answer: deviceClock(state)?.status === 'unknown' ? 'no bound' : 'a wider bound',
        })),
    },
  ],
};

export const asymmetryLesson: Lesson = {
  name: 'asymmetry',
  title: 'The path that is slower one way',
  minutes: 3,
  topic: 'clock',
  selects: 'mobile',
  assignment: 'cristian',
  experiment: { scenario: 'asymmetry', edits: [] },
  startUs: 0,
  needs: () => 'a device with a slow path back from its server',
  steps: [
    {
      ask: ({ node, leader }) => ({
        text: `${node('mobile').label} asks ${leader.label} for the time. Replies take 20 ms longer than requests. How much of that becomes clock error?`,
        options: ['none of it', 'about half of it', 'all of it'],
      }),
    },
    {
      preview: () => 'The device reads its server.',
      findResult: (context) =>
        resultAt(
          findState(context, (_, atUs) => atUs >= (findStatus(context, 'synchronized')?.atUs ?? 0) + 800_000),
          ({ state }) =>
            `${context.node('mobile').label} has read the clock of ${context.leader.label}. It assumed that both directions took equally long. ${describeClock(state)}.`,
        ),
    },
    {
      preview: () => 'The device reads its server again and again.',
      findResult(context) {
        const errors = context.states.map(({ state }) => deviceClock(state)?.errorUs ?? 0);
        const meanUs = errors.reduce((sum, error) => sum + error, 0) / errors.length;
        return resultAt(context.states.at(-1), ({ atUs, state }) => ({
          text: `After ${formatRoughDuration(atUs)} the error is still ${formatSigned(deviceClock(state)?.errorUs)}. More readings do not remove it: a round-trip time does not show how long each direction took. The bound still holds.`,
          answer: -meanUs < 5_000 ? 'none of it' : -meanUs < 15_000 ? 'about half of it' : 'all of it',
        }));
      },
    },
  ],
};
