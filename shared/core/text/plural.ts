/** Formats counts and lists for sentences, with the correct singular or plural. */

/**
 * `1 round`, `2 rounds`. For an irregular noun, or a noun with its verb, pass both forms:
 * `'entry was', 'entries were'`.
 */
export const pluralise = (n: number, singular: string, plural = `${singular}s`): string =>
  `${n} ${n === 1 ? singular : plural}`;

/** `once`, `2 times`. */
export const formatTimes = (n: number): string => (n === 1 ? 'once' : `${n} times`);

/** `1 of 4 readings was`, `3 of 4 readings were`. */
export const formatPartWithVerb = (part: number, total: number, singular: string, plural?: string): string =>
  `${part} of ${pluralise(total, singular, plural)} ${part === 1 ? 'was' : 'were'}`;

/** `A`, `A and B` or `A, B and C`. */
export const formatAll = (items: readonly (string | number)[]): string =>
  items.length > 1 ? `${items.slice(0, -1).join(', ')} and ${items.at(-1)}` : items.join();

/** `12,345` */
export const formatCount = (n: number): string => `${n}`.replace(/(?<!\..*)\B(?=(?:\d{3})+(?!\d))/g, ',');
