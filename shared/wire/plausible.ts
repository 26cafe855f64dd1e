/**
 * What a schema cannot tell of a value that it lets pass: whether its sender may say it, whether the nodes that it names are of this
 * cluster, and whether anybody could have counted to its numbers. The ledger's highest token is exempt from the membership check, because
 * it outlives the cluster that issued it (`persistedTerm`).
 *
 * Terms, fencing tokens, hops, configurations and logical times are counted on from by each node that hears them, so a number without room
 * above it would end the counting for ever. The largest one taken rises with the wall clock by a million a second, and nothing
 * here is counted as fast: whatever was taken, its successors are taken too, by everybody, also by a process that has just started.
 */
import { z } from 'zod';
import { anyone, id, own, ownTerm, term } from '../model/schema.ts';
import { vector } from './event-schema.ts';

/** The nodes of CLUSTER, by id. */
export type Roles = ReadonlyMap<number, 'member' | 'device' | 'ledger'>;

/** One start of one node. */
export interface Sender {
  readonly id: number;
  readonly incarnation: number;
}

/** What is said by others than members: devices ask for the time and for who leads, the ledger answers writes. */
const ofDevices: readonly string[] = ['cristian.request', 'node.leader'];
const ofTheLedger: readonly string[] = ['ledger.accepted', 'ledger.refused'];

/** Whether a node of this role says messages of this kind. */
export const says = (role: 'member' | 'device' | 'ledger' | undefined, kind: string): boolean =>
  role === 'member' ? !ofTheLedger.includes(kind) : (role === 'device' ? ofDevices : role === 'ledger' ? ofTheLedger : []).includes(kind);

/** A host whose wall clock was never set shows 1970, and starts are numbered by the wall clocks of all hosts. */
const released = Date.UTC(2026, 0) * 1_000;
/** How far the wall clocks of hosts, or of one host before and after it was set, may lie apart: ten years. */
const apart = 10 * 365 * 86_400 * 1e6;

/** The number furthest from nought that is taken when the host's wall clock shows `wallUs`, in microseconds since 1970. */
export const furthest = (wallUs: number): number => Math.max(wallUs, released) + apart;

/** A number in `value` that is further from nought than any that was counted or measured. */
export function beyond(value: unknown, limit: number): number | undefined {
  if (typeof value === 'number') return Math.abs(value) > limit ? value : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  for (const part of Object.values(value)) {
    const found = beyond(part, limit);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** What `value`, which fits `schema`, names that is not there, or speaks for without being it; the latter only where it is known who speaks. */
export function stranger(schema: z.core.$ZodType, value: unknown, cluster: Roles, from?: Sender): string | undefined {
  if (schema instanceof z.ZodOptional) return stranger(schema.unwrap(), value, cluster, from);
  if (schema instanceof z.ZodUnion) return first(optionsFor(schema, value), (option) => stranger(option, value, cluster, from));
  if (typeof value === 'number') {
    if (schema === id && cluster.get(value) !== 'member') return `${value} is no member of this cluster`;
    if (schema === anyone && !cluster.has(value)) return `${value} is no node of this cluster`;
    return schema === own && from !== undefined && value !== from.incarnation ? `${value} is not the start of its sender` : undefined;
  }
  if (typeof value !== 'object' || value === null) return undefined;
  if (schema === ownTerm && from !== undefined) {
    const { node, incarnation } = value as { readonly node: number; readonly incarnation: number };
    return node === from.id && incarnation === from.incarnation ? undefined : `the sender, ${from.id}, does not lead in a term of ${node}`;
  }
  if (schema === ownTerm) return stranger(term, value, cluster);
  if (schema === vector) return first(Object.keys(value), (key) => stranger(anyone, Number(key), cluster, from));
  if (schema instanceof z.ZodArray) return first(value as readonly unknown[], (element) => stranger(schema.element, element, cluster, from));
  if (!(schema instanceof z.ZodObject)) return undefined;
  return first(naming(schema), ([field, of]) => {
    const found = stranger(of, (value as Readonly<Record<string, unknown>>)[field], cluster, from);
    return found === undefined ? undefined : `${field}: ${found}`;
  });
}

const words: readonly z.core.$ZodType[] = [id, anyone, own, vector, ownTerm];
const known = new WeakMap<z.ZodObject, readonly (readonly [string, z.core.$ZodType])[]>();

/** The fields in which an object of this schema may name somebody: of most kinds these are few. */
function naming(schema: z.ZodObject): readonly (readonly [string, z.core.$ZodType])[] {
  const before = known.get(schema);
  if (before !== undefined) return before;
  const fields = Object.entries<z.core.$ZodType>(schema.shape).filter(([, of]) => mayName(of));
  known.set(schema, fields);
  return fields;
}

function mayName(schema: z.core.$ZodType): boolean {
  if (schema instanceof z.ZodOptional) return mayName(schema.unwrap());
  if (schema instanceof z.ZodUnion) return schema.options.some(mayName);
  if (schema instanceof z.ZodArray) return mayName(schema.element);
  return schema instanceof z.ZodObject ? naming(schema).length > 0 : words.includes(schema);
}

/** Of objects that a field tells apart, the one that `value` is. */
function optionsFor(schema: z.ZodUnion, value: unknown): readonly z.core.$ZodType[] {
  if (!(schema instanceof z.ZodDiscriminatedUnion)) return schema.options;
  const { discriminator } = schema.def;
  const told = (value as Readonly<Record<string, unknown>>)[discriminator];
  return schema.options.filter((option) => {
    const literal = option instanceof z.ZodObject ? option.shape[discriminator] : undefined;
    return literal instanceof z.ZodLiteral && literal.value === told;
  });
}

function first<T>(all: Iterable<T>, ask: (one: T) => string | undefined): string | undefined {
  for (const one of all) {
    const answer = ask(one);
    if (answer !== undefined) return answer;
  }
  return undefined;
}
