/** The text in which test/golden/wire.txt records the schemas of the wire version. */
import { z } from 'zod';
import { events } from '../../shared/runtime/wire/events.ts';
import { message, messages } from '../../shared/runtime/wire/messages.ts';
import { frame } from '../../shared/runtime/wire/wire.ts';

type Shape = z.core.JSONSchema.BaseSchema;

/** Formats a schema compactly: `{ attempt: 0.., setup?: 0.. }`. */
function formatSchema(of: Shape): string {
  const { title, enum: values, anyOf, oneOf = anyOf, type } = of;
  if (title !== undefined) return title;
  if (of.const !== undefined) return JSON.stringify(of.const);
  if (values !== undefined) return values.join(' | ');
  if (oneOf !== undefined) return oneOf.map((one) => formatSchema(one as Shape)).join(' | ');
  if (type === 'array') return `[${formatSchema(of.items as Shape)}] ${range(0, of.maxItems)}`;
  if (type === 'string') return `text ${of.pattern ?? range(of.minLength, of.maxLength)}`;
  if (type === 'integer' || type === 'number') return `${type} ${range(of.minimum, of.maximum)}`;
  if (type !== 'object') return String(type);
  const { properties = {}, required = [], propertyNames, additionalProperties } = of;
  const fields = Object.entries(properties).map(
    ([name, field]) => `${name}${required.includes(name) ? '' : '?'}: ${formatSchema(field as Shape)}`,
  );
  return propertyNames === undefined
    ? `{ ${fields.toSorted().join(', ')} }`
    : `{ [${formatSchema(propertyNames as Shape)}]: ${formatSchema(additionalProperties as Shape)} }`;
}

const range = (least: number | undefined, most: number | undefined): string =>
  [least, most]
    .map((limit) =>
      limit === undefined || !Number.isSafeInteger(limit) || Math.abs(limit) === Number.MAX_SAFE_INTEGER ? '' : limit,
    )
    .join('..');

export const shape = (schema: z.ZodType): string =>
  formatSchema(
    z.toJSONSchema(schema, {
      override({ zodSchema, jsonSchema }) {
        if (zodSchema === message && schema !== message) Object.assign(jsonSchema, { title: 'message' });
      },
    }),
  );

const all = (schemas: Readonly<Record<string, z.ZodType>>): readonly string[] =>
  Object.entries(schemas)
    .map(([kind, schema]) => `${kind} ${shape(schema)}`)
    .toSorted();
export const currentSchemas = (): string =>
  [`frame ${shape(frame)}`, '', ...all(messages), '', ...all(events), ''].join('\n');
