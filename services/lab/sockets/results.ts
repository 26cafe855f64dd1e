/** The lines about clocks at the end of a run. Lockstep cannot know what a program should print, so they give only facts. */
import { join } from 'node:path';
import { formatTable } from '../../../shared/core/text/table.ts';
import { mean } from '../../../shared/core/time.ts';
import { dockerFolder, isInstalled } from '../../common/package.ts';
import { finestUs, formatRange, formatSeconds, measureRange, measureSpread, type Range } from './distances.ts';
import type { Outcome, Setup } from './run.ts';

/** Threads and timers are this late even on an idle computer. A timer of Windows has a tick of 15.6 ms. */
const usualErrorUs = 30_000;

const chapter = isInstalled ? join(dockerFolder, 'docs', '2-clocks.md') : 'docs/2-clocks.md';
const printAdvice = 'Advice: for a clock algorithm, print the corrected time last, as in print(time.time() + offset).';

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
const isOwnClock = ({ fromOwn }: Result): boolean => fromOwn.lowUs <= usualErrorUs && fromOwn.highUs >= -usualErrorUs;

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

function describeAims(first: string, { delayUs }: Setup, { usesTcp, lateUs }: Outcome): readonly string[] {
  return [
    `Cristian aims at the server's clock: 0 s from ${first}, if that is the server.`,
    'Berkeley aims at the mean of the clocks: 0 s from the mean.',
    `The delay d was ${formatLength(delayUs)}, and the programs ${usesTcp ? 'used' : 'did not use'} TCP.`,
    ...(lateUs > usualErrorUs ? [`This computer was busy: a message took ${formatLength(lateUs)} longer than d.`] : []),
    `A correct program can miss its aim. For the causes, and the usual mistakes, see ${chapter}#read-the-result`,
  ];
}

export function formatResults(setup: Setup, outcome: Outcome): readonly string[] {
  const results = listResults(setup, outcome);
  const hasCorrection = !results.every(isOwnClock);
  // The run was about an election or a lock, or else the cause of the crash should be the last thing to read.
  if (!hasCorrection && (outcome.hasKill || outcome.hasCrash)) return [];
  if (results.length === 0) return ['Lockstep has found no time in the output.', printAdvice];
  const first = setup.programs[0]?.name ?? '';
  const rows = results.map(({ name, fromOwn, fromFirst, fromMean, precisionUs }) => [
    `  ${name}`,
    ...[fromOwn, fromFirst, fromMean].map(formatRange),
    `${precisionUs / 1e6} s`,
  ]);
  return [
    'The last time that each process has printed:',
    ...formatTable([['  Process', 'from its own clock', `from ${first}`, 'from the mean', 'precision'], ...rows]),
    describeSpread(setup, results),
    ...(hasCorrection
      ? describeAims(first, setup, outcome)
      : ["No time in this table differs clearly from its process's uncorrected clock.", printAdvice]),
  ];
}
