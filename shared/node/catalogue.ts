/** What the descriptors say of each algorithm, as plain data: a page has no list of its own, and is told this one. */
import { clockRules } from '../clocks/index.ts';
import { total } from '../elections/cost.ts';
import type { About as Election } from '../elections/descriptor.ts';
import { elections } from '../elections/index.ts';
import type { About as Lock } from '../locks/descriptor.ts';
import { locks } from '../locks/index.ts';
import { mostMembers } from '../protocol.ts';

export interface Entry {
  readonly family: 'clock' | 'election' | 'lock';
  /** Its first source, by surnames and year: `Ricart and Agrawala 1981`. */
  readonly paper: string;
  /** The kinds of its messages, and what each is for. */
  readonly purposes: Lock['purposes'];
  readonly topology?: Lock['topology'];
  readonly anyLeads?: Election['anyLeads'];
  /** Whether an election has a safe variant. */
  readonly safe?: boolean;
  /** `messages[n - 1]` are delivered among n members in that case. */
  readonly worst?: Election['worst'] & { readonly messages: readonly number[] };
}

/** By the algorithm's name. */
export type Catalogue = Readonly<Record<string, Entry>>;

const entryOf = (family: Entry['family'], { source, purposes, topology }: Pick<Lock, 'source' | 'purposes' | 'topology'>): Entry => ({
  family,
  paper: source.replace(/,.*|[A-Z]\. /g, ''),
  purposes,
  topology,
});

function electionOf({ source, purposes, forwards, anyLeads, safe, worst, cost }: Election): Entry {
  const all = Array.from({ length: mostMembers }, (_, i) => i + 1);
  const messages = all.map((n) => {
    const ids = all.slice(0, n);
    const initiators = worst.calls === 'all' ? ids : [1];
    const theory = cost({ ids, down: [], initiators, equalDelays: false }, { alive: ids, first: 1, initiators: initiators.length });
    return total(Object.values(theory).map((kind) => kind?.delivered.most ?? 0));
  });
  const entry = entryOf('election', { source, purposes: safe?.purposes ?? purposes });
  return { ...entry, topology: forwards && 'ring', anyLeads, safe: safe !== undefined, worst: { ...worst, messages } };
}

export const catalogue: Catalogue = Object.fromEntries([
  ...Object.values(clockRules).map((about) => [about.name, entryOf('clock', about)]),
  ...Object.values(locks).map((about) => [about.name, entryOf('lock', about)]),
  ...Object.values(elections).map((about) => [about.name, electionOf(about)]),
]);

export { fifoLocks, locksOn } from '../locks/index.ts';
