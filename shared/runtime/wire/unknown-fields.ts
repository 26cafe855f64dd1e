/**
 * Forward compatibility: drops the fields that a newer version has added, so that the rest of the value can be used.
 */
import type { z } from 'zod';

/**
 * Returns the value without the unknown fields that `issues` reports, and their number (`left`). Returns `undefined` if
 * there is any other issue.
 */
export function dropUnknownFields(
  value: unknown,
  issues: readonly z.core.$ZodIssue[],
): { readonly value: unknown; readonly left: number } | undefined {
  const fields = unknownFields(issues);
  if (fields === undefined || fields.length === 0) return undefined;
  const rest = structuredClone(value);
  for (const { path, keys } of fields) {
    const within = path.reduce<unknown>((object, key) => (object as Readonly<Record<PropertyKey, unknown>>)[key], rest);
    for (const key of keys) delete (within as Record<string, unknown>)[key];
  }
  return { value: rest, left: fields.reduce((sum, { keys }) => sum + keys.length, 0) };
}

interface Fields {
  readonly path: readonly PropertyKey[];
  readonly keys: readonly string[];
}

function unknownFields(issues: readonly z.core.$ZodIssue[]): readonly Fields[] | undefined {
  const found = issues.map((issue) => {
    if (issue.code === 'unrecognized_keys') return [{ path: issue.path, keys: issue.keys }];
    if (issue.code !== 'invalid_union') return undefined;
    // Of a union's options, take the one that fails only because of unknown fields.
    const inner = issue.errors.map(unknownFields).find((fields) => fields !== undefined && fields.length > 0);
    return inner?.map(({ path, keys }) => ({ path: [...issue.path, ...path], keys }));
  });
  return found.every((fields) => fields !== undefined) ? found.flat() : undefined;
}
