/** The names of the commands for a cluster, and of their options. */
import { linkCommandNames, nodeCommandNames } from '../runtime/faults/types.ts';
import type { Choice } from '../runtime/node/setup.ts';

export const commandNames: readonly string[] = [
  ...nodeCommandNames,
  ...linkCommandNames,
  'drop',
  'elect',
  'enter',
  'commit',
  'switch',
  'scramble',
  'nemesis',
  'profile',
];

const switchOptions: Readonly<Record<keyof Choice | 'rate-correction', true>> = {
  election: true,
  mode: true,
  clock: true,
  discipline: true,
  mutex: true,
  period: true,
  sync: true,
  'rate-correction': true,
};

const optionsByCommand: readonly (readonly [commands: string, options: readonly string[]])[] = [
  ['kill wipe pause slow strobe wander sine freeze lie', ['for']],
  ['partition', ['for', 'one-way']],
  ['delay lose burst duplicate reorder corrupt', ['for', 'message', 'nth']],
  ['hold', ['message', 'nth']],
  ['drop', ['for', 'nth']],
  ['elect', ['from']],
  ['enter', ['within']],
  ['switch', Object.keys(switchOptions)],
  ['nemesis', ['seed', 'for', 'kinds']],
  ['profile', ['seed', 'for']],
];

/** The options of a command, without their dashes. */
export const optionsOf = (commandName: string): readonly string[] =>
  optionsByCommand.find(([commands]) => commands.split(' ').includes(commandName))?.[1] ?? [];
