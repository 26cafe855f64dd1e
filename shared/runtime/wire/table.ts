/**
 * Checks a table of schemas, one for each kind, against the union type that they describe. If a field is missing, has
 * another type or is optional on one side only, the compiler rejects the table and names the kind.
 */
import type { z } from 'zod';

/** A type as JSON represents it: numbers lose their brands, and an undefined field is absent. */
type Plain<T> = T extends number
  ? [Extract<keyof T, symbol>] extends [never]
    ? T
    : number
  : T extends readonly (infer E)[]
    ? readonly Plain<E>[]
    : T extends object
      ? { readonly [K in keyof T]: Plain<Exclude<T[K], undefined>> }
      : T;

/** The member of a union whose kind is `K`. */
type OfKind<U, K> = U extends { readonly kind: infer J }
  ? K extends J
    ? { readonly [F in keyof U]: F extends 'kind' ? K : U[F] }
    : never
  : never;

type Same<A, B> = [A] extends [B] ? ([B] extends [A] ? true : false) : false;

type Without<T, Ignored extends PropertyKey> = T extends unknown ? Omit<T, Ignored> : never;

type Described<S extends z.ZodType, T, Ignored extends PropertyKey> =
  Same<Without<Plain<z.output<S>>, Ignored>, Without<Plain<T>, Ignored>> extends true
    ? S
    : { readonly 'the schema differs from the type': T };

/** `tableOf<Union>()({ kind: schema, ... })` returns the table unchanged. The fields in `Ignored` are not compared. */
export const tableOf =
  <U extends { readonly kind: string }, Ignored extends PropertyKey = never>() =>
  <const S extends Readonly<Record<U['kind'], z.ZodType>>>(
    schemas: S & { readonly [K in keyof S]: Described<S[K], OfKind<U, K>, Ignored> },
  ): S =>
    schemas;
