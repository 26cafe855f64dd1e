/** Lists the fields of a value with their schemas, so that one field at a time can be set to a limit or removed. */
import { z } from 'zod';

export type Path = readonly (string | number)[];

export interface Place {
  readonly path: Path;
  readonly schema: z.core.$ZodType;
  readonly value: unknown;
}

/** Returns `value` and all its nested fields and array elements. `value` must fit `schema`. */
export function places(schema: z.core.$ZodType, value: unknown, path: Path = []): readonly Place[] {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodExactOptional)
    return value === undefined ? [] : places(schema.unwrap(), value, path);
  if (schema instanceof z.ZodUnion) {
    const fitting = schema.options.find((option) => z.safeParse(option, value).success);
    return fitting === undefined ? [] : places(fitting, value, path);
  }
  const self: Place = { path, schema, value };
  if (schema instanceof z.ZodArray)
    return [self, ...(value as readonly unknown[]).flatMap((v, i) => places(schema.element, v, [...path, i]))];
  if (!(schema instanceof z.ZodObject)) return [self];
  const fields = Object.entries<z.core.$ZodType>(schema.shape);
  return [
    self,
    ...fields.flatMap(([name, fieldSchema]) =>
      places(fieldSchema, (value as Readonly<Record<string, unknown>>)[name], [...path, name]),
    ),
  ];
}

/** Returns a copy of `value` with `replacement` at `path`. `undefined` removes the field. */
export function put<T>(value: T, path: Path, replacement: unknown): T {
  const [first, ...rest] = path;
  if (first === undefined) return replacement as T;
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Record<string | number, unknown>;
  copy[first] = put(copy[first], rest, replacement);
  if (copy[first] === undefined) delete copy[first];
  return copy as T;
}
