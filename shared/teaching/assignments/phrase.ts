/** The text of a fact, which keeps the steps that it refers to as data. They get their letters later. */
import type { TimedExchange } from './types.ts';

export interface Citation {
  readonly step: TimedExchange;
  /** If so, the letter begins a sentence, as in `A: n1 sends`. Otherwise it follows some words, as in `n1 won (A)`. */
  readonly isLabel: boolean;
}

export type Phrase = readonly (string | Citation)[];

export const cite = (step: TimedExchange): Phrase => [{ step, isLabel: false }];
export const citeAsLabel = (step: TimedExchange): Phrase => [{ step, isLabel: true }];

/** The tag of a template: phrase`${name} entered${cite(step)}.` */
export const phrase = (texts: TemplateStringsArray, ...values: readonly (string | Phrase)[]): Phrase =>
  texts.flatMap((text, i) => [text, values[i] ?? []].flat());

/** As in `a, b and c`. */
export const listPhrases = (items: readonly Phrase[]): Phrase =>
  items.flatMap((item, i) => (i === 0 ? item : [i === items.length - 1 ? ' and ' : ', ', ...item]));
