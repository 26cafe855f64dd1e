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

const shapeOf = (word: string): string =>
  word.replaceAll(/[+-]?\d[\d.]*/g, '0').replace(/^\p{L}$|^\p{L}[\p{L}\d_-]*(?==)/u, 'A');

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

export interface LabelledItem extends Item {
  readonly label: string | undefined;
}

/** `X=6:10`, `X: 6:10`, `P1:10`, `X(6:10)`, `X - 6:10`, `X time 6:10` and `Node 1 6:10`, whose 1 is in the name. */
const labelled = [
  /^([^=]+?) ?= ?(.*)$/s,
  /^(\p{L}[^:]*?(?= ?: )|\d+(?= ?: )|\p{L}+(?=:)|\p{L}+\d+(?=:(?!0\d$).)) ?:(.*)$/su,
  /^(\p{L}[^(]*?) ?\(([+-]?\d.*)\)$/su,
  /^(\p{L}[\p{L}\d]*(?: \d+| \p{L})?)(?: [Tt]ime| [Cc]lock)? (?:- (?=\d+:))?([+-]?\d[\d.]*(?::\d| ?\p{L}).*)$/su,
  /^(\p{L}|\p{L}+\d+) ([+-]?\d.*)$/su,
];

/** Splits a list whose items may have labels. */
export const splitEntries = (text: string): readonly LabelledItem[] =>
  splitList(text.replaceAll(/ ?[:=] ?\t+ ?/g, '=')).map(({ text: item, joiner }) => {
    const [, label, value = item] = labelled.map((form) => form.exec(item)).find(Boolean) ?? [];
    return { label: label?.trim(), text: value.trim(), joiner };
  });

/** A comma at the end of a line, or before "and", is still a comma. */
export const kindOf = ({ joiner }: Item): string =>
  isArrow(joiner) ? '>' : ([';', ',', '\n\n', '\n', '\t'].find((mark) => joiner.includes(mark)) ?? joiner.trim());

/** Two items without labels: a whole number and any value, or a name and a value that is no name. */
const canBePair = (pair: readonly LabelledItem[]): boolean =>
  pair.every(({ label }) => label === undefined) &&
  /^(?:\d{1,4}\n.+|\p{L}.*\n\P{L}.*)$/u.test(pair.map(({ text }) => text).join('\n'));

/** The lines of a list, if there are several and each could be a label and its value. */
export function findLinesOfTwo(items: readonly LabelledItem[]): readonly LabelledItem[] | undefined {
  const lines = groupItems(items, ({ joiner }) => !joiner.includes('\n'));
  if (lines.length < 2 || !lines.every((line) => line.length === 2 && canBePair(line))) return undefined;
  return lines.flatMap(([a, b]) => (a && b ? { ...b, label: a.text } : []));
}

const countUp = (all: readonly string[]): boolean => [0, 1].some((n) => all.every((_, i) => all.includes(`${n + i}`)));

/** A list, divided into groups by one kind of separator. `1 -> 140, 2 -> 134` has two groups for the arrow. */
interface Division {
  readonly items: readonly LabelledItem[];
  /** The kind of separator inside the groups. */
  readonly kind: string;
  readonly groups: readonly (readonly LabelledItem[])[];
  /** The groups that have more than one item. */
  readonly pairs: readonly (readonly LabelledItem[])[];
  /** The first item of each pair, which may be its label. */
  readonly keys: readonly string[];
  /** Whether the labels of this field are the ids of processes. */
  readonly areIds: boolean;
}

function divide(items: readonly LabelledItem[], kind: string, areIds: boolean): Division {
  const groups = groupItems(items, (item) => kindOf(item) === kind);
  const pairs = groups.filter(({ length }) => length > 1);
  return { items, kind, groups, pairs, keys: pairs.map(([key]) => key?.text ?? ''), areIds };
}

const separatorKindsOf = (items: readonly LabelledItem[]): readonly string[] => [
  ...new Set(items.slice(1).map(kindOf)),
];

/** An arrow or a tab binds a value to its label, as in `1 -> 140`. The comma in `1, 140` does not. */
const bindsValues = ({ kind }: Division): boolean => kind === '>' || kind === '\t';

/** A name cannot be a value: `K -> 140, L -> 134`. */
const hasNames = ({ keys }: Division): boolean => keys.some((key) => /^\D/.test(key));

/** The keys count the pairs, as in `1 -> 140, 2 -> 134`, or they are ids, as in the requests `4 -> 12, 2 -> 8`. */
const hasIdentifyingKeys = ({ keys, areIds }: Division): boolean => keys.length > 1 && (areIds || countUp(keys));

/** Every value has a colon or a unit: `3, 7:10; 5, 7:16`. `3,5s; 4,5s` may have decimal commas, and does not count. */
const hasTimesAsValues = ({ pairs }: Division): boolean =>
  pairs.every(([, value]) => /:|^(?!,\d).*\d ?\p{L}/su.test(`${value?.joiner}${value?.text}`));

/** Every group is a pair, unlike in `3, 140; 7, 134; 146`. Only bound keys may repeat, unlike in `3, 140; 3, 134`. */
function isRegular(division: Division): boolean {
  const { keys, groups } = division;
  const count = bindsValues(division) ? keys.length : new Set(keys).size;
  return keys.length > 1 && count === groups.length;
}

/** The pairs have tabs, or arrows that lead from small keys to larger values: `3 -> 140` above `7 -> 134`. */
function looksLikeTable(division: Division): boolean {
  const { kind, pairs, keys } = division;
  if (kind === '\t') return true;
  return bindsValues(division) && pairs.every(([, value]) => keys.every((key) => Number(key) < Number(value?.text)));
}

/**
 * The list has one kind of separator, and only breaks its lines. That is so if all its numbers count up, as in `1, 2`
 * above `3, 4`, or if nothing suggests labels, as in `140, 134` above `146, 148`.
 */
function runsOverLines(division: Division): boolean {
  const { items } = division;
  if (separatorKindsOf(items).filter((kind) => !kind.includes('\n')).length > 1) return false;
  if (countUp(items.map(({ text }) => text))) return true;
  return !hasIdentifyingKeys(division) && !looksLikeTable(division);
}

/** The keys can only be labels: `K -> 140`, `1 -> 140, 2 -> 134`, `K, 140; L, 134` and `3, 7:10; 5, 7:16`. */
function isCertain(division: Division): boolean {
  if (bindsValues(division) && (hasNames(division) || hasIdentifyingKeys(division))) return true;
  return isRegular(division) && (hasNames(division) || hasTimesAsValues(division));
}

/** The keys may be labels or values: `3, 140; 7, 134`. */
const isPossible = (division: Division): boolean => isRegular(division) && !runsOverLines(division);

/**
 * The keys are probably labels even in a list of ids: `1 -> 14, 2 -> 9`. But `1 -> 3` above `2 -> 4` is a ring that runs
 * over two lines.
 */
const isLikely = (division: Division): boolean =>
  hasIdentifyingKeys(division) ? !runsOverLines(division) : isCertain(division);

interface Pairs {
  readonly entries: readonly LabelledItem[];
  readonly isCertain: boolean;
  readonly isLikely: boolean;
}

/**
 * A second kind of separator means structure. Finds the first kind that divides a list into groups of a label and its
 * value. With `areIds`, the labels of the field are the ids of processes.
 */
export function findPairs(items: readonly LabelledItem[], areIds = false): Pairs | undefined {
  const division = separatorKindsOf(items)
    .map((kind) => divide(items, kind, areIds))
    .find((each) => each.pairs.every(canBePair) && (isCertain(each) || isPossible(each)));
  if (division === undefined) return undefined;
  const entries = division.groups.flatMap(([a, b]) => (a && b ? { ...a, label: a.text, text: b.text } : (a ?? [])));
  return { entries, isCertain: isCertain(division), isLikely: isLikely(division) };
}
