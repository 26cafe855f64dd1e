/**
 * Validation beyond the schemas: whether the sender may send a value, whether the nodes that the value names belong to this cluster, and whether its
 * numbers are plausible. The ledger's highest fencing token is exempt from the membership check, because it outlives the cluster that issued it
 * (`persistedTerm`).
 *
 * A receiver increments terms, fencing tokens, hop counts, switch numbers and logical times. With a fixed limit, a number near the limit would block
 * the receiver for ever, because its peers would reject the incremented numbers. The limit therefore rises with the wall clock, by a million per
 * second, which is faster than any counter. If a number is accepted, every node also accepts its successors, even a node that has just started.
 */
import { z } from 'zod';
import { anyNodeId, id, senderIncarnation, senderTerm, term } from '../model/schema.ts';
import { vector } from './event-schema.ts';

/** The role of each node of the cluster (the environment variable CLUSTER), by id. */
export type Roles = ReadonlyMap<number, 'member' | 'device' | 'ledger'>;

/** One incarnation of a node. */
export interface Sender {
  readonly id: number;
  readonly incarnation: number;
}

/** The kinds that non-members send: a device asks for the time and the leader, and the ledger answers writes. */
const deviceKinds: readonly string[] = ['cristian.request', 'node.leader'];
const ledgerKinds: readonly string[] = ['ledger.accepted', 'ledger.refused'];

/** Whether a node of this role may send messages of this kind. */
export const maySend = (role: 'member' | 'device' | 'ledger' | undefined, kind: string): boolean =>
  role === 'member' ? !ledgerKinds.includes(kind) : (role === 'device' ? deviceKinds : role === 'ledger' ? ledgerKinds : []).includes(kind);

/**
 * The earliest wall-clock time that is assumed. A host whose clock was never set shows 1970, but it must accept incarnation numbers that other hosts
 * take from their wall clocks.
 */
const minWallUs = Date.UTC(2026, 0) * 1_000;
/** The maximum difference between the wall clocks of two hosts, or of one host before and after it is set: ten years. */
const maxWallSkewUs = 10 * 365 * 86_400 * 1e6;

/** The largest absolute value that is accepted at wall-clock time `wallUs`, in microseconds since 1970. */
export const maxPlausibleNumber = (wallUs: number): number => Math.max(wallUs, minWallUs) + maxWallSkewUs;

/** Returns a number in `value` whose absolute value exceeds `limit`, if there is one. */
export function findImplausibleNumber(value: unknown, limit: number): number | undefined {
  if (typeof value === 'number') return Math.abs(value) > limit ? value : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  for (const part of Object.values(value)) {
    const found = findImplausibleNumber(part, limit);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Returns an error text if `value`, which matches `schema`, names a node outside the cluster. If `from` is given, also checks that the sender's
 * incarnation and term are its own.
 */
export function findIdentityError(schema: z.core.$ZodType, value: unknown, cluster: Roles, from?: Sender): string | undefined {
  if (schema instanceof z.ZodOptional) return findIdentityError(schema.unwrap(), value, cluster, from);
  if (schema instanceof z.ZodUnion) return firstError(optionsFor(schema, value), (option) => findIdentityError(option, value, cluster, from));
  if (typeof value === 'number') {
    if (schema === id && cluster.get(value) !== 'member') return `${value} is not a member of this cluster`;
    if (schema === anyNodeId && !cluster.has(value)) return `${value} is not a node of this cluster`;
    return schema === senderIncarnation && from !== undefined && value !== from.incarnation
      ? `${value} is not the incarnation of the sender`
      : undefined;
  }
  if (typeof value !== 'object' || value === null) return undefined;
  if (schema === senderTerm && from !== undefined) {
    const { node, incarnation } = value as { readonly node: number; readonly incarnation: number };
    return node === from.id && incarnation === from.incarnation
      ? undefined
      : `the term of node ${node} is not a term of the sender, ${from.id}, in its current incarnation`;
  }
  if (schema === senderTerm) return findIdentityError(term, value, cluster);
  if (schema === vector) return firstError(Object.keys(value), (key) => findIdentityError(anyNodeId, Number(key), cluster, from));
  if (schema instanceof z.ZodArray)
    return firstError(value as readonly unknown[], (element) => findIdentityError(schema.element, element, cluster, from));
  if (!(schema instanceof z.ZodObject)) return undefined;
  return firstError(nodeFieldsOf(schema), ([field, fieldSchema]) => {
    const found = findIdentityError(fieldSchema, (value as Readonly<Record<string, unknown>>)[field], cluster, from);
    return found === undefined ? undefined : `${field}: ${found}`;
  });
}

const nodeSchemas: readonly z.core.$ZodType[] = [id, anyNodeId, senderIncarnation, vector, senderTerm];
const fieldCache = new WeakMap<z.ZodObject, readonly (readonly [string, z.core.$ZodType])[]>();

/** The fields of an object schema that can name a node. Most kinds have few, so the result is cached. */
function nodeFieldsOf(schema: z.ZodObject): readonly (readonly [string, z.core.$ZodType])[] {
  const cached = fieldCache.get(schema);
  if (cached !== undefined) return cached;
  const fields = Object.entries<z.core.$ZodType>(schema.shape).filter(([, fieldSchema]) => mayNameNode(fieldSchema));
  fieldCache.set(schema, fields);
  return fields;
}

function mayNameNode(schema: z.core.$ZodType): boolean {
  if (schema instanceof z.ZodOptional) return mayNameNode(schema.unwrap());
  if (schema instanceof z.ZodUnion) return schema.options.some(mayNameNode);
  if (schema instanceof z.ZodArray) return mayNameNode(schema.element);
  return schema instanceof z.ZodObject ? nodeFieldsOf(schema).length > 0 : nodeSchemas.includes(schema);
}

/** The options of a union that `value` can match. For a discriminated union that is one option. */
function optionsFor(schema: z.ZodUnion, value: unknown): readonly z.core.$ZodType[] {
  if (!(schema instanceof z.ZodDiscriminatedUnion)) return schema.options;
  const { discriminator } = schema.def;
  const tag = (value as Readonly<Record<string, unknown>>)[discriminator];
  return schema.options.filter((option) => {
    const literal = option instanceof z.ZodObject ? option.shape[discriminator] : undefined;
    return literal instanceof z.ZodLiteral && literal.value === tag;
  });
}

function firstError<T>(all: Iterable<T>, check: (item: T) => string | undefined): string | undefined {
  for (const item of all) {
    const error = check(item);
    if (error !== undefined) return error;
  }
  return undefined;
}
