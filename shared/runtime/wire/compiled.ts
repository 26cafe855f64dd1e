/**
 * Compiles schemas into JavaScript functions, for the programs that validate every message or event. A compiled schema
 * accepts the same values as its source. If a value is invalid, the source gives the error.
 *
 * Each kind is compiled on its own, when it first arrives: a cluster uses few of the kinds, and the engine does not
 * optimise a function as large as the union of all kinds. Compiling needs `new Function`, which the web UI's content
 * security policy forbids, so the web UI must not call this code.
 */
import { z } from 'zod';

/**
 * Returns a function that gives `build(table[kind])`, and calls `build` once for each kind. It returns `undefined` for
 * any other value.
 */
export function cacheByKind<S, T>(
  table: Readonly<Record<string, S>>,
  build: (entry: S) => T,
): (kind: unknown) => T | undefined {
  const cache = new Map<unknown, T>();
  return (kind) => {
    const cached = cache.get(kind);
    if (cached !== undefined || typeof kind !== 'string' || !Object.hasOwn(table, kind)) return cached;
    const built = build(table[kind] as S);
    cache.set(kind, built);
    return built;
  };
}

/**
 * For an object schema whose field `message` is the union of `messages`: returns a function that gives the compiled
 * schema for one message kind.
 */
export const compileByMessageKind = (
  schema: z.ZodObject,
  messages: Readonly<Record<string, z.ZodType>>,
): ((kind: unknown) => z.ZodType | undefined) =>
  cacheByKind(messages, (message) => z.compile(schema.extend({ message })));

export function parseWithCompiled(
  compiled: z.ZodType | undefined,
  source: z.ZodType,
  value: unknown,
): z.ZodSafeParseResult<unknown> {
  const parsed = compiled?.safeParse(value);
  return parsed?.success === true ? parsed : source.safeParse(value);
}

/** Reads a field of a value that has not been validated. */
export const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;
