/** Stories about clock faults: a clock that jumps, and a frozen clock. */

import { named } from '../analysis/questions.ts';
import { freeze, step } from '../control/deeds.ts';
import { signed, span } from '../text/format.ts';
import { asItIs, at, first, type Story } from './story.ts';

/** The clocks count as synchronised if their spread is at most this. */
const maxSpreadUs = 20_000;

export const jumps: Story = {
  name: 'jump',
  title: 'A clock jumps',
  minutes: 3,
  view: 'clocks',
  stations: [
    asItIs(
      'The clocks are synchronised.',
      ({ now, cast: roles }) => `${roles.members.length} drifting clocks are ${span(now.spreadUs)} apart. No node knows the true time.`,
    ),
    {
      ahead: ({ lowest }) => `The clock of ${lowest} jumps by half a second.`,
      question: named('How far apart?'),
      deeds: ({ lowest }) => [step(lowest, 500)],
      reached: (context) =>
        at(
          first(context, 'clock.fault', context.cast.lowest),
          (e) =>
            `The clock of ${context.cast.lowest} jumped by ${signed(Number(e.by))}. The node cannot know this yet, so its error bound is now wrong.`,
        ),
    },
    {
      ahead: ({ lowest }) => `${lowest} detects the jump.`,
      reached: (context) =>
        at(
          first(context, 'clock.status', context.cast.lowest, (e) => e.status !== 'synchronized'),
          (e) => `${context.cast.lowest} withdraws its error bound: ${e.why}.`,
        ),
    },
    {
      ahead: () => 'All clocks are synchronised again.',
      reached: (context) => {
        const jump = first(context, 'clock.fault', context.cast.lowest);
        const { spreadUs } = context.now;
        if (jump === undefined || spreadUs === null || spreadUs > maxSpreadUs || context.nowUs < jump.trueUs + 1e6) return undefined;
        return {
          atUs: context.nowUs,
          says: `The spread is back to ${span(spreadUs)}, ${span(context.nowUs - jump.trueUs)} after the jump. A clock that is ahead runs slower until it is correct. It never goes backwards.`,
        };
      },
    },
  ],
};

export const freezes: Story = {
  name: 'frozen',
  title: 'A clock freezes',
  minutes: 3,
  view: 'clocks',
  unfit: ({ setup }) => (setup?.clock === 'berkeley' ? undefined : 'only the Berkeley algorithm excludes faulty clocks from an average'),
  stations: [
    {
      ahead: ({ lowest }) => `The clock of ${lowest} freezes.`,
      deeds: ({ lowest }) => [freeze(lowest)],
      reached: (context) =>
        at(
          first(context, 'clock.fault', context.cast.lowest),
          () => `The clock of ${context.cast.lowest} is frozen. The node keeps running and still answers time requests.`,
        ),
    },
    {
      ahead: ({ leader }) => `${leader} excludes the frozen clock from the average.`,
      reached: (context) =>
        at(
          first(context, 'berkeley.excluded', undefined, (e) => context.nameOf(e.of) === context.cast.lowest),
          (e) =>
            `${context.nameOf(e.node)} excludes that clock (offset ${signed(Number(e.offset))}) from the average. One faulty clock must not move the others.`,
        ),
    },
    {
      ahead: ({ lowest }) => `The clock of ${lowest} runs again.`,
      deeds: ({ lowest }) => [{ verb: 'thaw', args: [lowest], says: `The raw clock of ${lowest} runs again` }],
      reached: (context) =>
        at(
          first(context, 'berkeley.readmitted', undefined, (e) => context.nameOf(e.of) === context.cast.lowest),
          (e) => `The clock runs again and is corrected. ${context.nameOf(e.node)} includes it in the average again.`,
        ),
    },
  ],
};
