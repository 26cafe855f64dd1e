/** The second run of a comparison. It follows from the first run and a name, which the URL keeps. */

import type { Experiment } from './experiment.ts';

interface Variant {
  readonly title: string;
  readonly instead: NonNullable<Experiment['instead']>;
  readonly needsLock?: boolean;
}

/** The settings that the second run can override. */
export const variants: ReadonlyMap<string, Variant> = new Map([
  ['majority', { title: 'Bully with majority votes', instead: { election: 'bully', mode: 'safe' } }],
  ['ring', { title: 'a ring election', instead: { election: 'ring', mode: 'classic' } }],
  ['cristian', { title: 'Cristian instead of Berkeley', instead: { clock: 'cristian' } }],
  ['berkeley', { title: 'Berkeley instead of Cristian', instead: { clock: 'berkeley' } }],
  ['ricart-agrawala', { title: 'Ricart and Agrawala’s lock', instead: { mutex: 'ricart-agrawala' }, needsLock: true }],
  ['token-ring', { title: 'a token ring lock', instead: { mutex: 'token-ring' }, needsLock: true }],
  ['no-fencing', { title: 'no fencing', instead: { fencing: false }, needsLock: true }],
]);

export const withoutChanges = 'no-changes';

type Captions = readonly [string, string];

/** Pairs of scenarios: the first shows a problem, and the second shows its solution and names the comparison. */
export const scenarioPairs: readonly {
  readonly title: string;
  readonly captions: Captions;
  readonly broken: string;
  readonly correct: string;
}[] = [
  {
    title: 'A late write',
    captions: ['without fencing tokens', 'with them'],
    broken: 'holder-paused-unfenced',
    correct: 'holder-paused',
  },
  {
    title: 'Maekawa’s lock',
    captions: ['votes are kept', 'votes are given back'],
    broken: 'maekawa-deadlock',
    correct: 'maekawa-yields',
  },
  {
    title: 'A network partition',
    captions: ['Bully', 'Bully with a majority'],
    broken: 'split-classic',
    correct: 'split-safe',
  },
];

export interface Comparison {
  readonly other: Experiment;
  readonly captions: Captions;
}

/** `name` is one of those above, `election.NAME` or `mutex.NAME`. Any other gives `undefined`. */
export function findComparison(run: Experiment, name: string): Comparison | undefined {
  const override = (instead: Variant['instead']): Experiment => ({ ...run, instead: { ...run.instead, ...instead } });
  if (name === withoutChanges) return { other: { ...run, edits: [] }, captions: ['this run', 'without your changes'] };
  const variant = variants.get(name);
  if (variant !== undefined) return { other: override(variant.instead), captions: ['this run', variant.title] };
  const pair = scenarioPairs.find(({ correct }) => correct === name);
  if (pair !== undefined) return { other: { ...run, scenario: pair.correct }, captions: pair.captions };
  const [setting, algorithm = ''] = name.split('.');
  if (setting !== 'election' && setting !== 'mutex') return undefined;
  return { other: override({ [setting]: algorithm }), captions: [run.instead?.[setting] ?? 'this run', algorithm] };
}
