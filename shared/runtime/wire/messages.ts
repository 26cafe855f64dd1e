/**
 * The wire schemas of all messages between nodes: one for each kind, checked against the protocols' types at compile
 * time.
 */
import { z } from 'zod';
import { clockSchemas } from '../../algorithms/clocks/messages.ts';
import { electionShapes } from '../../algorithms/elections/messages.ts';
import { heartbeatShapes } from '../../algorithms/failure-detector/messages.ts';
import { messageSchemas, term } from '../../core/schema.ts';
import type { Node } from '../node/types.ts';
import { mutexMessages } from './mutex.ts';
import { nodeMessages } from './node.ts';
import { tableOf } from './table.ts';

const electionMessages = {
  ...messageSchemas(electionShapes),
  /**
   * A heartbeat also carries the term of the leader that made the newest switch of algorithms (`shared/runtime/node/setup.ts`).
   */
  ...messageSchemas({
    ...heartbeatShapes,
    'heartbeat.beat': { ...heartbeatShapes['heartbeat.beat'], ordered: term.optional() },
  }),
};

const clockMessages = messageSchemas(clockSchemas);

export const messages = tableOf<Node['message'], 'ordered'>()({
  ...clockMessages,
  ...electionMessages,
  ...mutexMessages,
  ...nodeMessages,
});

const [first, ...others] = Object.values(messages);
export const message = z.discriminatedUnion('kind', [first as NonNullable<typeof first>, ...others]);
