/** The descriptors of all built-in algorithms as plain data, for code that may not import an algorithm. */
import { clockAlgorithms } from '../../algorithms/clocks/index.ts';
import { total } from '../../algorithms/elections/cost.ts';
import type { ElectionDescriptor as Election } from '../../algorithms/elections/descriptor.ts';
import { elections } from '../../algorithms/elections/index.ts';
import type { LockDescriptor as Lock } from '../../algorithms/locks/descriptor.ts';
import { locks } from '../../algorithms/locks/index.ts';
import { programFamilyOf } from '../../core/message-names.ts';
import { maxMembers } from '../../core/protocol.ts';

export interface CatalogueEntry {
  readonly family: 'clock' | 'election' | 'lock';
  readonly title: string;
  /** How the algorithm works. */
  readonly rule?: string | undefined;
  /** The first citation, as surnames and year: `Ricart and Agrawala 1981`. */
  readonly paper: string;
  /** The algorithm's message kinds and the purpose of each. */
  readonly purposes: Lock['purposes'];
  readonly topology?: Lock['topology'];
  readonly picture?: Election['picture'] | Lock['picture'];
  /** Whether an election can run in safe mode, in which a leader needs the votes of a majority. */
  readonly safe?: boolean;
  /** The worst case of an election. `messages[n - 1]` is the number of messages delivered among n members. */
  readonly worst?: Election['worst'] & { readonly messages: readonly number[] };
}

const entryOf = (
  family: CatalogueEntry['family'],
  {
    title,
    rule,
    source,
    purposes,
    topology,
  }: Pick<Lock, 'title' | 'source' | 'purposes' | 'topology'> & Pick<CatalogueEntry, 'rule'>,
): CatalogueEntry => ({
  family,
  title,
  rule,
  paper: source[0],
  purposes,
  topology,
});

function countWorstCases({ worst, cost }: Election): readonly number[] {
  const all = Array.from({ length: maxMembers }, (_, i) => i + 1);
  return all.map((n) => {
    const ids = all.slice(0, n);
    const initiators = worst.calls === 'all' ? ids : [1];
    const expected = cost(
      { ids, down: [], initiators, equalDelays: false },
      { alive: ids, first: 1, initiators: initiators.length },
    );
    return total(Object.values(expected).map((kind) => kind?.delivered.most ?? 0));
  });
}

function electionOf(election: Election): CatalogueEntry {
  const { title, rule, source, purposes, forwards, picture, safe } = election;
  let messages: readonly number[] | undefined;
  const worst = {
    ...election.worst,
    // Only the web UI shows these numbers, so nodes and commands do not spend their start-up time on them.
    get messages() {
      messages ??= countWorstCases(election);
      return messages;
    },
  };
  const entry = entryOf('election', { title, rule, source, purposes: safe?.purposes ?? purposes });
  return { ...entry, topology: forwards && 'ring', picture, safe: safe !== undefined, worst };
}

const isBuiltIn = ({ name }: { readonly name: string }): boolean => name !== 'program';

/** The entries by algorithm name. */
export const catalogue: Readonly<Record<string, CatalogueEntry>> = Object.fromEntries([
  ...Object.values(clockAlgorithms)
    .filter(isBuiltIn)
    .map((descriptor) => [descriptor.name, entryOf('clock', descriptor)]),
  ...Object.values(locks)
    .filter(isBuiltIn)
    .map((descriptor) => [descriptor.name, { ...entryOf('lock', descriptor), picture: (descriptor as Lock).picture }]),
  ...Object.values(elections)
    .filter(isBuiltIn)
    .map((descriptor) => [descriptor.name, electionOf(descriptor)]),
]);

export const messageFamilies = ['clock', 'election', 'lock', 'ledger'] as const;
export type MessageFamily = (typeof messageFamilies)[number];

const familyByKind = new Map(
  Object.values(catalogue).flatMap(({ family, purposes }) => Object.keys(purposes).map((kind) => [kind, family])),
);

/** `name` is the full name of a message in a history. `mutex.*` are the messages that replace a lost token. */
export const familyOfMessage = (name: string): MessageFamily =>
  programFamilyOf(name) ?? familyByKind.get(name) ?? (name.startsWith('mutex.') ? 'lock' : 'ledger');

export { locksWithTopology } from '../../algorithms/locks/index.ts';
