/** Tells how the clocks came together: the chart, and the corrections that moved them most. */

import { capitalise } from '../../../core/text/capitalise.ts';
import { spreadOf } from '../../../runtime/clock-agreement.ts';
import { type Convergence, isScramble } from '../../facts/episodes.ts';
import { describeEnding, type Ending, type Spread } from '../../sentences/convergence.ts';
import { describeFact, type Fact } from '../../sentences/facts.ts';
import { roundOffset } from '../../sentences/format.ts';
import { type Explainer, type NodeLabels, type StoryStep, wordDraft } from '../story.ts';
import { chartOf } from './charts.ts';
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

const roundedSpreadOf = (errorsUs: readonly (number | null)[]): number =>
  spreadOf(errorsUs.map((us) => us && roundOffset(us)));

function findSpread(convergence: Convergence): Spread {
  const { origin, nodes, samples, starts, cause, limits } = convergence;
  const peakUs = Math.max(...samples.map(({ errorsUs }) => roundedSpreadOf(errorsUs)));
  if (origin === 'drift') {
    if (cause === null) return { kind: 'drift', us: peakUs };
    return { kind: cause.kind === 'switched' ? 'stop' : 'partition', us: peakUs };
  }
  const us = roundedSpreadOf(origin === 'start' ? starts.map(({ errorUs }) => errorUs) : (samples[0]?.errorsUs ?? []));
  if (origin === 'start')
    return { kind: origin, us, peakUs: us <= limits.inSyncUs && peakUs > limits.inSyncUs ? peakUs : null };
  if (isScramble(convergence)) return { kind: 'scramble', us, nodes };
  if (origin === 'jump' && nodes.length > 1) return { kind: 'jumps', us, nodes };
  // Several nodes come back one after another, so the first sample lacks some of them. Report the largest spread.
  if (origin === 'restart' && nodes.length > 1) return { kind: 'restarts', us: peakUs, nodes };
  if (origin !== 'repair') return { kind: origin, us, nodes };
  if (cause?.kind === 'switched') return { kind: 'resumption', us, nodes };
  if (cause?.kind !== 'healed') return { kind: 'thaw', us, nodes };
  return {
    kind: cause.ended?.some((event) => event.kind === 'link.shaped' && event.verb === 'partition')
      ? 'heal'
      : 'fault-end',
    us,
    nodes,
  };
}

/** `null` if the clocks were never apart, or are left apart as their cause says. */
function findEnding({ samples, togetherUs, rounds, limits, isOver, origin, cause }: Convergence): Ending | null {
  if (togetherUs === null && origin === 'drift' && cause !== null) return null;
  if (togetherUs === null) return { kind: isOver ? 'interrupted' : 'open' };
  const apart = samples.findLast(({ errorsUs }) => spreadOf(errorsUs) > limits.inSyncUs);
  if (apart === undefined) return null;
  const together = samples.find(({ atUs }) => atUs > apart.atUs);
  return {
    kind: 'together',
    withinUs: limits.inSyncUs,
    hasLostClock: apart.errorsUs.some((us, i) => us !== null && together?.errorsUs[i] === null),
    // Samples come every tenth of a second, so the time is rounded up to that.
    rounds: rounds && { ...rounds, us: 1e5 * Math.max(1, Math.ceil((togetherUs - rounds.firstUs) / 1e5)) },
  };
}

/** Leaves out what happens after `atUs`. A simulated run is computed in advance. */
export function convergenceUpTo(convergence: Convergence, atUs: number): Convergence {
  const { samples, corrections, togetherUs } = convergence;
  if (samples.every((sample) => sample.atUs <= atUs) && corrections.every(({ untilUs }) => untilUs <= atUs))
    return convergence;
  return {
    ...convergence,
    isOver: false,
    togetherUs: togetherUs !== null && togetherUs <= atUs ? togetherUs : null,
    samples: samples.filter((sample, i) => i === 0 || sample.atUs <= atUs),
    corrections: corrections.filter(({ untilUs }) => untilUs <= atUs),
  };
}

const summaryOf = (convergence: Convergence, ending = findEnding(convergence)): Fact => ({
  kind: 'convergence',
  spread: findSpread(convergence),
  ending,
});

/** The headline in two parts: a title, and a sentence that says how it ended. */
export function describeConvergence(
  convergence: Convergence,
  { nameOf }: NodeLabels,
): { readonly opening: string; readonly ending: string | null } {
  const ending = findEnding(convergence);
  return {
    opening: describeFact(summaryOf(convergence, null), nameOf),
    ending: ending && `${capitalise(describeEnding(ending))}.`,
  };
}

export function drawSamples(convergence: Convergence, nodeLabels: NodeLabels): StoryStep['picture'] {
  const { cause, origin } = convergence;
  const changes = cause === null || origin === 'start' ? [] : [cause];
  const chart = chartOf(convergence, originNameOf(convergence), changes, nodeLabels);
  // Clocks that part begin too close together for their names.
  if (origin !== 'drift' || cause === null) return chart;
  return { ...chart, namesAt: 'end', lines: chart.lines.map(({ label, ...line }) => line) };
}

export const convergenceExplainer: Explainer<Convergence> = {
  headline: (convergence, { nameOf }) => describeFact(summaryOf(convergence), nameOf),
  figures: (convergence, nodeLabels) => [
    wordDraft({ text: [summaryOf(convergence)], picture: drawSamples(convergence, nodeLabels) }, nodeLabels.nameOf),
    ...convergence.corrections.flatMap((correction) => {
      const { subject, outcome, picture, messages, working, key } = explainCorrection(correction, nodeLabels);
      const drawn = messages?.picture ?? picture;
      const note = [key, messages?.note ?? []].flat().join(' ');
      return drawn === undefined
        ? []
        : { text: `${subject}: ${outcome}.`, picture: drawn, working: messages?.working ?? working, note };
    }),
  ],
  story(convergence, nodeLabels) {
    const picture = drawSamples(convergence, nodeLabels);
    const corrections = convergence.corrections.flatMap((one) => explainCorrection(one, nodeLabels).story.steps);
    const first = wordDraft({ text: [summaryOf(convergence, null)], picture }, nodeLabels.nameOf);
    const last = wordDraft({ text: [summaryOf(convergence)], picture }, nodeLabels.nameOf);
    return { title: 'The clocks over time', steps: corrections.length === 0 ? [last] : [first, ...corrections, last] };
  },
};
