/**
 * The technical terms that show their definition in a tooltip, on hover and on focus. docs/reference/glossary.md
 * defines each of them too.
 */

export const definitions = {
  id: 'A number that identifies a node. In most elections, the running member with the highest id wins.',
  leader: 'The member that won the last election. The other nodes synchronise their clocks with it.',
  term: 'One period of leadership. A new leader takes a higher number than any it has seen. With equal numbers, the higher id has the newer term.',
  member: 'A node that takes part in elections, clock synchronisation and mutual exclusion.',
  device: 'A node that only reads the time from members.',
  ledger:
    'The node with the counter that critical sections write to. It is the shared resource that the lock protects.',
  'true time': 'The reference time. This page knows it, but the algorithms cannot read it.',
  error: 'A clock minus true time. Positive: this clock is ahead.',
  offset: 'This clock minus the leader’s clock. Positive: this clock is ahead. The node itself can only estimate it.',
  'true offset': 'The actual value of the offset. No node knows it. Positive: this clock is ahead.',
  'error bound': 'The maximum difference allowed between the estimated offset and the true offset.',
  spread: 'The largest difference between two members’ clocks.',
  drift: 'The rate error of the uncorrected clock, in ppm (microseconds per second). Positive: it runs fast.',
  slew: 'To correct a clock gradually, by making it run slightly faster or slower.',
  'critical section': 'The code that only one node may run at a time. Here, it writes to the ledger.',
  token: 'A permission to enter the critical section that passes from node to node. Only one may exist.',
  'fencing token': 'A number that grows with each grant of a lock, so that the ledger can reject a late write.',
  lease: 'A permission that expires unless it is renewed.',
  quorum: 'The nodes whose votes a node needs before it enters the critical section.',
  'safe mode': 'The variant of an election in which a leader needs the votes of a majority.',
  invariant: 'A property that an algorithm promises. A checker tests it continuously.',
} as const;

export type TermName = keyof typeof definitions;

export interface TextPart {
  readonly text: string;
  readonly term?: TermName;
}

/** These words are too common to mark in a sentence. */
const common: readonly TermName[] = ['leader', 'member', 'id'];
const termByWord = new Map<string, TermName>([
  ...(Object.keys(definitions) as TermName[])
    .filter((name) => !common.includes(name))
    .map((name) => [name, name] as const),
  ['bound', 'error bound'],
]);
/**
 * Longer terms come first, so that `error bound` is not read as `error`. A word inside a name such as `clock.bound` or
 * `token-ring` does not match.
 */
const termPattern = new RegExp(
  `(?<![\\w.-])((?:${[...termByWord.keys()].sort((a, b) => b.length - a.length).join('|')})s?)(?![\\w-]|\\.\\w)`,
  'i',
);

/** Splits a text at the first use of each term. */
export function markTerms(text: string): readonly TextPart[] {
  const seen = new Set<TermName>();
  return text.split(termPattern).map((part, i) => {
    const term = i % 2 === 1 ? termByWord.get(part.toLowerCase().replace(/s$/, '')) : undefined;
    if (term === undefined || seen.has(term)) return { text: part };
    seen.add(term);
    return { text: part, term };
  });
}
