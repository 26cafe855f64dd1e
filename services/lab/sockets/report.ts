/** The text and the JSON of a run. They give facts, and leave the verdict to the reader. */
import { describeDuration } from '../../../shared/core/text/duration.ts';
import { formatAll } from '../../../shared/core/text/plural.ts';
import { formatTable } from '../../../shared/core/text/table.ts';
import { mean } from '../../../shared/core/time.ts';
import { coloured } from '../terminal/text.ts';
import { type Distance, measureDistance, type PrintedTime } from './printed-times.ts';
import type { Line, Outcome, Setup } from './run.ts';

/** Threads and timers are this late even on an idle computer. A timer of Windows has a tick of 15.6 ms. */
const usualErrorUs = 30_000;

const offsetsOf = ({ programs }: Setup) => programs.map(({ clockErrorUs }) => clockErrorUs);
const firstNameOf = ({ programs }: Setup): string => programs[0]?.name ?? '';

/** One unit for all, so that the reader can compare and add them. */
function formatSeconds(us: number): string {
  const digits = (Math.abs(us) / 1e6).toFixed(3);
  return `${Number(digits) === 0 ? '' : us < 0 ? '-' : '+'}${digits} s`;
}

const formatDistance = ({ aheadOfFirstUs, aheadOfMeanUs }: Distance, setup: Setup): string =>
  `${formatSeconds(aheadOfFirstUs)} from ${firstNameOf(setup)}, ${formatSeconds(aheadOfMeanUs)} from the mean`;

export function formatStart(setup: Setup): readonly string[] {
  const offsets = offsetsOf(setup);
  const row = (name: string, errorUs: number): readonly string[] => {
    const { aheadOfFirstUs, aheadOfMeanUs } = measureDistance(errorUs, offsets);
    return [`  ${name}`, ...[errorUs, aheadOfFirstUs, aheadOfMeanUs].map(formatSeconds)];
  };
  return [
    'Each process has one clock for all its threads. + is ahead, and - is behind.',
    ...formatTable([
      ['  Clock', 'from this computer', `from ${firstNameOf(setup)}`, 'from the mean'],
      ...setup.programs.map(({ name, clockErrorUs }) => row(name, clockErrorUs)),
      row('the mean', mean(offsets)),
    ]),
    `A message takes ${describeDuration(setup.delayUs, 1)} in each direction. Python is ${setup.python.version}.`,
    '[Brackets] compare a printed time with these uncorrected clocks at that moment.',
    '',
  ];
}

export function formatLine({ kind, process, text, times }: Line, setup: Setup): string {
  const name = process.padEnd(Math.max(...setup.programs.map((program) => program.name.length)));
  if (kind === 'note') return coloured('yellow', `${name} ! ${text}`);
  const formatTime = (time: PrintedTime): string => {
    const remarks = `${time.isReadAsUtc ? '; read as UTC' : ''}${time.isWholeSeconds ? '; cut to seconds' : ''}`;
    return coloured('cyan', `  [${formatDistance(time, setup)}${remarks}]`);
  };
  return `${name} ${kind === 'input' ? '<' : '|'} ${text}${times.map(formatTime).join('')}`;
}

function computeExpected(setup: Setup, { usesTcp, lateUs }: Outcome) {
  const offsets = offsetsOf(setup);
  return {
    cristian: measureDistance(offsets[0] ?? 0, offsets),
    berkeley: measureDistance(mean(offsets), offsets),
    normalErrorUs: usualErrorUs + (lateUs > usualErrorUs ? lateUs : 0),
    // A call takes 4 delays, and the server reads its clock after 3 of them, not after half.
    handshakeErrorUs: usesTcp ? setup.delayUs : 0,
  };
}

function describeEnd({ programs, forMs }: Setup, { endedBy, exits }: Outcome): string {
  if (endedBy === 'programs') return 'All programs have ended.';
  if (endedBy === 'interrupt') return 'The run was interrupted.';
  const stopped = programs.filter((_, i) => exits[i] === null).map(({ name }) => name);
  return `Lockstep has stopped ${formatAll(stopped)} after ${describeDuration(forMs * 1_000)}. --for sets this time.`;
}

export function formatEnd(setup: Setup, outcome: Outcome): readonly string[] {
  // The cause of the crash should be the last thing that the user reads.
  if (outcome.hasCrash && !outcome.hasPrintedTime) return ['', describeEnd(setup, outcome)];
  const { cristian, berkeley, normalErrorUs, handshakeErrorUs } = computeExpected(setup, outcome);
  const lines = [
    '',
    describeEnd(setup, outcome),
    'In this run, a right program would print this synchronised time:',
    ...formatTable(
      [
        ['  Cristian', `the clock of ${firstNameOf(setup)}`, `[${formatDistance(cristian, setup)}]`],
        ['  Berkeley', 'the mean of all clocks', `[${formatDistance(berkeley, setup)}]`],
      ],
      { leftColumns: 3 },
    ),
    `An error of up to ${formatSeconds(normalErrorUs).slice(1)} is normal, if a time is printed as soon as it is computed.`,
  ];
  if (handshakeErrorUs > 0)
    lines.push(
      `If a timed round trip includes opening a TCP connection, ${formatSeconds(handshakeErrorUs).slice(1)} more is normal.`,
    );
  if (outcome.lateUs > usualErrorUs)
    lines.push(
      `This computer was busy: a message took ${formatSeconds(outcome.lateUs).slice(1)} longer than the delay.`,
    );
  return lines;
}

export const toJson = (setup: Setup, outcome: Outcome, lines: readonly Line[]): object => ({
  ok: !outcome.hasCrash,
  python: setup.python.version,
  delayUs: setup.delayUs,
  processes: setup.programs.map((program, i) => ({ ...program, exit: outcome.exits[i] ?? null })),
  meanClockErrorUs: mean(offsetsOf(setup)),
  lines,
  endedBy: outcome.endedBy,
  expected: computeExpected(setup, outcome),
  lateUs: outcome.lateUs,
});
