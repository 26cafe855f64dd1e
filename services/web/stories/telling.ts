/** Which story is told, and how far it has come. The stories, and whatever tells them, are fetched once the page is there. */
import { signal } from '@preact/signals';
import type { StateView } from '../../console/protocol/live-frames.ts';
import type { Question } from '../analysis/questions.ts';
import type { Cast, Reached, Story } from './story.ts';

/** What somebody said beforehand. */
export interface Guess {
  readonly question: Question;
  readonly said: string;
  /** How the cluster was then, and when. */
  readonly since: StateView;
  readonly sinceUs: number;
}

export interface Telling {
  readonly story: Story;
  readonly cast: Cast;
  /** What was seen at each station so far, and the one that is shown. */
  readonly reached: readonly (Reached & { readonly fromUs: number })[];
  readonly at: number;
  /** Whether that is shown, or the next station asks something, or is waited for. */
  readonly phase: 'seen' | 'asks' | 'awaited';
  /** The instant at which something was last done for it. */
  readonly sinceUs: number;
  readonly guess?: Guess | undefined;
}

export const telling = signal<Telling | undefined>(undefined);
export const isChoosing = signal(false);
