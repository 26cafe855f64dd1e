/** Selects the messages of an export by the words that a user has typed. */
import { displayNameOf } from '../../core/message-names.ts';
import { familyOfMessage } from '../../runtime/node/catalogue.ts';

/**
 * A word is a family (`election`), an algorithm (`bully`), a kind (`bully.ok`), or the type of a message of a user's
 * program (`ok`). Letter case does not matter.
 */
function selects(word: string, name: string): boolean {
  const wanted = word.toLowerCase();
  const full = name.toLowerCase();
  return (
    [familyOfMessage(name), full, displayNameOf(name).toLowerCase()].includes(wanted) || full.startsWith(`${wanted}.`)
  );
}

/** The filter remembers the names that it was asked about, because a streamed history is read only once. */
export class MessageFilter {
  readonly #words: readonly string[];
  readonly #decisions = new Map<string, boolean>();

  constructor(words: readonly string[]) {
    this.#words = words;
  }

  readonly keeps = (name: string): boolean => {
    const isKept = this.#decisions.get(name) ?? this.#words.some((word) => selects(word, name));
    this.#decisions.set(name, isKept);
    return isKept;
  };

  get seenNames(): readonly string[] {
    return [...this.#decisions.keys()].toSorted();
  }

  /** The words that have selected no message so far. */
  get unusedWords(): readonly string[] {
    return this.#words.filter((word) => !this.seenNames.some((name) => selects(word, name)));
  }
}
