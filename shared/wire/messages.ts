/** Every message between nodes, as it travels: one schema a kind, held against the types of the protocols. */
import { z } from 'zod';
import type { Node } from '../node/words.ts';
import { clockMessages } from './clock.ts';
import { electionMessages } from './election.ts';
import { mutexMessages } from './mutex.ts';
import { nodeMessages } from './node.ts';
import { tableOf } from './table.ts';

export const messages = tableOf<Node['message'], 'ordered'>()({ ...clockMessages, ...electionMessages, ...mutexMessages, ...nodeMessages });

const [first, ...others] = Object.values(messages);
export const message = z.discriminatedUnion('kind', [first as NonNullable<typeof first>, ...others]);
