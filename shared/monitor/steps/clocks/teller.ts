/** Tells how the clocks came together: the chart, and the corrections that moved them most. */

import { formatAll } from '../../../core/text/plural.ts';
import { maxInSyncUs, spreadOf } from '../../../runtime/clock-agreement.ts';
import { type Convergence, isScramble } from '../../journal/episodes.ts';
import { formatTimeSpan } from '../format.ts';
import type { Cast, StoryStep, Teller } from '../story.ts';
import { chartOf } from './charts.ts';
import { roundOffset } from './draw-chart.ts';
import { explainCorrection } from './explain.ts';

const limit = formatTimeSpan(maxInSyncUs);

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
export const originNameOf = (convergence: Convergence): string =>
  isScramble(convergence) ? 'scramble' : originNames[convergence.origin];

function describeOccasion(convergence: Convergence, { nameOf }: Cast): string {
  const { origin, nodes, cause } = convergence;
  const names = formatAll(nodes.map(nameOf));
  if (origin === 'console') return 'when the console started';
  if (origin === 'jump') return isScramble(convergence) ? 'after a scramble' : `after ${names}’s clock jumped`;
  if (origin !== 'repair') return `when ${names} ${origin === 'join' ? 'started' : 'came back'}`;
  return cause?.kind === 'healed' ? 'when the network was healed' : 'when a frozen clock ran again';
}

/** How far apart the clocks were, as a predicate. The amount is the difference of the chart's rounded labels. */
export function describeSpread(convergence: Convergence, cast: Cast): string {
  const { origin, samples, starts } = convergence;
  if (origin === 'drift') {
    const peakUs = Math.max(...samples.map(({ errorsUs }) => spreadOf(errorsUs)));
    return `moved up to ${formatTimeSpan(roundOffset(peakUs))} apart`;
  }
  const errorsUs = origin === 'start' ? starts.map(({ errorUs }) => errorUs) : (samples[0]?.errorsUs ?? []);
  const spreadUs = spreadOf(errorsUs.map((us) => us && roundOffset(us)));
  const apart = spreadUs > maxInSyncUs ? `${formatTimeSpan(spreadUs)} apart` : `at most ${limit} apart`;
  return origin === 'start' ? `started ${apart}` : `were ${apart} ${describeOccasion(convergence, cast)}`;
}

/** Samples come every tenth of a second. */
export const formatTimeToAgree = ({ fromUs }: Convergence, togetherUs: number): string =>
  formatTimeSpan(Math.max(1, Math.round((togetherUs - fromUs) / 1e5)) * 1e5);

/** A clause, or `undefined` if the clocks were never apart. */
function describeEnd(convergence: Convergence): string | undefined {
  const { samples, togetherUs, isOver } = convergence;
  if (togetherUs === null) return isOver ? 'they were still apart at the next change' : 'they do not agree yet';
  const apart = samples.findLast(({ errorsUs }) => spreadOf(errorsUs) > maxInSyncUs);
  if (apart === undefined) return undefined;
  const together = samples.find(({ atUs }) => atUs > apart.atUs);
  const hasLostClock = apart.errorsUs.some((us, i) => us !== null && together?.errorsUs[i] === null);
  const subject = hasLostClock ? 'those that still ran' : 'they';
  return `${subject} were within ${limit} after ${formatTimeToAgree(convergence, togetherUs)}`;
}

function headline(convergence: Convergence, cast: Cast): string {
  const end = describeEnd(convergence);
  return `The clocks ${describeSpread(convergence, cast)}${end === undefined ? '' : `; ${end}`}`;
}

function drawSamples(convergence: Convergence, cast: Cast): StoryStep['picture'] {
  const { cause, origin } = convergence;
  return chartOf(convergence, originNameOf(convergence), cause === null || origin === 'start' ? [] : [cause], cast);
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
