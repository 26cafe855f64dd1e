/** Reads lists of numbers, times and durations. In these, a comma may also be meant as part of a number. */
import { matchName } from '../../../core/text/names.ts';
import { isTimeUnit } from '../../../core/time.ts';
import type { Flag, Input } from '../fields.ts';
import type { Expected } from '../sentences/expected.ts';
import { type Form, InputError, mismatch, requireDistinct } from './form.ts';
import { findLinesOfTwo, findPairs, groupItems, isArrow, type LabelledItem, splitEntries, unwrap } from './list.ts';
import { respell } from './spellings.ts';
import { flattenTable } from './tables.ts';
import { isTimestamp } from './timestamp.ts';

export const isNumber = (text: string): boolean => /^[+-]?\d+(?:\.\d+)?$/.test(text);
const thousands = /^[+-]?[1-9]\d{0,2}(?:(?:,\d{2,3})*,\d{3}(?:\.\d+)?|(?:\.\d{3})+,\d+)$/;
const decimalComma = /^[+-]?\d+,\d+$/;
/** Neighbours that are hardly a list: seconds and digits, a bare number and one with a unit, or groups of three digits. */
const oneNumber = [
  /\d+:\d\d:\d\d,\d{1,9}(?= ?[ap]\.?m|,|$)/i,
  /(?<![^,])[+-]?[\d.]+(?:,\d{3})*,[\d.]+(?!-) ?[^\d.,:/ ][^,]*$/,
  /^(?=.* \d{3})(?!.*(?<![\d.])\d{4})[+-]?[\d. ]+$/,
];

/**
 * Finds neighbours that may be one number, such as `20,5` or `2,100`. They are also likely to be one if the list
 * separates its other items in another way.
 */
function findSplitNumber(
  items: readonly LabelledItem[],
  isWhole: boolean,
): { found: string; isLikely: boolean } | undefined {
  const touches = ({ text, joiner, label }: LabelledItem, before: LabelledItem): boolean =>
    label === undefined && /^\d[, ]\d$/.test(before.text.slice(-1) + joiner + text.slice(0, 1));
  const isListed = items.some(({ joiner, label }) => !['', ','].includes(joiner) || label !== undefined);
  for (const run of groupItems(items, touches).filter(({ length }) => length > 1)) {
    const text = run.map((item, i) => (i === 0 ? '' : item.joiner) + item.text).join('');
    const [found] = oneNumber.flatMap((form) => form.exec(text) ?? []);
    if (found !== undefined) return { found, isLikely: true };
    const words = text.split(' ');
    const word = words.find((each) => thousands.test(each) || (!isWhole && decimalComma.test(each)));
    if (word !== undefined) return { found: word, isLikely: isListed || words.length > 1 || /,0\d\d\b/.test(word) };
  }
  return undefined;
}

export const splitNumberError = (flag: Flag, found: string): InputError =>
  new InputError(flag, { kind: 'comma', found });

export interface Values {
  readonly entries: readonly LabelledItem[];
  readonly texts: readonly string[];
  /** Two values that may also be one number, such as `40,1`. Only the other fields can tell. */
  readonly doubt: string | undefined;
}

/** A sentence names the unit only once, as in "22, 25 and 20 ms". */
function findSharedUnit(entries: readonly LabelledItem[]): string | undefined {
  const [, unit = ''] = /^[+-]?[\d.]+ ?(\p{L}+)$/u.exec(entries.at(-1)?.text ?? '') ?? [];
  const others = entries.slice(0, -1).map(({ text }) => text);
  return isTimeUnit(unit) && others.every(isNumber) && others.some(Number) ? unit : undefined;
}

/**
 * Lines of two numbers may be a list that runs over several lines, or a table whose labels start anywhere. They are
 * refused if the first numbers count the lines, or if an arrow leads from each to the second.
 */
function checkLinesOfTwo(flag: Flag, items: readonly LabelledItem[]): void {
  const entries = findLinesOfTwo(items);
  if (entries === undefined) return;
  const hasArrows = entries.every(({ joiner }) => isArrow(joiner));
  const hasSigns = entries.some(({ text }) => /^[+-]/.test(text));
  const countsLines = entries.every(({ label }, i) => Number(label) === Number(entries[0]?.label) + i);
  if (hasArrows || (countsLines && (hasSigns || entries.length > 2)))
    throw new InputError(flag, { kind: 'pairs', entries });
}

const clockFlags: readonly Flag[] = ['clocks', 'clients', 't0', 't1', 'server-time'];

