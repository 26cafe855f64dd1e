/** Stories about clock faults: a clock that jumps, and a frozen clock. */

import { questionByTitle } from '../analysis/questions.ts';
import { freezeCommand, stepCommand } from '../control/commands.ts';
import { formatSigned, formatTimeSpan } from '../text/format.ts';
import { findFirstEvent, immediateStep, resultAt, type Story } from './story.ts';

/** The clocks count as synchronised if their spread is at most this. */
const maxSpreadUs = 20_000;

export const clockJumpStory: Story = {
  name: 'jump',
  title: 'A clock jumps',
  minutes: 3,
  view: 'clocks',
  steps: [
    immediateStep(
      'The clocks are synchronised.',
      ({ now, roles }) => `${roles.members.length} drifting clocks are ${formatTimeSpan(now.spreadUs)} apart. No node knows the true time.`,
    ),
    {
      preview: ({ lowest }) => `The clock of ${lowest} jumps by half a second.`,
      question: questionByTitle('How far apart?'),
      commands: ({ lowest }) => [stepCommand(lowest, 500)],
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'clock.fault', context.roles.lowest),
          (e) =>
            `The clock of ${context.roles.lowest} jumped by ${formatSigned(Number(e.by))}. The node cannot know this yet, so its error bound is now wrong.`,
        ),
    },
    {
      preview: ({ lowest }) => `${lowest} detects the jump.`,
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'clock.status', context.roles.lowest, (e) => e.status !== 'synchronized'),
          (e) => `${context.roles.lowest} withdraws its error bound: ${e.why}.`,
        ),
    },
    {
      preview: () => 'All clocks are synchronised again.',
      findResult: (context) => {
        const jump = findFirstEvent(context, 'clock.fault', context.roles.lowest);
        const { spreadUs } = context.now;
        if (jump === undefined || spreadUs === null || spreadUs > maxSpreadUs || context.nowUs < jump.trueUs + 1e6) return undefined;
        return {
          atUs: context.nowUs,
          text: `The spread is back to ${formatTimeSpan(spreadUs)}, ${formatTimeSpan(context.nowUs - jump.trueUs)} after the jump. A clock that is ahead runs slower until it is correct. It never goes backwards.`,
        };
      },
    },
  ],
};

export const frozenClockStory: Story = {
  name: 'frozen',
  title: 'A clock freezes',
  minutes: 3,
  view: 'clocks',
  whyUnavailable: ({ setup }) => (setup?.clock === 'berkeley' ? undefined : 'only the Berkeley algorithm excludes faulty clocks from an average'),
  steps: [
    {
      preview: ({ lowest }) => `The clock of ${lowest} freezes.`,
      commands: ({ lowest }) => [freezeCommand(lowest)],
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'clock.fault', context.roles.lowest),
          () => `The clock of ${context.roles.lowest} is frozen. The node keeps running and still answers time requests.`,
        ),
    },
    {
      preview: ({ leader }) => `${leader} excludes the frozen clock from the average.`,
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'berkeley.excluded', undefined, (e) => context.nameOf(e.of) === context.roles.lowest),
          (e) =>
            `${context.nameOf(e.node)} excludes that clock (offset ${formatSigned(Number(e.offset))}) from the average. One faulty clock must not move the others.`,
        ),
    },
    {
      preview: ({ lowest }) => `The clock of ${lowest} runs again.`,
      commands: ({ lowest }) => [{ verb: 'thaw', args: [lowest], summary: `The raw clock of ${lowest} runs again` }],
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'berkeley.readmitted', undefined, (e) => context.nameOf(e.of) === context.roles.lowest),
          (e) => `The clock runs again and is corrected. ${context.nameOf(e.node)} includes it in the average again.`,
        ),
    },
  ],
};
