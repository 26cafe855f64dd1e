/** A story explains something that has just happened in the cluster, in steps like those of a lesson. */
import type { LessonNode, Picture } from './pictures.ts';

export interface StoryStep {
  readonly text: string;
  readonly picture: Picture;
  /** The calculations of this step. */
  readonly working?: readonly string[];
  /** Says what the picture leaves out. */
  readonly note?: string | undefined;
}

/** It is plain data, so later events cannot change it. */
export interface Story {
  readonly title: string;
  readonly steps: readonly StoryStep[];
}

/** `10 ELECTION + 4 OK = 14 messages`, or `4 COORDINATOR messages`. `names` has one name for each message. */
export function sumMessages(names: readonly string[]): string {
  const counts = [...new Set(names)].map((name) => `${names.filter((other) => other === name).length} ${name}`);
  const noun = names.length === 1 ? 'message' : 'messages';
  return counts.length > 1 ? `${counts.join(' + ')} = ${names.length} ${noun}` : `${counts[0] ?? 0} ${noun}`;
}

/** The nodes of the cluster, in the order in which a sample has their errors. */
export interface Cast {
  readonly nodes: readonly (LessonNode & { readonly role: string })[];
  readonly nameOf: (id: unknown) => string;
}

/** Says what happened in one kind of episode. It reads nothing but the episode. */
export interface Teller<E> {
  /** One line without a full stop, such as `sols won in 120 ms; 20 messages delivered`. It is quick to compute. */
  headline(episode: E, cast: Cast): string;
  /** The whole episode in one picture or a few, each with its caption and its arithmetic. `width` is in pixels. */
  figures(episode: E, cast: Cast, width: number): readonly StoryStep[];
  story(episode: E, cast: Cast, width: number): Story;
}
