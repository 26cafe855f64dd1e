/** Building blocks for event schemas, in addition to those shared with messages (`shared/core/schema.ts`). */

import { z } from 'zod';
import { anyNodeId, count, integer, type Shapes, term } from '../../core/schema.ts';

const vectorKey = /^\d{1,4}$/;

function isVector(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return (
    Object.keys(value).every((key) => vectorKey.test(key)) &&
    Object.values(value).every((n) => Number.isSafeInteger(n) && n >= 0)
  );
}

/** A vector clock: the number of known events of each node. */
export const vector = z.record(z.string().regex(vectorKey), count);
/** Accepts the same parsed JSON as `vector`, but makes no copy. Its error does not name the wrong entry. */
export const quickVector = z.custom<z.infer<typeof vector>>(isVector);
/** Text for a human reader, such as a reason or a name. */
export const text = z.string().max(256);
/** A message kind. It is any string, because another version may have kinds that this one lacks. */
export const kindName = z.string().max(64);
/** A term as `formatTerm` writes it. */
export const termText = z.string().regex(/^\d{1,16}\.\d{1,4}\.\d{1,16}$/);
export const token = z.strictObject({ term, count });

const header = {
  seq: count,
  node: anyNodeId,
  incarnation: count,
  trueUs: count,
  clockUs: integer,
  lamport: count,
  vector,
  hybrid: z.object({ l: integer, c: count }),
};

/** The schema of one event kind. Extra fields from a later version are dropped. */
export const eventSchema = <K extends string, S extends z.core.$ZodLooseShape>(kind: K, shape: S) =>
  z.object({ ...header, kind: z.literal(kind), ...shape });

/** The schemas of all the given kinds. */
export const eventSchemas = <S extends Shapes>(shapes: S) =>
  Object.fromEntries(Object.entries(shapes).map(([kind, shape]) => [kind, eventSchema(kind, shape)])) as {
    readonly [K in keyof S & string]: ReturnType<typeof eventSchema<K, S[K]>>;
  };
