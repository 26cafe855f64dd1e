/** The commands that the simulated cluster supports. */
import { linkCommandNames } from '../../../../shared/faults/deeds.ts';
import { nodeCommandNames } from '../../../../shared/faults/node-deed-text.ts';
import type { CommandExecutor } from '../../../console/protocol/live-frames.ts';

const commandNames = [...linkCommandNames, ...nodeCommandNames, 'elect', 'enter', 'commit', 'switch', 'scramble', 'nemesis', 'calm'];
export const simulatedCommands: Readonly<Record<string, CommandExecutor>> = Object.fromEntries(commandNames.map((name) => [name, 'inside'] as const));
