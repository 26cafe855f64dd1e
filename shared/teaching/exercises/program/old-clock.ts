/**
 * `clock` keeps its value during a step, so a program that prints it after `adjust` prints the old time. That is no
 * failure, but it spoils the record. A program may also mean to print the old time, so a doubtful line gets no remark.
 */
import { printableLines } from '../../../core/text/printable.ts';
import { adjusts, amountOf } from '../../assignments/checks/adjustment-hints.ts';
import { sendsOf } from '../../assignments/checks/check.ts';
import { shorten } from '../../assignments/trace.ts';
import type { TimedExchange } from '../../assignments/types.ts';
import type { OutputRemark } from '../record.ts';
import { findPrintedTimes } from './printed-times.ts';

export interface ProgramSetting {
  /** Undefined for a language that has no library. */
  readonly language?: 'python' | 'javascript' | undefined;
  /** How far the local time of the program's machine was ahead of UTC on the clocks' day, 1 January 1970. */
  readonly zoneUs?: number;
}

/** After a smaller adjustment, the old time is as good as the new one. */
const minAdjustmentUs = 1_000;
const maxLineLength = 1_000;
const maxQuotedLength = 100;

const namesOldTime =
  /(?<![a-z])(?:before|old|prev|orig|initial|earlier|un(?:sync|corr|adj))|\b(?:was|from|at|showed)\W*$/i;
const namesNewTime = /(?<![a-z])(?:synchroni[sz]ed|synced|after|new|now|corrected|adjusted|updated|set\b)/i;
/** As in `adjusted 11701 by -600`. */
const addsAmount = /^\s*(?:(?:s|sec|seconds)\s+)?(?:by\b|[-+]\s*-?\d)/;
/** Only a unit or a year may follow. In `[11701] got a correction`, the time says when something happened. */
const endsLine = /^\W*(?:(?:m?s|sec|seconds|[AP]M|Z|1970)\W*)?$/i;

const linesOf = (actions: TimedExchange['actions']): readonly string[] =>
  actions
    .flatMap((action) => (action.type === 'log' ? printableLines(action.text) : []))
    .map((line) => line.slice(0, maxLineLength));

/** `steps` are those of one node. Only its first adjustment is large enough to show the mistake. */
function findOldTimeLine(steps: readonly TimedExchange[], zoneUs: number): string | undefined {
  const [step, next] = steps.filter(adjusts);
  if (step === undefined || Math.abs(amountOf(step)) < minAdjustmentUs) return undefined;
  const { input, actions } = step;
  const by = amountOf(step);
  const hasNewTime = (line: string, newUs: number): boolean =>
    findPrintedTimes(line, zoneUs).some(({ isShort, shows }) => shows(newUs) && !(isShort && shows(newUs - by)));
  // At the next adjustment, the same mistake prints a clock that is already corrected.
  const printsNewTime = steps
    .slice(steps.indexOf(step), next && steps.indexOf(next))
    .some((each) =>
      linesOf(each.actions).some((line) => hasNewTime(line, each.input.clock + (each === step ? by : 0))),
    );
  // A coordinator may list the clocks that it has read.
  const mayMeanOldTime = printsNewTime || sendsOf([step]).length > 0;
  const otherMeaningsUs = [input.clock + by, input.now, by, -by];

  function passesOldForNew(line: string): boolean {
    const times = findPrintedTimes(line, zoneUs).filter(
      ({ isShort, shows }) => !isShort && shows(input.clock) && !otherMeaningsUs.some(shows),
    );
    const last = times.at(-1);
    if (last === undefined) return false;
    const before = line.slice(times.at(-2)?.end, last.start);
    const after = line.slice(last.end);
    if (namesOldTime.test(before) || namesOldTime.test(after)) return false;
    return namesNewTime.test(before) ? !addsAmount.test(after) : !mayMeanOldTime && endsLine.test(after);
  }

  const lines = linesOf(actions.slice(actions.findIndex(({ type }) => type === 'adjust')));
  const lastNew = lines.findLastIndex((line) => hasNewTime(line, input.clock + by));
  return lines.slice(lastNew + 1).findLast(passesOldForNew);
}

const libraries = {
  python: { clock: 'self.clock', variable: 'new_clock', code: 'new_clock = self.adjust(...)' },
  javascript: { clock: 'this.clock', variable: 'newClock', code: 'const newClock = this.adjust(...);' },
} as const;

function adviseOnPrinting(language: ProgramSetting['language']): Omit<OutputRemark, 'fact'> {
  if (language === undefined)
    return { advice: 'To show the new time, print the clock plus the amount of the adjustment.' };
  const { clock, variable, code } = libraries[language];
  return {
    advice: `${clock} changes only in the next handler. To show the new time, change your call of adjust as below, and print ${variable} instead of ${clock}.`,
    code,
  };
}

/** `steps` are those whose output the student sees. */
export function remarkOnOldClock(
  steps: readonly TimedExchange[],
  names: ReadonlyMap<number, string>,
  { language, zoneUs = 0 }: ProgramSetting,
): OutputRemark | undefined {
  for (const [node, own] of Map.groupBy(steps, (step) => step.node)) {
    const line = findOldTimeLine(own, zoneUs);
    if (line === undefined) continue;
    const fact = `After adjust, ${names.get(node)} printed its old time: "${shorten(line.trim(), maxQuotedLength)}".`;
    return { fact, ...adviseOnPrinting(language) };
  }
  return undefined;
}
