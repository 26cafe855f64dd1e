/** Fits a sentence to its place: its tense, its subjects, and the format of its numbers. */
import type { NodeId } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';

/** What differs between the web UI, the terminal and a log. */
export interface Style {
  readonly tense: 'present' | 'past';
  readonly nameOf: (id: NodeId) => string;
  readonly listNodes: (ids: readonly NodeId[]) => string;
  readonly formatSpan: (us: Duration) => string;
  readonly formatSigned: (us: Duration) => string;
}

/** Lets one sentence stand for several events of one kind. */
export interface Group {
  /** Replaces the event's node. A node's own log has no subject. */
  readonly subjects?: readonly NodeId[];
  /** Replaces the nodes that `objectsOf` gives. */
  readonly objects?: readonly NodeId[];
}

/** The forms for one subject and for the past, unless they end in -s and -ed. */
const irregularVerbs: Readonly<Record<string, readonly [singular: string, past: string]>> = {
  become: ['becomes', 'became'],
  commit: ['commits', 'committed'],
  crash: ['crashes', 'crashed'],
  forget: ['forgets', 'forgot'],
  get: ['gets', 'got'],
  leave: ['leaves', 'left'],
  skip: ['skips', 'skipped'],
  step: ['steps', 'stepped'],
  stop: ['stops', 'stopped'],
  switch: ['switches', 'switched'],
  take: ['takes', 'took'],
  write: ['writes', 'wrote'],
};

export interface Grammar extends Style {
  /** `kmc `, with its space, or nothing. */
  readonly subject: string;
  readonly objects: string;
  /** `kmc's`, or `its`. */
  readonly possessive: string;
  /** `its clock`, or `their clocks`. */
  readonly ownClock: string;
  /** `kmc is`, `kmc and mit are`. */
  readonly is: string;
  /** The same, in the style's tense. */
  readonly was: string;
  /** The subject and a verb, in the style's tense: `kmc crashes`, `kmc and mit crash`, `kmc crashed`. */
  does(verb: string, tense?: Style['tense']): string;
  /** The verb for another subject, which is singular. */
  conjugate(verb: string): string;
}

export function createGrammar(style: Style, { subjects, objects }: Required<Group>): Grammar {
  const names = style.listNodes(subjects);
  const subject = subjects.length === 0 ? '' : `${names} `;
  const isPlural = subjects.length > 1;
  const conjugate = (verb: string, tense = style.tense): string =>
    (irregularVerbs[verb] ?? ([`${verb}s`, verb.replace(/e?$/, 'ed')] as const))[tense === 'past' ? 1 : 0];
  const is = `${subject}${isPlural ? 'are' : 'is'}`;
  return {
    ...style,
    subject,
    objects: style.listNodes(objects),
    possessive: subjects.length === 0 ? 'its' : `${names}'s`,
    ownClock: isPlural ? 'their clocks' : 'its clock',
    is,
    was: style.tense === 'present' ? is : `${subject}${isPlural ? 'were' : 'was'}`,
    does: (verb, tense = style.tense) => `${subject}${isPlural && tense === 'present' ? verb : conjugate(verb, tense)}`,
    conjugate,
  };
}
