/**
 * Validation beyond the schemas: whether the sender may send a value, whether the nodes that the value names belong to
 * this cluster, and whether its numbers are plausible. The ledger's highest fencing token is exempt from the membership
 * check, because it outlives the cluster that issued it (`persistedTerm`).
 *
 * A receiver increments terms, fencing tokens, hop counts, switch numbers and logical times. With a fixed limit, a
 * number near the limit would block the receiver for ever, because its peers would reject the incremented numbers. The
 * limit therefore rises with the wall clock, by a million per second, which is faster than any counter. If a number is
 * accepted, every node also accepts its successors, even a node that has just started.
 */

import { z } from 'zod';
import { isObject } from '../../core/json.ts';
import { anyNodeId, id, senderIncarnation, senderTerm, term } from '../../core/schema.ts';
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
export function maySend(role: 'member' | 'device' | 'ledger' | undefined, kind: string): boolean {
  if (role === 'member') return !ledgerKinds.includes(kind);
  if (role === 'device') return deviceKinds.includes(kind);
  if (role === 'ledger') return ledgerKinds.includes(kind);
  return false;
}

/**
 * The earliest wall-clock time that is assumed. A host whose clock was never set shows 1970, but it must accept
 * incarnation numbers that other hosts take from their wall clocks.
 */
const minWallUs = Date.UTC(2026, 0) * 1_000;
/**
 * The maximum difference between the wall clocks of two hosts, or of one host before and after it is set: ten years.
 */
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
 * Returns an error text if `value`, which matches `schema`, names a node outside the cluster. If `from` is given, also
 * checks that the sender's incarnation and term are its own.
 */
export const findIdentityError = (
  schema: z.core.$ZodType,
  value: unknown,
  cluster: Roles,
  from?: Sender,
): string | undefined => identityCheckOf(schema)?.(value, cluster, from);

type IdentityCheck = (value: unknown, cluster: Roles, from: Sender | undefined) => string | undefined;

const checkMember: IdentityCheck = (value, cluster) =>
  typeof value === 'number' && cluster.get(value) !== 'member' ? `${value} is not a member of this cluster` : undefined;

const checkNode: IdentityCheck = (value, cluster) =>
  typeof value === 'number' && !cluster.has(value) ? `${value} is not a node of this cluster` : undefined;

const checkSenderIncarnation: IdentityCheck = (value, _, from) =>
  typeof value === 'number' && from !== undefined && value !== from.incarnation
    ? `${value} is not the incarnation of the sender`
    : undefined;

const checkSenderTerm: IdentityCheck = (value, cluster, from) => {
  if (from === undefined || !isObject(value)) return findIdentityError(term, value, cluster);
  return value.node === from.id && value.incarnation === from.incarnation
    ? undefined
    : `the term of node ${value.node} is not a term of the sender, ${from.id}, in its current incarnation`;
};

/**
 * Listing the keys turns each id into a string, which is slow. So they are listed only if the cluster's nodes do not
 * account for all entries.
 */
const checkVector: IdentityCheck = (value, cluster, from) => {
  if (!isObject(value)) return undefined;
  let unknown = Object.values(value).length;
  for (const node of cluster.keys()) if (value[node] !== undefined) unknown -= 1;
  return unknown === 0 ? undefined : firstError(Object.keys(value), (key) => checkNode(Number(key), cluster, from));
};

/**
 * The check of each schema, or `null` if the schema cannot name a node. Inspecting a schema is slow, so it is done
 * once.
 */
const identityChecks = new WeakMap<z.core.$ZodType, IdentityCheck | null>([
  [id, checkMember],
  [anyNodeId, checkNode],
  [senderIncarnation, checkSenderIncarnation],
  [senderTerm, checkSenderTerm],
  [vector, checkVector],
]);

function identityCheckOf(schema: z.core.$ZodType): IdentityCheck | null {
  const cached = identityChecks.get(schema);
  if (cached !== undefined) return cached;
  const check = buildIdentityCheck(schema);
  identityChecks.set(schema, check);
  return check;
}

function buildIdentityCheck(schema: z.core.$ZodType): IdentityCheck | null {
  if (schema instanceof z.ZodOptional) return identityCheckOf(schema.unwrap());
  if (schema instanceof z.ZodDiscriminatedUnion) return buildOptionCheck(schema);
  if (schema instanceof z.ZodUnion) {
    const checks = schema.options.flatMap((option) => identityCheckOf(option) ?? []);
    return checks.length <= 1
      ? (checks[0] ?? null)
      : (value, cluster, from) => firstError(checks, (check) => check(value, cluster, from));
  }
  if (schema instanceof z.ZodArray) {
    const check = identityCheckOf(schema.element);
    return (
      check &&
      ((value, cluster, from) =>
        Array.isArray(value) ? firstError(value, (element) => check(element, cluster, from)) : undefined)
    );
  }
  return schema instanceof z.ZodObject ? buildFieldsCheck(schema) : null;
}

/** The check of a discriminated union runs the check of the one option that the value matches. */
function buildOptionCheck({ def: { discriminator }, options }: z.ZodDiscriminatedUnion): IdentityCheck {
  const checks = new Map<unknown, IdentityCheck | null>();
  for (const option of options) {
    const literal = option instanceof z.ZodObject ? option.shape[discriminator] : undefined;
    if (literal instanceof z.ZodLiteral) checks.set(literal.value, identityCheckOf(option));
  }
  return (value, cluster, from) =>
    isObject(value) ? checks.get(value[discriminator])?.(value, cluster, from) : undefined;
}

function buildFieldsCheck({ shape }: z.ZodObject): IdentityCheck | null {
  const fields = Object.entries<z.core.$ZodType>(shape).flatMap(([name, schema]) => {
    const check = identityCheckOf(schema);
    return check === null ? [] : [{ name, check }];
  });
  if (fields.length === 0) return null;
  return (value, cluster, from) => {
    if (!isObject(value)) return undefined;
    for (const { name, check } of fields) {
      const error = check(value[name], cluster, from);
      if (error !== undefined) return `${name}: ${error}`;
    }
    return undefined;
  };
}

function firstError<T>(all: readonly T[], check: (item: T) => string | undefined): string | undefined {
  for (const item of all) {
    const error = check(item);
    if (error !== undefined) return error;
  }
  return undefined;
}
