/**
 * Builds the commands that an operator can send from the web UI, each with its confirmation text and its inverse.
 *
 * This file has no view code and sends nothing.
 */
import type { NodeView, StateView } from '../../console/protocol/live-frames.ts';

export interface Deed {
  readonly verb: string;
  readonly args: readonly (string | number)[];
  /** The text shown after the command succeeds, such as `master was killed`. */
  readonly says: string;
  /** Makes the command conditional on the term that the operator saw: `always`, or only if the command targets the `leader`. */
  readonly guarded?: 'always' | 'leader';
  readonly undo?: UndoAction | undefined;
}

/** The inverse of a command, and the label of its button. */
interface UndoAction {
  readonly label: string;
  readonly deed: Deed;
}

/** The fault durations on offer, in the console's syntax. Ten minutes is the console's maximum. */
export const spells = [
  { value: '5s', text: '5 s' },
  { value: '10s', text: '10 s' },
  { value: '30s', text: '30 s' },
  { value: '2min', text: '2 min' },
  { value: '10min', text: '10 min' },
] as const;

export const restart = (node: string): Deed => ({ verb: 'restart', args: [node], says: `${node} was restarted` });
export const resume = (node: string): Deed => ({ verb: 'resume', args: [node], says: `${node} was resumed` });

export const kill = (node: string): Deed => ({
  verb: 'kill',
  args: [node],
  says: `${node} was killed`,
  guarded: 'leader',
  undo: { label: 'Restart', deed: restart(node) },
});

/** `resumable` is true if the console can end the pause early. */
export const pause = (node: string, duration: string, resumable: boolean): Deed => ({
  verb: 'pause',
  args: [node, duration],
  says: `${node} is paused for ${formatDuration(duration)}`,
  guarded: 'leader',
  undo: resumable ? { label: 'Resume', deed: resume(node) } : undefined,
});

export const elect = (node: string): Deed => ({ verb: 'elect', args: [node], says: `${node} starts an election`, guarded: 'always' });
export const enter = (node: string): Deed => ({ verb: 'enter', args: [node], says: `${node} requests the lock` });

export const partition = (sides: readonly [readonly string[], readonly string[]], duration: string, oneWay: boolean): Deed => ({
  verb: 'partition',
  args: [sides.map((side) => side.join()).join(oneWay ? ':' : '/'), duration],
  says: `${sides[0].join(', ')} cut off from ${sides[1].join(', ')}`,
});

/** `value` is in milliseconds for `delay`, and in percent for `lose` and `duplicate`. */
export function shape(verb: 'delay' | 'lose' | 'duplicate', link: string, value: number, duration: string): Deed {
  const effect = { delay: `take ${value} ms`, lose: `have ${value} % loss`, duplicate: `have ${value} % duplication` }[verb];
  return { verb, args: [link, verb === 'delay' ? `constant:${value}ms` : `${value / 100}`, duration], says: `Messages over ${link} ${effect}` };
}

export const step = (node: string, ms: number): Deed => ({
  verb: 'step',
  args: [node, `${ms}ms`],
  says: `The raw clock of ${node} jumped by ${ms} ms`,
  undo: { label: 'Undo', deed: { verb: 'step', args: [node, `${-ms}ms`], says: `The raw clock of ${node} jumped back` } },
});

export const scramble: Deed = {
  verb: 'scramble',
  args: [],
  says: 'The clocks now disagree. This is a clock fault, so clock.bound shows expected-violation.',
};

export const drift = ({ name, clock }: NodeView, ppm: number): Deed => ({
  verb: 'drift',
  args: [name, `${ppm}ppm`],
  says: `The raw clock of ${name} now drifts by ${ppm} ppm`,
  undo:
    clock.driftPpm === null
      ? undefined
      : { label: 'Undo', deed: { verb: 'drift', args: [name, `${Math.round(clock.driftPpm)}ppm`], says: `${name} drifts as before` } },
});

export const freeze = (node: string): Deed => ({
  verb: 'freeze',
  args: [node],
  says: `The raw clock of ${node} is frozen`,
  undo: { label: 'Unfreeze', deed: { verb: 'thaw', args: [node], says: `The raw clock of ${node} runs again` } },
});

/** `choice` maps each setting to its new value, such as `{ election: 'ring', mutex: 'off' }`. */
export function change(choice: Readonly<Record<string, string>>, { setup }: Pick<StateView, 'setup'>): Deed {
  const args = Object.entries(choice).map(([setting, name]) => `${setting}=${name}`);
  const current: Readonly<Record<string, string | number | null>> = { ...setup };
  const before = Object.keys(choice).map((setting) => `${setting}=${current[setting] ?? 'off'}`);
  const undo: Deed['undo'] =
    setup === null ? undefined : { label: 'Undo', deed: { verb: 'switch', args: before, says: `Switched back to ${before.join(', ')}` } };
  return { verb: 'switch', args, says: `Switched to ${args.join(', ')}`, guarded: 'always', undo };
}

const undoAllFaults: Deed['undo'] = { label: 'Undo all', deed: { verb: 'calm', args: [], says: 'All faults were undone' } };

/** Injects random faults. The same seed gives the same faults. */
export const nemesis = (seed: number, duration: string): Deed => ({
  verb: 'nemesis',
  args: [seed, duration],
  says: `Injecting random faults with seed ${seed}, for ${formatDuration(duration)}`,
  undo: undoAllFaults,
});

export const scenario = (name: string): Deed => ({ verb: 'scenario', args: [name], says: `Injecting the faults of ${name}`, undo: undoAllFaults });

/** Returns a warning if the command is disruptive enough to need confirmation. */
export function warning({ verb, args: [node] }: Deed, { nodes, setup }: Pick<StateView, 'nodes' | 'setup'>): string | undefined {
  if (verb === 'switch') return 'This changes the algorithms of every node, for all viewers.';
  const members = nodes.filter(({ role }) => role === 'member');
  const remaining = members.filter(({ up, name }) => up && name !== node).length;
  if ((verb !== 'kill' && verb !== 'pause') || members.every(({ name }) => name !== node)) return undefined;
  if (remaining === 0) return `${node} is the last running member. Without it there is no leader and no clock synchronisation.`;
  if (setup?.mode === 'safe' && remaining * 2 <= members.length) return `Without ${node} there is no majority, so safe mode cannot elect a leader.`;
  return undefined;
}

const formatDuration = (duration: string): string => spells.find(({ value }) => value === duration)?.text ?? duration;
