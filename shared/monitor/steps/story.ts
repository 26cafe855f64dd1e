/** A story explains something that has just happened in the cluster, in steps like those of a lesson. */
import type { NameOf } from '../../core/text/names.ts';
import { describeFact, describeFacts, type Fact } from '../sentences/facts.ts';
import type { LessonNode, Picture } from './pictures.ts';

export interface StoryStep {
  readonly text: string;
  readonly picture: Picture;
  /** The calculations of this step. */
  readonly working?: readonly string[];
  /** Says what the picture leaves out. */
  readonly note?: string | undefined;
  /** What the words above are made from. */
  readonly facts?: StepFacts;
}

export interface StepFacts {
  readonly text: readonly Fact[];
  readonly working?: readonly Fact[];
  readonly note?: readonly Fact[];
}

/** A step before it is put into words. */
export interface Draft extends StepFacts {
  readonly picture: Picture;
}

export const wordDraft = ({ picture, ...facts }: Draft, nameOf: NameOf): StoryStep => ({
  picture,
  facts,
  text: describeFacts(facts.text, nameOf),
  ...(facts.working && { working: facts.working.map((fact) => describeFact(fact, nameOf)) }),
  ...(facts.note && { note: describeFacts(facts.note, nameOf) }),
});

/** It is plain data, so later events cannot change it. */
export interface Story {
  readonly title: string;
  readonly steps: readonly StoryStep[];
}

/** The nodes of the cluster, in the order in which a sample has their errors. */
export interface NodeLabels {
  readonly nodes: readonly (LessonNode & { readonly role: string })[];
  readonly nameOf: (id: unknown) => string;
}

/** Says what happened in one kind of episode. It reads nothing but the episode. */
export interface Explainer<E> {
  /** One line without a full stop, such as `sols won in 120 ms; 20 messages delivered`. It is quick to compute. */
  headline(episode: E, nodeLabels: NodeLabels): string;
  /** The whole episode in one picture or a few, each with its caption and its arithmetic. `width` is in pixels. */
  figures(episode: E, nodeLabels: NodeLabels, width: number): readonly StoryStep[];
  story(episode: E, nodeLabels: NodeLabels, width: number): Story;
}
