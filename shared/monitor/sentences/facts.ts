/** A fact is plain, tagged data about a run. Explainers choose the facts, tests check them, and this folder words them. */

import type { NameOf } from '../../core/text/names.ts';
import { convergenceWordings } from './convergence.ts';
import { electionWordings } from './election.ts';
import { lockWordings } from './lock.ts';
import { stepWordings } from './node-steps.ts';
import { partitionWordings } from './partition.ts';
import { readingWordings } from './readings.ts';
import { roundWordings } from './round.ts';
import type { FactOf } from './wordings.ts';

const wordings = {
  ...stepWordings,
  ...lockWordings,
  ...electionWordings,
  ...partitionWordings,
  ...convergenceWordings,
  ...roundWordings,
  ...readingWordings,
};

export const factKinds: readonly string[] = Object.keys(wordings);

export type Fact = FactOf<typeof wordings>;

/** Without a full stop, for a heading or a line of a calculation. */
export const describeFact = (fact: Fact, nameOf: NameOf): string =>
  (wordings[fact.kind] as (fact: Fact, nameOf: NameOf) => string)(fact, nameOf);

export const describeFacts = (facts: readonly Fact[], nameOf: NameOf): string =>
  facts.map((fact) => `${describeFact(fact, nameOf)}.`).join(' ');
