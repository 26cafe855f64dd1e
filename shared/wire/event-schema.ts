/** What the schemas of events are made of, beside the words that events share with messages. */
import { z } from 'zod';
import { anyone, count, term, whole } from '../model/schema.ts';

/** By node, how many of its events are known. */
export const vector = z.record(z.string().regex(/^\d{1,4}$/), count);
/** What people read: a reason, a name. */
export const text = z.string().max(256);
/** The name of a kind of message, which another version may have and this one not. */
export const kindName = z.string().max(64);
/** A term as `formatTerm` writes it. */
export const termText = z.string().regex(/^\d{1,16}\.\d{1,4}\.\d{1,16}$/);
export const token = z.strictObject({ term, count });

const header = {
  seq: count,
  node: anyone,
  incarnation: count,
  trueUs: count,
  clockUs: whole,
  lamport: count,
  vector,
  hybrid: z.object({ l: whole, c: count }),
};

/** An event of this kind. What a later version tells beside it is left out. */
export const eventSchema = <K extends string, S extends z.core.$ZodLooseShape>(kind: K, shape: S) =>
  z.object({ ...header, kind: z.literal(kind), ...shape });
