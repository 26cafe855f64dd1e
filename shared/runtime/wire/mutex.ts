/**
 * The wire schemas of the messages of mutual exclusion and the ledger. Those of the locks are derived from each lock's
 * message fields.
 */

import { z } from 'zod';
import type { LockMessage } from '../../algorithms/locks/index.ts';
import { lockMessages } from '../../algorithms/locks/messages.ts';
import { header, sessionMessages } from '../../algorithms/retransmission/messages.ts';
import {
  count,
  incarnation,
  messageSchemas,
  nullable,
  persistedTerm,
  type Shapes,
  senderIncarnation,
} from '../../core/schema.ts';
import { token } from './event-schema.ts';

const part = z.enum(['open', 'close']);

/** The highest token that the ledger has accepted. A former member may have issued it. */
export const highestToken = z.strictObject({ term: persistedTerm, count });

type Linked<S extends Shapes> = { readonly [K in keyof S]: S[K] & { link: z.ZodOptional<typeof header> } };

/** Any lock message, in the form in which it is resent. */
const [first, ...others] = Object.entries(lockMessages).map(([kind, fields]) =>
  z.strictObject({ kind: z.literal(kind), ...fields }),
);
export const lockMessage = z.discriminatedUnion('kind', [
  first as NonNullable<typeof first>,
  ...others,
]) as z.ZodType<LockMessage>;
const linked = Object.fromEntries(
  Object.entries(lockMessages).map(([kind, fields]) => [kind, { ...fields, link: header.optional() }]),
);

export const mutexMessages = {
  ...messageSchemas(linked as Linked<typeof lockMessages>),
  ...messageSchemas(sessionMessages(lockMessage)),
  ...messageSchemas({
    'ledger.write': {
      incarnation: senderIncarnation,
      request: count,
      part,
      generation: count,
      token: nullable(token),
      value: count,
    },
    'ledger.accepted': { incarnation, request: count, part, value: count },
    'ledger.refused': { incarnation, request: count, part, generation: count, highest: nullable(highestToken) },
  }),
};
