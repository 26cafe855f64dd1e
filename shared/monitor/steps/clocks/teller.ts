/** Tells how the clocks came together: the chart, and the corrections that moved them most. */

import { formatAll, pluralise } from '../../../core/text/plural.ts';
import { spreadOf } from '../../../runtime/clock-agreement.ts';
import { type Convergence, isScramble, type RoundCount } from '../../journal/episodes.ts';
import { formatTimeSpan, unbroken } from '../../sentences/format.ts';
import type { Cast, StoryStep, Teller } from '../story.ts';
import { chartOf } from './charts.ts';
import { roundOffset } from './draw-chart.ts';
import { explainCorrection } from './explain.ts';

const originNames: Readonly<Record<Convergence['origin'], string>> = {
  start: 'start',
  console: 'console’s start',
  jump: 'jump',
  join: 'node’s start',
  restart: 'return',
  drift: 'separation',
  repair: 'repair',
};

/** Names the beginning of the time axis. */
function originNameOf(convergence: Convergence): string {
  const { origin, cause, fromUs } = convergence;
  if (isScramble(convergence)) return 'scramble';
  if (cause?.fromUs === fromUs && cause.kind === 'switched') return 'switch';
  if (cause?.fromUs === fromUs && cause.kind === 'partitioned') return 'partition';
  return originNames[origin];
}

function describeOccasion(convergence: Convergence, { nameOf }: Cast): string {
  const { origin, nodes, cause } = convergence;
  const names = formatAll(nodes.map(nameOf));
  if (origin === 'console') return 'when the console started';
  if (isScramble(convergence)) return 'after a scramble';
  if (origin === 'jump')
    return nodes.length > 1 ? `after the clocks of ${names} jumped` : `after ${names}’s clock jumped`;
  if (origin !== 'repair') return `when ${names} ${origin === 'join' ? 'started' : 'came back'}`;
  if (cause?.kind === 'switched') return 'when the synchronisation was resumed';
  return cause?.kind === 'healed' ? 'when the network was healed' : 'when a frozen clock ran again';
}

const roundedSpreadOf = (errorsUs: readonly (number | null)[]): number =>
  spreadOf(errorsUs.map((us) => us && roundOffset(us)));

/** How far apart the clocks were, as a predicate. The amount is the difference of the chart's rounded labels. */
function describeSpread(convergence: Convergence, cast: Cast): string {
  const { origin, samples, starts, cause, limits } = convergence;
  const peakUs = Math.max(...samples.map(({ errorsUs }) => roundedSpreadOf(errorsUs)));
  const moved = `moved up to ${formatTimeSpan(peakUs)} apart`;
  if (origin === 'drift') {
    if (cause === null) return moved;
    return `${moved} ${cause.kind === 'switched' ? 'while the synchronisation was stopped' : 'during the partition'}`;
  }
  const errorsUs = origin === 'start' ? starts.map(({ errorUs }) => errorUs) : (samples[0]?.errorsUs ?? []);
  const firstUs = roundedSpreadOf(errorsUs);
  const apart = `${formatTimeSpan(firstUs)} apart`;
  // Nodes come back one after another.
  if (origin === 'restart' && convergence.nodes.length > 1)
    return `were up to ${formatTimeSpan(peakUs)} apart ${describeOccasion(convergence, cast)}`;
  if (origin !== 'start') return `were ${apart} ${describeOccasion(convergence, cast)}`;
  return firstUs <= limits.inSyncUs && peakUs > limits.inSyncUs ? `started ${apart} and ${moved}` : `started ${apart}`;
}

/** Samples come every tenth of a second, so the time is rounded up to that. */
function describeRounds({ unit, count, firstUs }: RoundCount, togetherUs: number): string {
  const time = unbroken(`${Math.max(1, Math.ceil((togetherUs - firstUs) / 1e5)) / 10} s`);
  return `${pluralise(count, unit)} (${time} from ${count === 1 ? 'that' : 'the first'} ${unit})`;
}

/** A clause, or `undefined` if the clocks were never apart, or are left apart as their cause says. */
function describeEnd(convergence: Convergence): string | undefined {
  const { samples, togetherUs, rounds, limits, isOver, origin, cause } = convergence;
  if (togetherUs === null && origin === 'drift' && cause !== null) return undefined;
  if (togetherUs === null) return isOver ? 'they were still apart at the next change' : 'they do not agree yet';
  const apart = samples.findLast(({ errorsUs }) => spreadOf(errorsUs) > limits.inSyncUs);
  if (apart === undefined) return undefined;
  const together = samples.find(({ atUs }) => atUs > apart.atUs);
  const hasLostClock = apart.errorsUs.some((us, i) => us !== null && together?.errorsUs[i] === null);
  const within = `${hasLostClock ? 'those that still ran' : 'they'} were within ${formatTimeSpan(limits.inSyncUs)}`;
  return rounds === null ? `later ${within}` : `${within} after ${describeRounds(rounds, togetherUs)}`;
}

function headline(convergence: Convergence, cast: Cast): string {
  const end = describeEnd(convergence);
  return `The clocks ${describeSpread(convergence, cast)}${end === undefined ? '' : `; ${end}`}`;
}

function drawSamples(convergence: Convergence, cast: Cast): StoryStep['picture'] {
  const { cause, origin } = convergence;
  const changes = cause === null || origin === 'start' ? [] : [cause];
  const chart = chartOf(convergence, originNameOf(convergence), changes, cast);
  // Clocks that part begin too close together for their names.
  if (origin !== 'drift' || cause === null) return chart;
  return { ...chart, namesAt: 'end', lines: chart.lines.map(({ label, ...line }) => line) };
}

export const convergenceTeller: Teller<Convergence> = {
  headline,
  figures: (convergence, cast) => [
    { text: `${headline(convergence, cast)}.`, picture: drawSamples(convergence, cast) },
    ...convergence.corrections.flatMap((correction) => {
      const { subject, outcome, picture, messages, working, key } = explainCorrection(correction, cast);
      const drawn = messages?.picture ?? picture;
      const note = [key, messages?.note ?? []].flat().join(' ');
      return drawn === undefined
        ? []
        : { text: `${subject}: ${outcome}.`, picture: drawn, working: messages?.working ?? working, note };
    }),
  ],
  story(convergence, cast) {
    const picture = drawSamples(convergence, cast);
    const corrections = convergence.corrections.flatMap((one) => explainCorrection(one, cast).story.steps);
    const first = { text: `The clocks ${describeSpread(convergence, cast)}.`, picture };
    const last = { text: `${headline(convergence, cast)}.`, picture };
    return { title: 'The clocks over time', steps: corrections.length === 0 ? [last] : [first, ...corrections, last] };
  },
};
