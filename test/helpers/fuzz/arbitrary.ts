/**
 * Generates values that a schema accepts, with a bias towards its limits. The generator is derived from the schema, so
 * it covers each new message or event automatically.
 */
import * as fc from 'fast-check';
import { z } from 'zod';
import { anyNodeId, id, programMessage, senderIncarnation, senderTerm } from '../../../shared/core/schema.ts';
import { termText, vector } from '../../../shared/runtime/wire/event-schema.ts';
import type { Roles, Sender } from '../../../shared/runtime/wire/plausible.ts';

/** The cluster and the sender. Without them, ids and incarnations are any values that fit the schema. */
export interface SenderContext {
  readonly cluster: Roles;
  readonly from: Sender;
}

export function arbitrary(schema: z.core.$ZodType, context?: SenderContext): fc.Arbitrary<unknown> {
  const of = (part: z.core.$ZodType): fc.Arbitrary<unknown> => arbitrary(part, context);
  if (context !== undefined) {
    const { cluster, from } = context;
    if (schema === id)
      return fc.constantFrom(...[...cluster].flatMap(([node, role]) => (role === 'member' ? [node] : [])));
    if (schema === anyNodeId) return fc.constantFrom(...cluster.keys());
    if (schema === senderIncarnation) return fc.constant(from.incarnation);
    if (schema === senderTerm)
      return fc.nat().map((number) => ({ number, node: from.id, incarnation: from.incarnation }));
  }
  if (schema === termText)
    return fc.tuple(fc.nat(), fc.integer({ min: 1, max: 9_999 }), fc.maxSafeNat()).map((parts) => parts.join('.'));
  if (schema === vector)
    return fc
      .dictionary(of(anyNodeId).map(String), fc.maxSafeNat(), { maxKeys: 20 })
      .map((entries) => ({ ...entries }));
  // A known sender must be plausible, so its numbers stay within a realistic range.
  if (schema instanceof z.ZodNumber) return number(schema, context === undefined ? Number.MAX_SAFE_INTEGER : 2 ** 40);
  if (schema === programMessage.body)
    return fc
      .dictionary(fc.string(), fc.jsonValue({ maxDepth: 1 }), { maxKeys: 3 })
      .map((body) => JSON.stringify(body));
  if (schema instanceof z.ZodString)
    return fc.string({ minLength: schema.minLength ?? 0, maxLength: schema.maxLength ?? 64 });
  if (schema instanceof z.ZodBoolean) return fc.boolean();
  if (schema instanceof z.ZodNull) return fc.constant(null);
  if (schema instanceof z.ZodLiteral) return fc.constantFrom(...schema.values);
  if (schema instanceof z.ZodEnum) return fc.constantFrom(...schema.options);
  if (schema instanceof z.ZodUnion) return fc.oneof(...schema.options.map(of));
  if (schema instanceof z.ZodArray) return fc.array(of(schema.element), { maxLength: 64 });
  if (schema instanceof z.ZodObject) {
    const fields = Object.entries<z.core.$ZodType>(schema.shape);
    const isOptional = (part: z.core.$ZodType): part is z.ZodOptional | z.ZodExactOptional =>
      part instanceof z.ZodOptional || part instanceof z.ZodExactOptional;
    const requiredKeys = fields.flatMap(([name, part]) => (isOptional(part) ? [] : [name]));
    const values = fields.map(([name, part]) => [name, of(isOptional(part) ? part.unwrap() : part)] as const);
    const any = fc.record(Object.fromEntries(values), { requiredKeys, noNullPrototype: true });
    return schema.def.checks === undefined ? any : any.filter((value) => schema.safeParse(value).success);
  }
  throw new Error(`no values are known for a schema of type ${schema._zod.def.type}`);
}

/** Adding zero turns negative zero, which JSON lacks, into zero. */
function number(schema: z.ZodNumber, limit: number): fc.Arbitrary<number> {
  const [min, max] = [Math.max(schema.minValue ?? -1e9, -limit), Math.min(schema.maxValue ?? 1e9, limit)];
  const any = schema.isInt ? fc.integer({ min, max }) : fc.double({ min, max, noNaN: true });
  return fc.oneof({ weight: 4, arbitrary: any }, { weight: 1, arbitrary: fc.constantFrom(min, max) }).map((n) => n + 0);
}
