import type { NameOf } from '../../core/text/names.ts';

/** For each kind of fact, a function from its data to its sentence, without the last full stop. */
export type Wordings = Readonly<Record<string, (fact: never, nameOf: NameOf) => string>>;

/** The facts of a table of wordings, each tagged with its kind. */
export type FactOf<Table> = {
  [Kind in keyof Table]: Table[Kind] extends (fact: infer Data, nameOf: NameOf) => string
    ? Readonly<{ kind: Kind } & Data>
    : never;
}[keyof Table];

export type Ids = readonly number[];