/** No number begins with a zero, so `0950, 1010` are times of day. */
function withColons(form: Form, flag: Flag, entries: readonly LabelledItem[]): readonly LabelledItem[] {
  const areTimes =
    clockFlags.includes(flag) &&
    entries.every(({ text }) => /^(?:[01]\d|2[0-3])[0-5]\d$/.test(text)) &&
    entries.some(({ text }) => text.startsWith('0'));
  if (!areTimes) return entries;
  form.remark(flag, { kind: 'times-without-colons' });
  return entries.map((each) => ({ ...each, text: each.text.replace(/^\d\d/, '$&:') }));
}

/** With `isWhole`, the numbers have no decimals. If a field needs `count` values, that many items are those values. */
export function readValues(form: Form, flag: Flag, field: string, { isWhole = false, count = 0 } = {}): Values {
  const text = respell(flattenTable(field, (found) => form.remark(flag, { kind: 'heading', found })));
  // A column may come with a heading such as `Round trip (ms)`, or with the format of its times.
  const [heading = '', note = ''] = /^\p{L}[^\d\n(]*\(([\p{L}:]+)\):?\s+/u.exec(text) ?? [];
  const items = splitEntries(unwrap(isTimeUnit(note) || note.includes(':') ? text.slice(heading.length) : text));
  const pairs = items.length === count ? undefined : findPairs(items, flag === 'requests');
  const typed = pairs?.isCertain ? pairs.entries : items;
  const split = items.length === count && !text.includes(',') ? undefined : findSplitNumber(typed, isWhole);
  if (split?.isLikely) throw splitNumberError(flag, split.found);
  if (pairs?.isCertain === false) throw new InputError(flag, { kind: 'pairs', entries: pairs.entries });
  if (typed.some(({ joiner }) => /^ ?\t[\t ]*$/.test(joiner)) && typed.some(({ joiner }) => joiner.includes('\n')))
    throw mismatch(flag, text, 'one-column');
  if (pairs === undefined && !isWhole && items.length !== count) checkLinesOfTwo(flag, items);
  for (const { label = '', text: found } of typed) {
    // `10 : 30` may be a time of day.
    if (!isWhole && /^\d/.test(label) && (!isNumber(label) || /\d ?: /.test(text))) throw mismatch(flag, label, 'name');
    if (/^\p{L}.* - \d/u.test(found)) throw new InputError(flag, { kind: 'dash', found });
    if (/^[+-]?\d+(?:[ '’]\d{3})+(?!\d)/.test(found)) throw splitNumberError(flag, found);
    if (/^[+-]?[1-9]\d{0,2}\.\d{3}(?![\d.])/.test(found)) form.remark(flag, { kind: 'decimal-point', found });
  }
  const unit = isTimeUnit(note) ? note : findSharedUnit(typed);
  if (unit !== undefined) form.remark(flag, { kind: 'shared-unit', unit });
  const withUnits = typed.map((each) => (unit && isNumber(each.text) ? { ...each, text: each.text + unit } : each));
  const entries = withColons(form, flag, withUnits);
  return { entries, texts: entries.map((entry) => entry.text), doubt: split?.found };
}

export function readValue(form: Form, flag: Flag, text: string): string {
  const { texts, doubt } = readValues(form, flag, text);
  if (doubt !== undefined) throw splitNumberError(flag, doubt);
  if (texts.length !== 1) throw mismatch(flag, text, 'one-value');
  return texts.join();
}

/** Only the space after a date stays, so that most commands need no quotes. */
export const withoutSpaces = (text: string): string => text.replaceAll(/(?<!\d) | (?!\d)/g, '');

/** Writes a list that is read as these values again. A comma gets a space only if it would raise a new doubt. */
export function joinValues({ texts, doubt }: Pick<Values, 'texts' | 'doubt'>): string {
  const short = texts.map(withoutSpaces);
  return short.join(doubt === undefined && findSplitNumber(splitEntries(short.join()), false) ? ', ' : ',');
}

export const joinEntries = (entries: readonly Pick<LabelledItem, 'label' | 'text'>[]): string =>
  entries.map(({ label, text }) => (label === undefined ? text : `${label}=${text}`)).join(', ');

/** Gives each value of a question another text, and returns the fields that have changed. */
export type Rewrite = (change: (text: string) => string) => Input;

/** Rewrites the lists in the fields `flags`. */
export const rewriteLists =
  (form: Form, flags: readonly Flag[]): Rewrite =>
  (change) =>
    Object.fromEntries(
      flags.flatMap((flag) => {
        const entries = form.typed[flag] === undefined ? [] : readValues(form, flag, form.typed[flag]).entries;
        const changed = joinEntries(entries.map(({ label, text }) => ({ label, text: change(text) })));
        return changed === joinEntries(entries) ? [] : [[flag, changed]];
      }),
    );

/** The value for each of `names`, if the values have labels. */
export function matchLabels(flag: Flag, { entries }: Pick<Values, 'entries'>, names: readonly string[]) {
  if (entries.every(({ label }) => label === undefined)) return undefined;
  const owners = entries.map(({ label, text }) => {
    if (label === undefined) throw new InputError(flag, { kind: 'unnamed', found: text });
    const forms = [label.replaceAll(' ', '-'), label.replaceAll(' ', ''), toName(label)];
    const name = forms.map((each) => matchName(each, names)).find(Boolean);
    if (name === undefined) throw new InputError(flag, { kind: 'unknown-name', noun: 'process', found: label, names });
    return name;
  });
  requireDistinct(flag, owners);
  return names.map((name) => entries[owners.indexOf(name)]?.text);
}

/** Values without names are called A to Z, and then A2 to Z2. */
export const nameByPosition = (i: number): string => `${String.fromCodePoint(65 + (i % 26))}${i < 26 ? '' : 2}`;

/** The name of a node begins with a letter, so the label 2 is called P2. */
export const toName = (text: string): string => (isNumber(text) ? `P${text}` : text);

/**
 * A name may have several words, so `Mobile behind 3s` would be a name without an offset, and `Mobile behind=3s` a
 * clock that is ahead.
 */
export function refuseOffsetInName(flag: Flag, { label, text }: LabelledItem): void {
  const units = [...text.matchAll(/ [+-]?\d[\d.]* ?(\p{L}+)/gu)].map(([, unit = '']) => unit);
  const hasOffset =
    label === undefined
      ? /^\p{L}/u.test(text) &&
        (units.some(isTimeUnit) || / (?:ahead|behind)\b| (?:fast|slow) (?:by )?[+-]?\d/i.test(text))
      : / (?:behind|slow|late)(?: by)?$/i.test(label) && /^\+?[\d.]*[1-9][^:]*$/.test(text);
  if (hasOffset) throw new InputError(flag, { kind: 'offset-in-name', found: label ?? text });
}

/** In `PC slow=95`, "slow" may belong to the name, or make 95 an offset. */
export const isCalledSlow = ({ label = '' }: LabelledItem): boolean => / slow$/i.test(label);

/** In capital letters, as on the lab sheet. Every name that this function returns is also valid for a real node. */
export function parseNames(flag: Flag, texts: readonly string[]): readonly string[] {
  const names = texts.map((text) => {
    if (!/^[a-z][a-z0-9 _-]{0,30}$/i.test(text)) throw mismatch(flag, text, 'name');
    return text.toUpperCase().replaceAll(/[ _]/g, '-');
  });
  if (names.includes('CONSOLE')) throw new InputError(flag, { kind: 'reserved', name: 'CONSOLE' });
  requireDistinct(flag, names);
  return names;
}

export function parseInteger(flag: Flag, found: string, min: number, max: number, expected: Expected): number {
  const value = /^\d{1,9}$/.test(found) ? Number(found) : Number.NaN;
  if (!(value >= min && value <= max)) throw new InputError(flag, { kind: 'out-of-range', found, expected, min, max });
  return value;
}

/** Whether a question has plain numbers, which count as seconds. Zero needs no unit, so zeros alone do not decide. */
export const arePlain = (texts: readonly string[]): boolean =>
  texts.every((text) => isNumber(text) && !isTimestamp(text)) && texts.some(Number);

/** Some countries write the time 3:25 as 3.25. But `0.10` is a number of seconds, unless it stands beside `23.50`. */
export function askAboutDecimals(flag: Flag, texts: readonly string[], rewrite: Rewrite): void {
  const text = texts.find((each) => each.includes('.'));
  if (text === undefined || !texts.every((each) => /^(?:[01]?\d|2[0-3])(?:\.[0-5]\d)?$/.test(each))) return;
  if (texts.some((each) => Number(each) < 1) && texts.every((each) => Number(each) < 23)) return;
  const asTime = (each: string): string => (texts.includes(each) ? Number(each).toFixed(2).replace('.', ':') : each);
  const asNumber = (each: string): string => (texts.includes(each) && each.includes('.') ? `${each}0` : each);
  throw new InputError(flag, { kind: 'decimal-time', text, meanings: [rewrite(asTime), rewrite(asNumber)] });
}
