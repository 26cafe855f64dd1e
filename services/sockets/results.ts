/** The lines about clocks at the end of a run. Lockstep cannot know what a program should print, so they give only facts. */
import { join } from 'node:path';
import { formatTable } from '../../shared/core/text/table.ts';
import { mean } from '../../shared/core/time.ts';
import { dockerFolder, isInstalled } from '../common/package.ts';
import {
  finestUs,
  formatRange,
  formatSeconds,
  measureRange,
  measureSpread,
  type Range,
  usualErrorUs,
} from './distances.ts';
import type { Outcome, Setup } from './run.ts';

const chapter = isInstalled ? join(dockerFolder, 'docs', '2-clocks.md') : 'docs/2-clocks.md';

/** The last time that a process has printed. */
interface Result {
  readonly name: string;
  readonly clockErrorUs: number;
  readonly precisionUs: number;
  readonly fromOwn: Range;
  readonly fromFirst: Range;
  readonly fromMean: Range;
}

const withoutSign = (text: string): string => text.replaceAll('+', '');
const formatLength = (us: number): string => withoutSign(formatSeconds(us));

function listResults({ programs }: Setup, { lastTimes }: Outcome): readonly Result[] {
  const meanUs = mean(programs.map(({ clockErrorUs }) => clockErrorUs));
  return programs.flatMap(({ name, clockErrorUs }, i) => {
    const time = lastTimes[i];
    if (time === undefined) return [];
    return {
      name,
      clockErrorUs,
      precisionUs: Math.max(time.precisionUs, finestUs),
      fromOwn: measureRange(time, time.aheadOfMeanUs + meanUs - clockErrorUs),
      fromFirst: measureRange(time, time.aheadOfFirstUs),
      fromMean: measureRange(time, time.aheadOfMeanUs),
    };
  });
}

function describeSpread({ programs }: Setup, results: readonly Result[]): string {
  const offsets = (results.length > 1 ? results : programs).map(({ clockErrorUs }) => clockErrorUs);
  const before = formatLength(Math.max(...offsets) - Math.min(...offsets));
  if (results.length === 1) return `Only one process has printed a time. The clocks began ${before} apart.`;
  const after = withoutSign(formatRange(measureSpread(results.map(({ fromMean }) => fromMean))));
  return `These times are ${after} apart. The clocks of these processes began ${before} apart.`;
}

/** Times that disagree say nothing about a program that prints its uncorrected clock after its result. */
function describeUncorrected({ programs }: Setup, outcome: Outcome, results: readonly Result[]): readonly string[] {
  if (measureSpread(results.map(({ fromMean }) => fromMean)).lowUs <= usualErrorUs) return [];
  return programs.flatMap(({ name }, i) => {
    const other = outcome.lastOtherTimes[i];
    if (other === undefined || other === outcome.lastTimes[i]) return [];
    const fromFirst = `${formatRange(measureRange(other, other.aheadOfFirstUs))} from ${programs[0]?.name}`;
    const fromMean = `${formatRange(measureRange(other, other.aheadOfMeanUs))} from the mean`;
    return `The last time of ${name} is its uncorrected clock. An earlier time, ${other.text}, is ${fromFirst} and ${fromMean}.`;
  });
}

function describeOffsets({ programs }: Setup): readonly string[] {
  if (new Set(programs.map(({ clockErrorUs }) => clockErrorUs)).size === 1) return [];
  const zeros = programs.map(() => '0s').join(',');
  return [`Lockstep gave the processes different clocks. To start them with equal clocks, use --offsets "${zeros}".`];
}

export function formatResults(setup: Setup, outcome: Outcome): readonly string[] {
  const results = listResults(setup, outcome);
  // The cause of a crash should be the last thing to read.
  if (results.length === 0)
    return outcome.hasCrash ? [] : ['Lockstep has found no time, such as 14:05:09.250, in the output.'];
  const first = setup.programs[0]?.name ?? '';
  const rows = results.map(({ name, fromOwn, fromFirst, fromMean, precisionUs }) => [
    `  ${name}`,
    ...[fromOwn, fromFirst, fromMean].map(formatRange),
    `${precisionUs / 1e6} s`,
  ]);
  const { lateUs } = outcome;
  return [
    'The last time that each process has printed:',
    ...formatTable([['  Process', 'from its own clock', `from ${first}`, 'from the mean', 'precision'], ...rows]),
    describeSpread(setup, results),
    ...describeUncorrected(setup, outcome, results),
    ...describeOffsets(setup),
    ...(lateUs > usualErrorUs ? [`This computer was busy: a message arrived ${formatLength(lateUs)} late.`] : []),
    `How to read the table: ${chapter}#read-the-result`,
  ];
}
