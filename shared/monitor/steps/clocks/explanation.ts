import type { Correction } from '../../facts/episodes.ts';
import type { Fact } from '../../sentences/facts.ts';
import type { LessonNode, Picture } from '../pictures.ts';
import type { Draft, NodeLabels, Story, StoryStep } from '../story.ts';

/** A correction in the form of the lessons: as a whole, and in steps. */
export interface Explanation {
  /** The subject, such as `Round 7`, and what happened. */
  readonly subject: string;
  readonly outcome: string;
  /** The readings, if any were recorded. */
  readonly picture?: Picture;
  /** The messages, if `picture` does not have them. */
  readonly messages?: Pick<StoryStep, 'picture' | 'working' | 'note'> | undefined;
  readonly working: readonly string[];
  readonly key: string;
  readonly story: Story;
}

/** An explanation before it is put into words. `title` and `steps` become its story. */
export interface ExplanationDraft {
  readonly subject: Fact;
  readonly outcome: Fact;
  readonly picture?: Picture;
  readonly messages?: Draft | undefined;
  readonly working: readonly Fact[];
  readonly key: readonly Fact[];
  readonly title: Fact;
  readonly steps: readonly Draft[];
}

export type CorrectionOf<Kind> = Correction & { readonly kind: Kind };

/** Clock algorithms do not compare ids, so a lane has only the name. */
export const lanesOf = ({ nodes }: NodeLabels, ids: readonly number[]): readonly LessonNode[] =>
  nodes.filter(({ id }) => ids.includes(id)).map((node) => ({ ...node, label: node.name }));
