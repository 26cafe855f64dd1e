/** Splits every list of a question, whatever its items are. */

export interface Item {
  readonly text: string;
  /** What stands between this item and the one before, such as `, ` or ` -> `. */
  readonly joiner: string;
}

/** Gives one form to what keyboards and word processors write in several, and drops the quotes of a shell. */
export const normalise = (raw: string): string =>
  raw
    .replaceAll(/[⁺⁻]?[⁰¹²³⁴-⁹]+/g, '^$&')
    .normalize('NFKC')
    .replaceAll(/[−–—]/g, '-')
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/ +/g, ' ')
    .trim()
    .replace(/^"([^"]*)"$/, '$1');

const group = String.raw`\([^()]*\)|\[[^[\]]*\]|\{[^{}]*\}|<[^<>-][^<>]*>|⟨[^⟨⟩]*⟩`;
const arrow = '<?[-=]{1,3}>|[→⇒⟶➔➝↔]';
const separator = String.raw`[,;\n\t、]|${arrow}|(?<=[\s,])(?:and|then|&)(?=\s)`;
const itemEnds = new RegExp(`${group}|(?<joiner>(?: ?(?:${separator}) ?)+)`, 'gi');
const wordEnds = new RegExp(`${group}|(?<joiner>(?:${separator}|[ >])+)`, 'gi');
const wholeGroup = new RegExp(`^(?:${group})$`);

export const isArrow = (joiner: string): boolean => new RegExp(`>|${arrow}`).test(joiner);

/** The text between the brackets, if they enclose all of `text`. */
export const insideBrackets = (text: string): string | undefined =>
  wholeGroup.test(text) ? text.slice(1, -1).trim() : undefined;

/** A set or a list may stand in brackets. Angle brackets are only for pairs and vectors. */
export const unwrap = (text: string): string => (text.startsWith('<') ? text : (insideBrackets(text) ?? text));

/** For a list of lists. A new line or a semicolon ends a row. */
export const splitRows = (text: string): readonly string[] =>
  text.split(/[;\n]/).flatMap((row) => (/[^\s,]/.test(row) ? row.trim() : []));

function splitAt(ends: RegExp, typed: string): readonly Item[] {
  // The full stop of a sentence, which is neither a tick nor part of p.m.
  const text = typed.replace(/(?<=[\p{L}\d)\]}>])(?<!\.m)\.$/iu, '');
  const cuts = [...text.matchAll(ends)].filter(({ groups }) => groups?.joiner !== undefined);
  return [undefined, ...cuts]
    .map((cut, i) => ({
      text: text.slice(cut === undefined ? 0 : cut.index + cut[0].length, cuts[i]?.index).trim(),
      joiner: cut?.[0] ?? '',
    }))
    .filter((item) => item.text !== '');
}

/** For items that have no spaces. A space or `>` then also separates them. */
export const splitWords = (text: string): readonly Item[] => splitAt(wordEnds, text);

const shapeOf = (word: string): string => word.replaceAll(/[+-]?\d[\d.]*/g, '0').replace(/^\p{L}(?=$|=)/u, 'A');

/**
 * Items are separated by lines, tabs, commas, semicolons, arrows or "and", except inside brackets. A list without any
 * of these may have spaces, if all its items look alike: `3 5 0` is a list, but `Node 1` and `20 ms` are not.
 */
export function splitList(text: string): readonly Item[] {
  const items = splitAt(itemEnds, text);
  const words = items.length === 1 ? splitWords(text.replaceAll(/ ?= ?|: /g, '=')) : [];
  const areAlike = new Set(words.map((word) => shapeOf(word.text))).size === 1;
  return words.length > 1 && areAlike && !words.some(({ joiner }) => isArrow(joiner)) ? words : items;
}

/** Joins each item that `continues` to the one before. */
export function groupItems<T>(items: readonly T[], continues: (item: T, before: T) => boolean): T[][] {
  const starts = items.flatMap((item, i) => (i > 0 && continues(item, items[i - 1] ?? item) ? [] : i));
  return starts.map((start, i) => items.slice(start, starts[i + 1]));
}

export interface Entry extends Item {
  readonly label: string | undefined;
}

