/** Stories of clocks: one that jumps, and one that stands still. */

import { named } from '../analysis/questions.ts';
import { freeze, step } from '../control/deeds.ts';
import { signed, span } from '../text/format.ts';
import { asItIs, at, first, type Story } from './story.ts';

/** Members are in step when their clocks are no further apart, in microseconds. */
const inStepUs = 20_000;

export const jumps: Story = {
  name: 'jump',
  title: 'A clock jumps',
  minutes: 3,
  view: 'clocks',
  stations: [
    asItIs(
      'The clocks are in step.',
      ({ now, cast }) => `${cast.members.length} clocks that drift, ${span(now.spreadUs)} apart. None of them knows the true time.`,
    ),
    {
      ahead: ({ lowest }) => `The clock of ${lowest} jumps by half a second.`,
      question: named('How far apart?'),
      deeds: ({ lowest }) => [step(lowest, 500)],
      reached: (seen) =>
        at(
          first(seen, 'clock.fault', seen.cast.lowest),
          (e) => `${seen.cast.lowest} jumped by ${signed(Number(e.by))}, and cannot know it. What it claims is false from now on.`,
        ),
    },
    {
      ahead: ({ lowest }) => `${lowest} finds out.`,
      reached: (seen) =>
        at(
          first(seen, 'clock.status', seen.cast.lowest, (e) => e.status !== 'synchronized'),
          (e) => `${seen.cast.lowest} takes its claim back: ${e.why}.`,
        ),
    },
    {
      ahead: () => 'All clocks are in step again.',
      reached: (seen) => {
        const jump = first(seen, 'clock.fault', seen.cast.lowest);
        const { spreadUs } = seen.now;
        if (jump === undefined || spreadUs === null || spreadUs > inStepUs || seen.nowUs < jump.trueUs + 1e6) return undefined;
        return {
          atUs: seen.nowUs,
          says: `${span(spreadUs)} apart again, ${span(seen.nowUs - jump.trueUs)} after the jump. A clock that is ahead runs slowly until it is right: it never goes back.`,
        };
      },
    },
  ],
};

export const freezes: Story = {
  name: 'frozen',
  title: 'A clock stands still',
  minutes: 3,
  view: 'clocks',
  unfit: ({ setup }) => (setup?.clock === 'berkeley' ? undefined : 'only Berkeley’s average can leave a clock out'),
  stations: [
    {
      ahead: ({ lowest }) => `The clock of ${lowest} stands still.`,
      deeds: ({ lowest }) => [freeze(lowest)],
      reached: (seen) =>
        at(
          first(seen, 'clock.fault', seen.cast.lowest),
          () => `The clock of ${seen.cast.lowest} stands still. The process itself runs on, and answers when it is asked for the time.`,
        ),
    },
    {
      ahead: ({ leader }) => `${leader} leaves it out of the average.`,
      reached: (seen) =>
        at(
          first(seen, 'berkeley.excluded', undefined, (e) => seen.nameOf(e.of) === seen.cast.lowest),
          (e) =>
            `${seen.nameOf(e.node)} leaves it out of the average, ${signed(Number(e.offset))} from its own: one wrong clock must not move the others.`,
        ),
    },
    {
      ahead: ({ lowest }) => `The clock of ${lowest} runs again.`,
      deeds: ({ lowest }) => [{ verb: 'thaw', args: [lowest], says: `The raw clock of ${lowest} runs again` }],
      reached: (seen) =>
        at(
          first(seen, 'berkeley.readmitted', undefined, (e) => seen.nameOf(e.of) === seen.cast.lowest),
          (e) => `It runs again, is set right, and ${seen.nameOf(e.node)} takes it into the average again.`,
        ),
    },
  ],
};
