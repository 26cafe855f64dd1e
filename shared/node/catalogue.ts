/** What the descriptors say of each algorithm, as plain data: a page has no list of its own, and is told this one. */
import { clockRules } from '../clocks/index.ts';
import { aboutElection, electionNames } from '../elections/index.ts';
import type { About } from '../locks/descriptor.ts';
import { locks } from '../locks/index.ts';

export interface Entry {
  readonly family: 'clock' | 'election' | 'lock';
  /** Its first source, by surnames and year: `Ricart and Agrawala 1981`. */
  readonly paper: string;
  /** The kinds of its messages. */
  readonly kinds: readonly string[];
  readonly topology?: About['topology'];
}

/** By the algorithm's name. */
export type Catalogue = Readonly<Record<string, Entry>>;

const entryOf = (family: Entry['family'], { source, messages, topology }: Pick<About, 'source' | 'messages' | 'topology'>): Entry => ({
  family,
  paper: source.replace(/,.*|[A-Z]\. /g, ''),
  kinds: Object.keys(messages),
  topology,
});

export const catalogue: Catalogue = Object.fromEntries([
  ...Object.values(clockRules).map((about) => [about.name, entryOf('clock', about)]),
  ...Object.values(locks).map((about) => [about.name, entryOf('lock', about)]),
  ...electionNames.map((name) => {
    const { source, forwards } = aboutElection(name, 'classic');
    return [name, entryOf('election', { ...aboutElection(name, 'safe'), source, ...(forwards && { topology: 'ring' }) })];
  }),
]);
