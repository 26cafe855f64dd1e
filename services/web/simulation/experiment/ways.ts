/** The commands that the simulated cluster supports. */
import { linkVerbs } from '../../../../shared/faults/deeds.ts';
import { nodeVerbs } from '../../../../shared/faults/node-deed-text.ts';
import type { Way } from '../../../console/protocol/live-frames.ts';

const commandNames = [...linkVerbs, ...nodeVerbs, 'elect', 'enter', 'commit', 'switch', 'scramble', 'nemesis', 'calm'];
export const ways: Readonly<Record<string, Way>> = Object.fromEntries(commandNames.map((name) => [name, 'inside'] as const));
