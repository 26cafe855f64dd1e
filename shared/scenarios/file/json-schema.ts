/** The JSON Schema of a scenario file, for editors. A test keeps docs/reference/scenario.schema.json equal to it. */
import { z } from 'zod';
import { formsOf } from './values.ts';

export function jsonSchemaOf(type: z.ZodType): z.core.JSONSchema.BaseSchema {
  return z.toJSONSchema(type, {
    io: 'input',
    target: 'draft-7',
    override({ zodSchema, jsonSchema }) {
      const forms = formsOf.get(zodSchema)?.map(jsonSchemaOf);
      if (forms !== undefined) jsonSchema.anyOf = forms.map(({ $schema, ...form }) => form);
    },
  });
}
