/**
 * Builds the commands that an operator can send from the web UI, each with its success message and the command that
 * undoes it.
 *
 * This file has no view code and sends nothing.
 */

import { describeExactly } from '../../../../shared/core/text/duration.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { holderWord, meansHolder } from '../../../../shared/monitor/commands/holder.ts';
import type { FaultView, NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { describeRepair } from '../../../../shared/runtime/sentences/step-repair.ts';
import { describeFault } from '../../text/faults.ts';

export interface OperatorCommand {
  readonly verb: string;
  readonly args: readonly (string | number)[];
  /** The same for all commands of one press of a button. */
  readonly group?: string;
  /** The text shown after the command succeeds, such as `master crashed`. */
  readonly summary: string;
  /** The text shown before the reason if the command is refused. By default, it is the command itself. */
  readonly failure?: string;
  /**
   * Makes the console refuse the command if the current term is not the one that the operator saw. With `always`, the
   * console always checks this. With `leader`, it checks only if the command targets the leader.
   */
  readonly guarded?: 'always' | 'leader';
  readonly undo?: UndoAction | undefined;
  /** Is sent when this command has been executed. */
  readonly next?: OperatorCommand | undefined;
}

/** The command that undoes another command, and the label of its button. */
interface UndoAction {
  readonly label: string;
  readonly command: OperatorCommand;
}

/** The fault durations that the user can choose, in the console's syntax. Ten minutes is the console's maximum. */
export const faultDurations = [
  ['5s', '5 s'],
  ['10s', '10 s'],
  ['30s', '30 s'],
  ['2min', '2 min'],
  ['10min', '10 min'],
] as const;

export const restartCommand = (node: string): OperatorCommand => ({
  verb: 'restart',
  args: [node],
  summary: `${node} was restarted`,
});
export const resumeCommand = (node: string): OperatorCommand => ({
  verb: 'resume',
  args: [node],
  summary: `${node} was resumed`,
});

export const killCommand = (node: string): OperatorCommand => ({
  verb: 'kill',
  args: [node],
  summary: `${node} crashed`,
  guarded: 'leader',
  undo: { label: 'Restart', command: restartCommand(node) },
});

/** The cluster chooses the member, and kills it while it is in the critical section. */
export const killHolderCommand: OperatorCommand = {
  verb: 'kill',
  args: [holderWord],
  summary: 'The holder crashed',
  failure: 'No node was killed',
};

/** `resumable` is true if the console can end the pause early. */
export const pauseCommand = (node: string, duration: string, resumable: boolean): OperatorCommand => ({
  verb: 'pause',
  args: [node, duration],
  summary: `${node} is paused for ${formatDuration(duration)}`,
  guarded: 'leader',
  undo: resumable ? { label: 'Resume', command: resumeCommand(node) } : undefined,
});

export const electCommand = (node: string): OperatorCommand => ({
  verb: 'elect',
  args: [node],
  summary: `${node} is starting an election`,
  guarded: 'always',
});
export const enterCommand = (node: string): OperatorCommand => ({
  verb: 'enter',
  args: [node],
  summary: `${node} requested the lock`,
});

export const partitionCommand = (
  sides: readonly [readonly string[], readonly string[]],
  duration: string,
  oneWay: boolean,
): OperatorCommand => ({
  verb: 'partition',
  args: [sides.map((side) => side.join()).join(oneWay ? ':' : '/'), duration],
  summary: `${sides[0].join(', ')} cut off from ${sides[1].join(', ')}`,
});

/** `value` is in milliseconds for `delay`, and in percent for `lose` and `duplicate`. */
export function linkFaultCommand(
  verb: 'delay' | 'lose' | 'duplicate',
  link: string,
  value: number,
  duration: string,
): OperatorCommand {
  const effect = { delay: `take ${value} ms`, lose: `have ${value} % loss`, duplicate: `have ${value} % duplication` }[
    verb
  ];
  return {
    verb,
    args: [link, verb === 'delay' ? `constant:${value}ms` : `${value / 100}`, duration],
    summary: `Messages over ${link} ${effect}`,
  };
}

export const stepCommand = (node: string, ms: number, state?: StateView): OperatorCommand => ({
  verb: 'step',
  args: [node, `${ms}ms`],
  summary: [
    `${node}’s clock jumped by ${ms < 0 ? '-' : ''}${describeExactly(1_000 * ms)}`,
    state && describeRepair(state, node, 1_000 * ms),
  ]
    .filter(Boolean)
    .join('. '),
  undo: {
    label: 'Undo',
    command: { verb: 'step', args: [node, `${-ms}ms`], summary: `${node}’s clock jumped back` },
  },
});

export const scrambleCommand: OperatorCommand = {
  verb: 'scramble',
  args: [],
  summary: 'The clocks were scrambled',
};

export const driftCommand = ({ name, clock }: NodeView, ppm: number): OperatorCommand => ({
  verb: 'drift',
  args: [name, `${ppm}ppm`],
  summary: `${name}’s clock now drifts by ${ppm} ppm`,
  undo:
    clock.driftPpm === null
      ? undefined
      : {
          label: 'Undo',
          command: {
            verb: 'drift',
            args: [name, `${Math.round(clock.driftPpm)}ppm`],
            summary: `${name} drifts as before`,
          },
        },
});

export const thawCommand = (node: string): OperatorCommand => ({
  verb: 'thaw',
  args: [node],
  summary: `${node}’s clock is running again`,
});

export const steadyCommand = (node: string): OperatorCommand => ({
  verb: 'steady',
  args: [node],
  summary: `${node}’s clock is steady again`,
});

export const freezeCommand = (node: string): OperatorCommand => ({
  verb: 'freeze',
  args: [node],
  summary: `${node}’s clock is frozen`,
  undo: { label: 'Thaw', command: thawCommand(node) },
});

/** `the election algorithm to Ring and the lock to Maekawa`, for `election=ring` and `mutex=maekawa`. */
function describeSettings(args: readonly string[], to: 'to' | 'back to'): string {
  const changes = args.map((arg) => {
    const [setting, name = ''] = arg.split('=');
    if (setting === 'mode') return `the mode ${to} ${name}`;
    if (setting === 'discipline') return `the clock discipline ${to} “${name}”`;
    if (setting === 'mutex') return name === 'off' ? 'the lock off' : `the lock ${to} ${titleOf(name)}`;
    return `the ${setting} algorithm ${to} ${titleOf(name)}`;
  });
  return formatAll(changes);
}

/** `choice` maps each setting to its new value, such as `{ election: 'ring', mutex: 'off' }`. */
export function switchCommand(
  choice: Readonly<Record<string, string>>,
  { setup }: Pick<StateView, 'setup'>,
): OperatorCommand {
  const args = Object.entries(choice).map(([setting, name]) => `${setting}=${name}`);
  const current: Readonly<Record<string, string | number | null>> = { ...setup };
  const before = Object.keys(choice).map((setting) => `${setting}=${current[setting] ?? 'off'}`);
  const undo: OperatorCommand['undo'] =
    setup === null
      ? undefined
      : {
          label: 'Undo',
          command: { verb: 'switch', args: before, summary: `Switched ${describeSettings(before, 'back to')}` },
        };
  return { verb: 'switch', args, summary: `Switched ${describeSettings(args, 'to')}`, guarded: 'always', undo };
}

/** A switch of one setting, and the switch that undoes it. */
const settingCommand = (arg: string, summary: string, undoArg: string, undoSummary: string): OperatorCommand => ({
  verb: 'switch',
  args: [arg],
  summary,
  guarded: 'always',
  undo: { label: 'Undo', command: { verb: 'switch', args: [undoArg], summary: undoSummary } },
});

export const periodCommand = (periodUs: number, beforeUs: number): OperatorCommand =>
  settingCommand(
    `period=${periodUs / 1e6}s`,
    `The clocks are now corrected every ${periodUs / 1e6} s`,
    `period=${beforeUs / 1e6}s`,
    `The clocks are corrected every ${beforeUs / 1e6} s again`,
  );

const onOrOff = (isOn: boolean): string => (isOn ? 'on' : 'off');
const describeSync = (isOn: boolean): string => `The synchronisation was ${isOn ? 'resumed' : 'stopped'}`;

export const syncCommand = (isOn: boolean): OperatorCommand =>
  settingCommand(`sync=${onOrOff(isOn)}`, describeSync(isOn), `sync=${onOrOff(!isOn)}`, describeSync(!isOn));

/** Several disciplines correct the rate, so Undo names the one that ran before. */
export const rateCorrectionCommand = (isOn: boolean, disciplineBefore: string): OperatorCommand =>
  settingCommand(
    `rate-correction=${onOrOff(isOn)}`,
    isOn ? 'Rate correction is on: the nodes also correct their drift' : 'Rate correction is off',
    `discipline=${disciplineBefore}`,
    `Rate correction is ${onOrOff(!isOn)} again`,
  );

/** The fault of a node that is paused or stalled stays listed, and ends when that node runs again. */
export const calmCommand: OperatorCommand = { verb: 'calm', args: [], summary: 'Undoing all faults' };
const undoAllFaults: OperatorCommand['undo'] = { label: 'Undo all', command: calmCommand };

/** Returns the command that ends a fault now, or `undefined` for a pause that the console cannot end. */
export const undoCommandOf = ({ undo, ...fault }: FaultView, canResume: boolean): OperatorCommand | undefined =>
  undo.verb === 'resume' && !canResume ? undefined : { ...undo, summary: `Fault undone (${describeFault(fault)})` };

/** Injects random faults. The same seed gives the same faults. */
export const nemesisCommand = (seed: number, duration: string): OperatorCommand => ({
  verb: 'nemesis',
  args: [seed, duration],
  summary: `Injecting random faults with seed ${seed}, for ${formatDuration(duration)}`,
  undo: undoAllFaults,
});

export const scenarioCommand = (name: string): OperatorCommand => ({
  verb: 'scenario',
  args: [name],
  summary: `Injecting the faults of ${name}`,
  undo: undoAllFaults,
});

/** Returns a warning if the command is disruptive enough to need confirmation. */
export function warningFor(
  { verb, args: [node] }: OperatorCommand,
  { nodes, setup }: Pick<StateView, 'nodes' | 'setup'>,
): string | undefined {
  const members = nodes.filter(({ role }) => role === 'member');
  const isHolder = verb === 'kill' && meansHolder(nodes, node);
  const remaining = members.filter(({ up, name }) => up && name !== node).length - Number(isHolder);
  if ((verb !== 'kill' && verb !== 'pause') || (!isHolder && members.every(({ name }) => name !== node)))
    return undefined;
  if (remaining === 0)
    return `${isHolder ? 'The holder' : node} is the last running member. Without it there is no leader and no clock synchronisation.`;
  if (setup?.mode === 'safe' && remaining * 2 <= members.length)
    return `Without ${isHolder ? 'the holder' : node} there is no majority, so safe mode cannot elect a leader.`;
  return undefined;
}

const formatDuration = (duration: string): string =>
  faultDurations.find(([value]) => value === duration)?.[1] ?? duration;
