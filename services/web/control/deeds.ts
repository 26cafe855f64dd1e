/**
 * What an operator may do from the page, and what undoes it: commands as the control room takes them, with what is said of each.
 *
 * No view code, and nothing is sent from here.
 */
import type { NodeView, StateView } from '../../console/protocol/live-frames.ts';

export interface Deed {
  readonly verb: string;
  readonly args: readonly (string | number)[];
  /** What has happened once it is done: `master killed`. */
  readonly says: string;
  /** Not carried out under another leader than the one that the operator saw: always, or only where it is done to that one itself. */
  readonly guarded?: 'always' | 'leader';
  /** The inverse, and how its button is labelled. */
  readonly undo?: { readonly label: string; readonly deed: Deed } | undefined;
}

/** How long a fault lasts, in words that the control room reads; ten minutes is the longest. */
export const spells = [
  { value: '5s', text: '5 s' },
  { value: '10s', text: '10 s' },
  { value: '30s', text: '30 s' },
  { value: '2min', text: '2 min' },
  { value: '10min', text: '10 min' },
] as const;

export const restart = (node: string): Deed => ({ verb: 'restart', args: [node], says: `${node} is started` });
export const resume = (node: string): Deed => ({ verb: 'resume', args: [node], says: `${node} goes on` });

export const kill = (node: string): Deed => ({
  verb: 'kill',
  args: [node],
  says: `${node} is killed`,
  guarded: 'leader',
  undo: { label: 'Restart', deed: restart(node) },
});

/** `resumable`: whether anybody can end the pause early. */
export const pause = (node: string, lasts: string, resumable: boolean): Deed => ({
  verb: 'pause',
  args: [node, lasts],
  says: `${node} stands still for ${textOf(lasts)}`,
  guarded: 'leader',
  undo: resumable ? { label: 'Resume', deed: resume(node) } : undefined,
});

export const elect = (node: string): Deed => ({ verb: 'elect', args: [node], says: `${node} calls for an election`, guarded: 'always' });
export const enter = (node: string): Deed => ({ verb: 'enter', args: [node], says: `${node} wants to enter` });

export const partition = (sides: readonly [readonly string[], readonly string[]], lasts: string, oneWay: boolean): Deed => ({
  verb: 'partition',
  args: [sides.map((side) => side.join()).join(oneWay ? ':' : '/'), lasts],
  says: `${sides[0].join(', ')} cut off from ${sides[1].join(', ')}`,
});

/** `value`: of `delay` in milliseconds, of `lose` and `duplicate` in percent. */
export function shape(verb: 'delay' | 'lose' | 'duplicate', link: string, value: number, lasts: string): Deed {
  const says = { delay: `take ${value} ms`, lose: `are lost by ${value} %`, duplicate: `arrive twice by ${value} %` }[verb];
  return { verb, args: [link, verb === 'delay' ? `constant:${value}ms` : `${value / 100}`, lasts], says: `Messages over ${link} ${says}` };
}

export const step = (node: string, ms: number): Deed => ({
  verb: 'step',
  args: [node, `${ms}ms`],
  says: `The raw clock of ${node} jumped by ${ms} ms`,
  undo: { label: 'Jump back', deed: { verb: 'step', args: [node, `${-ms}ms`], says: `The raw clock of ${node} jumped back` } },
});

export const scramble: Deed = {
  verb: 'scramble',
  args: [],
  says: 'The clocks are set apart. This is a clock fault, so clock.bound shows expected-violation.',
};

export const drift = ({ name, clock }: NodeView, ppm: number): Deed => ({
  verb: 'drift',
  args: [name, `${ppm}ppm`],
  says: `The raw clock of ${name} gains ${ppm} millionths`,
  undo:
    clock.driftPpm === null
      ? undefined
      : { label: 'As before', deed: { verb: 'drift', args: [name, `${Math.round(clock.driftPpm)}ppm`], says: `${name} drifts as before` } },
});

export const freeze = (node: string): Deed => ({
  verb: 'freeze',
  args: [node],
  says: `The raw clock of ${node} stands still`,
  undo: { label: 'Thaw', deed: { verb: 'thaw', args: [node], says: `The raw clock of ${node} runs again` } },
});

/** `choice`: `election=ring`, `mutex=off`. */
export function change(choice: Readonly<Record<string, string>>, { setup }: Pick<StateView, 'setup'>): Deed {
  const args = Object.entries(choice).map(([part, name]) => `${part}=${name}`);
  const current: Readonly<Record<string, string | number | null>> = { ...setup };
  const before = Object.keys(choice).map((part) => `${part}=${current[part] ?? 'off'}`);
  const undo = setup === null ? undefined : { label: 'As before', deed: { verb: 'switch', args: before, says: `Runs ${before.join(', ')} again` } };
  return { verb: 'switch', args, says: `Runs ${args.join(', ')} now`, guarded: 'always', undo };
}

const calm: Deed['undo'] = { label: 'Calm', deed: { verb: 'calm', args: [], says: 'Everything is undone' } };

/** Misfortunes by chance: the same seed brings the same. */
export const nemesis = (seed: number, lasts: string): Deed => ({
  verb: 'nemesis',
  args: [seed, lasts],
  says: `Misfortunes with seed ${seed}, for ${textOf(lasts)}`,
  undo: calm,
});

export const scenario = (name: string): Deed => ({ verb: 'scenario', args: [name], says: `What befalls ${name} begins`, undo: calm });

/** What more than a lesson is lost by it; nothing where it can be done without a question. */
export function warning({ verb, args: [node] }: Deed, { nodes, setup }: Pick<StateView, 'nodes' | 'setup'>): string | undefined {
  if (verb === 'switch') return 'This changes what every node runs, for everybody who watches.';
  const members = nodes.filter(({ role }) => role === 'member');
  const left = members.filter(({ up, name }) => up && name !== node).length;
  if ((verb !== 'kill' && verb !== 'pause') || members.every(({ name }) => name !== node)) return undefined;
  if (left === 0) return `${node} is the last member that is up: nobody will lead, and no clock is kept.`;
  if (setup?.mode === 'safe' && left * 2 <= members.length) return `Without ${node} there is no majority, and in safe mode nobody leads without one.`;
  return undefined;
}

const textOf = (lasts: string): string => spells.find(({ value }) => value === lasts)?.text ?? lasts;
