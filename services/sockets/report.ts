/** The text and the JSON of a run. They give facts, and leave the verdict to the reader. */
import { describeDuration, describeExactly } from '../../shared/core/text/duration.ts';
import { formatAll } from '../../shared/core/text/plural.ts';
import { formatTable } from '../../shared/core/text/table.ts';
import { mean } from '../../shared/core/time.ts';
import { coloured, wrapForTerminal } from '../common/cli/text.ts';
import { formatRange, formatSeconds, measureRange } from './distances.ts';
import { measureDistance, type PrintedTime } from './printed-times.ts';
import { formatResults } from './results.ts';
import type { Line, Outcome, Setup } from './run.ts';

const offsetsOf = ({ programs }: Setup) => programs.map(({ clockErrorUs }) => clockErrorUs);
const firstNameOf = ({ programs }: Setup): string => programs[0]?.name ?? '';

function formatFaults({ faults, programs }: Setup): readonly string[] {
  const steps = faults.map(
    ({ verb, process, atUs }) => `${verb} ${programs[process]?.name} at ${describeExactly(atUs)}`,
  );
  return steps.length === 0 ? [] : [`Faults, counted from the start of the last process: ${steps.join(', ')}.`];
}

export function formatStart(setup: Setup): readonly string[] {
  const offsets = offsetsOf(setup);
  const row = (name: string, errorUs: number): readonly string[] => {
    const { aheadOfFirstUs, aheadOfMeanUs } = measureDistance(errorUs, offsets);
    return [`  ${name}`, ...[errorUs, aheadOfFirstUs, aheadOfMeanUs].map((us) => formatSeconds(us))];
  };
  return [
    'Each process has one clock for all its threads. + is ahead, and - is behind.',
    ...formatTable([
      ['  Clock', 'from this computer', `from ${firstNameOf(setup)}`, 'from the mean'],
      ...setup.programs.map(({ name, clockErrorUs }) => row(name, clockErrorUs)),
      row('the mean', mean(offsets)),
    ]),
    `A message takes ${describeExactly(setup.delayUs)} in each direction. Python is ${setup.python.version}.`,
    '[Brackets] compare a printed time with these uncorrected clocks at that moment.',
    ...formatFaults(setup),
    '',
  ];
}

export function formatLine({ kind, process, text, times }: Line, setup: Setup): string {
  const name = process.padEnd(Math.max(...setup.programs.map((program) => program.name.length)));
  if (kind === 'note') return coloured('yellow', `${name} ! ${text}`);
  const formatTime = (time: PrintedTime): string => {
    const fromFirst = `${formatRange(measureRange(time, time.aheadOfFirstUs))} from ${firstNameOf(setup)}`;
    const fromMean = `${formatRange(measureRange(time, time.aheadOfMeanUs))} from the mean`;
    const distances = `${fromFirst}, ${fromMean}${time.isReadAsUtc ? '; read as UTC' : ''}`;
    if (times.length === 1) return `  ${coloured('cyan', `[${distances}]`)}`;
    return `\n${' '.repeat(name.length + 5)}${coloured('cyan', `[${time.text} is ${distances}]`)}`;
  };
  return `${name} ${kind === 'input' ? '<' : '|'} ${text}${times.map(formatTime).join('')}`;
}

function describeEnd({ forMs }: Setup, { endedBy, interrupted }: Outcome): string {
  if (endedBy === 'interrupt') return 'The run was interrupted.';
  if (interrupted.length === 0) return 'All programs have ended.';
  return `Lockstep has stopped ${formatAll(interrupted)} after ${describeDuration(forMs * 1_000)}. --for sets this time.`;
}

export const formatEnd = (setup: Setup, outcome: Outcome): readonly string[] =>
  wrapForTerminal(['', describeEnd(setup, outcome), ...formatResults(setup, outcome)]);

export const toJson = (setup: Setup, outcome: Outcome, lines: readonly Line[]): object => ({
  ok: !outcome.hasCrash,
  python: setup.python.version,
  delayUs: setup.delayUs,
  processes: setup.programs.map((program, i) => ({
    ...program,
    exit: outcome.exits[i] ?? null,
    lastTime: outcome.lastTimes[i] ?? null,
  })),
  meanClockErrorUs: mean(offsetsOf(setup)),
  lines,
  endedBy: outcome.endedBy,
  lateUs: outcome.lateUs,
});
