/** The messages of mutual exclusion and of the ledger, as they travel: those of the locks follow from what is said of each. */
import { z } from 'zod';
import { header, sessionMessages } from '../links/messages.ts';
import type { LockMessage } from '../locks/index.ts';
import { lockMessages } from '../locks/messages.ts';
import { count, incarnation, nullable, own, persistedTerm, type Shapes, spoken, term } from '../model/schema.ts';

const part = z.enum(['open', 'close']);
const token = z.strictObject({ term, count });
/** The highest token that the ledger has accepted. A former member may have issued it. */
export const highestToken = z.strictObject({ term: persistedTerm, count });

type Spoken<S extends Shapes> = {
  readonly [K in keyof S & string]: z.ZodObject<{ kind: z.ZodLiteral<K>; setup: z.ZodOptional<typeof count> } & S[K], z.core.$strict>;
};
type Linked<S extends Shapes> = { readonly [K in keyof S]: S[K] & { link: z.ZodOptional<typeof header> } };

/** The schema of each of these kinds. */
const all = <S extends Shapes>(shapes: S): Spoken<S> =>
  Object.fromEntries(Object.entries(shapes).map(([kind, fields]) => [kind, spoken(kind, fields)])) as unknown as Spoken<S>;

/** Any message of a lock, as it is sent again. */
const [first, ...others] = Object.entries(lockMessages).map(([kind, fields]) => z.strictObject({ kind: z.literal(kind), ...fields }));
export const lockMessage = z.discriminatedUnion('kind', [first as NonNullable<typeof first>, ...others]);
const linked = Object.fromEntries(Object.entries(lockMessages).map(([kind, fields]) => [kind, { ...fields, link: header.optional() }]));

export const mutexMessages = {
  ...all(linked as unknown as Linked<typeof lockMessages>),
  ...all(sessionMessages(lockMessage as unknown as z.ZodType<LockMessage>)),
  'ledger.write': spoken('ledger.write', { incarnation: own, request: count, part, generation: count, token: nullable(token), value: count }),
  'ledger.accepted': spoken('ledger.accepted', { incarnation, request: count, part, value: count }),
  'ledger.refused': spoken('ledger.refused', { incarnation, request: count, part, generation: count, highest: nullable(highestToken) }),
};
