/** What can be done to the cluster in the page: all that the page itself does. */
import { linkVerbs } from '../../../../shared/faults/deeds.ts';
import { nodeVerbs } from '../../../../shared/faults/node-deed-text.ts';
import type { Way } from '../../../console/protocol/live-frames.ts';

const verbs = [...linkVerbs, ...nodeVerbs, 'elect', 'enter', 'commit', 'switch', 'scramble', 'nemesis', 'calm'];
export const ways: Readonly<Record<string, Way>> = Object.fromEntries(verbs.map((verb) => [verb, 'inside'] as const));
