/**
 * Compiles schemas into JavaScript functions, for the programs that validate every message or event. A compiled schema
 * accepts the same values as its source. If a value is invalid, the source gives the error.
 *
 * Each kind is compiled on its own, once it is frequent: a cluster uses few of the kinds, and the engine does not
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
 * Compiling a schema costs as much as many uses of its source. A node cannot spare that time for the first messages of
 * an election, or for those that a new leader gets.
 */
export const usesBeforeCompiling = 100;

/** Returns a function that gives `undefined` for its first uses, and then the compiled schema. */
export function compileWhenFrequent(buildSchema: () => z.ZodType): () => z.ZodType | undefined {
  let uses = 0;
  let compiled: z.ZodType | undefined;
  return () => {
    if (compiled === undefined && ++uses > usesBeforeCompiling) compiled = z.compile(buildSchema());
    return compiled;
  };
}

/**
 * For an object schema whose field `message` is the union of `messages`: returns a function that gives the compiled
 * schema for one message kind.
 */
export function compileByMessageKind(
  schema: z.ZodObject,
  messages: Readonly<Record<string, z.ZodType>>,
): (kind: unknown) => z.ZodType | undefined {
  const byKind = cacheByKind(messages, (message) => compileWhenFrequent(() => schema.extend({ message })));
  return (kind) => byKind(kind)?.();
}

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
