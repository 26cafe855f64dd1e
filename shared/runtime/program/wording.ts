/**
 * Sentences that quote a user's program. A program's input derives from the seed of the run. So if the seed is secret,
 * a report must not show a text or a number that the program chose: it could be that seed.
 */

/** Returns `chosen`, which comes from the program, or `replacement` if the seed is secret. */
export type Quote = <T = string>(chosen: T, replacement: T) => T;

export const showChosen: Quote = (chosen) => chosen;
export const hideChosen: Quote = (_, replacement) => replacement;

/** A plain string contains nothing that the program chose. */
export type Wording = string | ((quote: Quote) => string);

const fillIn = (wording: Wording, quote: Quote): string => (typeof wording === 'string' ? wording : wording(quote));
export const withQuotes = (wording: Wording): string => fillIn(wording, showChosen);
export const withoutQuotes = (wording: Wording): string => fillIn(wording, hideChosen);
