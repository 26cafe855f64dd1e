/**
 * Sentences that quote a user's program. A program's input derives from the seed of the run. So if the seed is secret,
 * a report must not show a text or a number that the program chose: it could be that seed.
 */

/** Returns `chosen`, which comes from the program, or `replacement` if the seed is secret. */
export type Quote = (chosen: string, replacement: string) => string;

/** A plain string contains nothing that the program chose. */
export type Wording = string | ((quote: Quote) => string);

const fillIn = (wording: Wording, quote: Quote): string => (typeof wording === 'string' ? wording : wording(quote));
export const withQuotes = (wording: Wording): string => fillIn(wording, (chosen) => chosen);
export const withoutQuotes = (wording: Wording): string => fillIn(wording, (_, replacement) => replacement);
