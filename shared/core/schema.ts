/**
 * Building blocks for message schemas. Numbers are safe integers, and every length is bounded. A message's type is
 * inferred from its schema (`MessageOf`).
 */

import { z } from 'zod';
import { isObject, parseJson } from './json.ts';
import { maxBodyLength, maxTypeLength } from './program.ts';
import { type Incarnation, maxMembers, type NodeId, type Term } from './protocol.ts';
import type { ClockTime, Duration, MonoTime, Ppm, RawTime } from './time.ts';

/**
 * Without `jitless`, Zod tests whether `eval` works when the first schema is built. A browser reports that test as a
 * violation of its content security policy.
 */
z.config({ jitless: true });

/**
 * Narrows a number schema to a branded number. A brand exists only at compile time, so the result is the same schema
 * object.
 */
export const branded = <T extends number>(schema: z.ZodType<number>) => schema as z.ZodType<T>;

export const integer = z.int();
export const count = z.int().min(0);
/** A member of the cluster. */
export const id = branded<NodeId>(z.int().min(0).max(9999));
/** Any node of the cluster: a member, a device or the ledger. */
export const anyNodeId = branded<NodeId>(z.int().min(0).max(9999));
/** The sender's own incarnation. A message with any other value is rejected. */
export const senderIncarnation = branded<Incarnation>(z.int().min(0));
export const flag = z.boolean();
/** An object with exactly the given fields. */
export const record = z.strictObject;
export const rate = z.number().min(-1_000_000).max(1_000_000);
export const incarnation = branded<Incarnation>(count);
export const duration = branded<Duration>(count);
/** A duration that may be negative: how far one clock is ahead of another. */
export const offset = branded<Duration>(integer);
/** A reading of a disciplined clock: the raw clock plus all corrections. */
export const clockTime = branded<ClockTime>(integer);
/** A reading of a raw clock: the sender's, unless stated otherwise. */
export const rawTime = branded<RawTime>(integer);
export const ratePpm = branded<Ppm>(rate);
/** The maximum rate at which a clock is slewed. */
export const slewLimit = branded<Ppm>(z.number().min(0).max(1_000_000));
/** A reading of the sender's monotonic clock. */
export const mono = branded<MonoTime>(integer);
export const term: z.ZodType<Term> = z.strictObject({ number: count, node: id, incarnation });
/** A term in which the sender leads, for commands and grants that only the leader may send. */
export const senderTerm: z.ZodType<Term> = z.strictObject({ number: count, node: id, incarnation });
/**
 * A term that the ledger has persisted. Its node was a member once and may have left the cluster since, so any valid id
 * is accepted. Such a term may only be compared and displayed: no node follows its leader or sends to it.
 */
export const persistedTerm: z.ZodType<Term> = z.strictObject({
  number: count,
  node: branded<NodeId>(z.int().min(0).max(9999)),
  incarnation,
});
export const nullable = <T extends z.ZodType>(type: T) => z.union([type, z.null()]);
/** The direction around a ring: 1 is forwards, -1 is backwards. */
export const way = z.union([z.literal(1), z.literal(-1)]);
/** A list with at most one element per member. */
export const memberList = <T extends z.ZodType>(type: T): z.ZodType<readonly z.output<T>[]> =>
  z.array(type).max(maxMembers);

/**
 * The schema of one message kind. `setup` is the number of the algorithm switch under which the message was sent
 * (`shared/runtime/node/setup.ts`). Unknown fields are rejected.
 */
export const messageSchema = <K extends string, S extends z.core.$ZodLooseShape>(kind: K, shape: S) =>
  z.strictObject({ kind: z.literal(kind), setup: count.optional(), ...shape });

/** The fields of a protocol's messages, by kind. */
export type Shapes<Kind extends string = string> = Readonly<Record<Kind, Readonly<Record<string, z.ZodType>>>>;
type Inferred<F extends Readonly<Record<string, z.ZodType>>> = {
  readonly [N in keyof F as F[N] extends z.ZodOptional ? never : N]: z.infer<F[N]>;
} & {
  readonly [N in keyof F as F[N] extends z.ZodOptional ? N : never]?: z.infer<F[N]>;
};
/** Any message of these kinds. */
export type MessageOf<S extends Shapes> = { readonly [K in keyof S]: { readonly kind: K } & Inferred<S[K]> }[keyof S];

/** The wire schemas of all the given kinds. */
export const messageSchemas = <S extends Shapes>(shapes: S) =>
  Object.fromEntries(Object.entries(shapes).map(([kind, shape]) => [kind, messageSchema(kind, shape)])) as {
    readonly [K in keyof S & string]: ReturnType<typeof messageSchema<K, S[K]>>;
  };

/** Adds an `epoch` field to each message kind (`shared/algorithms/locks/epochs.ts`). */
export const withEpochField = <S extends Shapes>(
  shapes: S,
): { readonly [K in keyof S]: S[K] & { readonly epoch: typeof term } } =>
  Object.fromEntries(Object.entries(shapes).map(([kind, fields]) => [kind, { ...fields, epoch: term }])) as never;

const isJsonObject = (text: string): boolean => isObject(parseJson(text));

/** The fields of a message of a user's program (`shared/core/program.ts`). */
export const programMessage = {
  type: z.string().min(1).max(maxTypeLength),
  body: z.string().max(maxBodyLength).refine(isJsonObject, 'the body is not a JSON object'),
};