/** `X=6:10`, `X: 6:10`, `P1:10`, `X(6:10)`, `X - 6:10` and `Node 1 6:10`. In `Node 1`, the number is part of the name. */
const labelled = [
  /^([^=]+?) ?= ?(.*)$/s,
  /^(\p{L}[^:]*?(?= ?: )|\d+(?= ?: )|\p{L}+(?=:)|\p{L}+\d+(?=:(?!0\d$).)) ?:(.*)$/su,
  /^(\p{L}[^(]*?) ?\(([+-]?\d.*)\)$/su,
  /^(\p{L}[\p{L}\d]*(?: \d+| \p{L})?) (?:- (?=\d+:))?([+-]?\d[\d.]*(?::\d| ?\p{L}).*)$/su,
  /^(\p{L}|\p{L}+\d+) ([+-]?\d.*)$/su,
];

/** Splits a list whose items may have labels. */
export const splitEntries = (text: string): readonly Entry[] =>
  splitList(text.replaceAll(/ ?[:=] ?\t+ ?/g, '=')).map(({ text: item, joiner }) => {
    const [, label, value = item] = labelled.map((form) => form.exec(item)).find(Boolean) ?? [];
    return { label: label?.trim(), text: value.trim(), joiner };
  });

/** A comma at the end of a line, or before "and", is still a comma. */
export const kindOf = ({ joiner }: Item): string =>
  isArrow(joiner) ? '>' : ([';', ',', '\n\n', '\n', '\t'].find((mark) => joiner.includes(mark)) ?? joiner.trim());

/** Two items without labels: a whole number and any value, or a name and a value that is no name. */
const canBePair = (pair: readonly Entry[]): boolean =>
  pair.every(({ label }) => label === undefined) &&
  /^(?:\d{1,4}\n.+|\p{L}.*\n\P{L}.*)$/u.test(pair.map(({ text }) => text).join('\n'));

/** The lines of a list, if there are several and each could be a label and its value. */
export function findLinesOfTwo(items: readonly Entry[]): readonly Entry[] | undefined {
  const lines = groupItems(items, ({ joiner }) => !joiner.includes('\n'));
  if (lines.length < 2 || !lines.every((line) => line.length === 2 && canBePair(line))) return undefined;
  return lines.flatMap(([a, b]) => (a && b ? { ...b, label: a.text } : []));
}

const countUp = (all: readonly string[]): boolean => [0, 1].some((n) => all.every((_, i) => all.includes(`${n + i}`)));

/**
 * A second kind of separator means structure. Finds the kind that divides a list into groups of a label and its value.
 * That reading is certain if the labels cannot be values, or if an arrow or a tab follows numbers that identify the
 * groups. Numbers do so if they count the groups, or if the labels of the field `areIds`. A new line is
 * no second kind if nothing suggests a table, or if all the numbers count up, as in `1, 2` above `3, 4`.
 */
export function findPairs(items: readonly Entry[], areIds = false) {
  const kinds = new Set(items.slice(1).map(kindOf));
  const hasOneMark = [...kinds].filter((kind) => !kind.includes('\n')).length < 2;
  for (const kind of kinds) {
    const groups = groupItems(items, (item) => kindOf(item) === kind);
    const pairs = groups.filter(({ length }) => length > 1);
    const keys = pairs.map(([key]) => key?.text ?? '');
    if (!pairs.every(canBePair)) continue;
    const [binds, areNames] = [['>', '\t'].includes(kind), keys.some((key) => /^\D/.test(key))];
    const identify = keys.length > 1 && (areIds || countUp(keys));
    const isRegular = keys.length > 1 && (binds ? keys.length : new Set(keys).size) === groups.length;
    const areTimes = pairs.every(([, value]) => /:|^(?!,\d).*\d ?\p{L}/su.test(`${value?.joiner}${value?.text}`));
    const isCertain = (binds && (areNames || identify)) || (isRegular && (areNames || areTimes));
    const mayBeTable =
      kind === '\t' || (binds && pairs.every(([, value]) => keys.every((key) => +key < Number(value?.text))));
    const runsOverLines = hasOneMark && (countUp(items.map(({ text }) => text)) || !(identify || mayBeTable));
    if (!isCertain && (!isRegular || runsOverLines)) continue;
    const entries = groups.flatMap(([a, b]) => (a && b ? { ...a, label: a.text, text: b.text } : (a ?? [])));
    return { entries, isCertain, isLikely: (isCertain || identify) && !(runsOverLines && identify) };
  }
  return undefined;
}
