/** Reads the bytes of a scenario file: its YAML or JSON syntax, and the line of each mistake. */
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Pair,
  visit,
  type YAMLMap,
} from 'yaml';
import { decodeText, hasStrayBytes, notUtf8, replacementCharacter } from '../../formats/text.ts';
import { readScenario, type ScenarioReadResult } from './reader.ts';
import { foldKey, type Mistake, type Path, quote } from './values.ts';
import { parseYaml, YamlError } from './yaml.ts';

const maxMebibytes = 4;
export const maxScenarioBytes = maxMebibytes * 2 ** 20;
const maxPrintedMistakes = 50;

/** A mistake, and its index in the text. */
interface LocatedMistake {
  readonly offset: number;
  readonly message: string;
}

/** `text` is the decoded file. `error` lists the mistakes, one on each line. */
export type ScenarioSourceResult =
  | (Extract<ScenarioReadResult, { ok: true }> & { readonly text: string })
  | { readonly ok: false; readonly error: string };

/** `path` names the file in messages. */
export function readScenarioSource(bytes: Uint8Array, path: string): ScenarioSourceResult {
  if (bytes.length > maxScenarioBytes)
    return { ok: false, error: `${path} is too large: a scenario file may have up to ${maxMebibytes} MiB` };
  const source = parseSource(decodeText(bytes), path, 'scenario', hasStrayBytes(bytes));
  if (!source.ok) return source;
  const read = readScenario(source.value);
  if (read.ok) return { ...read, text: source.text };
  return {
    ok: false,
    error: source.describe(read.errors.map((message, i) => ({ path: read.paths[i] ?? [], message }))),
  };
}

/** A file without a syntax error. */
export interface Source {
  readonly ok: true;
  readonly value: unknown;
  readonly text: string;
  /** Lists mistakes in the value, one on each line, with the name of the file and the line. */
  readonly describe: (mistakes: readonly Mistake[]) => string;
}

/**
 * Parses YAML or JSON. In messages, `path` names the file, and `subject` is what it should contain. If the file
 * `hadStrayBytes`, they must all be in comments.
 */
export function parseSource(
  written: string,
  path: string,
  subject: string,
  hadStrayBytes = false,
): Source | { readonly ok: false; readonly error: string } {
  // Text that was copied from a web page or a PDF has no-break spaces, which YAML does not accept as indentation. A
  // Markdown code fence around the text is replaced by empty lines, so that the line numbers do not change.
  const text = written
    .replaceAll(/\r\n?/g, '\n')
    .replace(/^(\s*)```\w* *(\n.*\n)```\s*$/s, '$1$2')
    .replaceAll(/^[ \u00a0]+|[:,-]\u00a0/gm, (found) => found.replaceAll('\u00a0', ' '));
  const lineCounter = new LineCounter();
  const format = (mistakes: readonly LocatedMistake[]): string => {
    const sorted = mistakes.toSorted((a, b) => a.offset - b.offset);
    const lines = sorted
      .slice(0, maxPrintedMistakes)
      .map(({ offset, message }) => `${path}, line ${lineCounter.linePos(offset).line || 1}: ${message}`);
    const more = sorted.length - lines.length;
    return [...lines, ...(more > 0 ? [`${path}: ${more} more mistakes`] : [])].join('\n');
  };
  const failure = (mistakes: readonly LocatedMistake[]) => ({ ok: false, error: format(mistakes) }) as const;
  if (text.includes('\0')) return { ok: false, error: `${path}: ${notUtf8}` };
  const isUndecoded = (part: string): boolean => hadStrayBytes && part.includes(replacementCharacter);
  let document: Document;
  try {
    // The library's own check for repeated keys takes quadratic time.
    document = parseYaml(text, { lineCounter, uniqueKeys: false, logLevel: 'error' });
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return failure([parseMistake(error, text, subject, isUndecoded)]);
  }
  const structural = structuralMistakes(document, isUndecoded);
  if (structural.length > 0) return failure(structural);
  const offsetOf = createLocator(document);
  const describe: Source['describe'] = (mistakes) =>
    format(
      mistakes.map(({ path: at, message }) => ({
        offset: offsetOf(at),
        message: message + commaHint(document, text, at),
      })),
    );
  try {
    return { ok: true, value: document.toJS(), text, describe };
  } catch (error) {
    return failure([{ offset: 0, message: `this is not valid YAML: ${(error as Error).message}` }]);
  }
}

type TextTest = (text: string) => boolean;

function parseMistake(
  { code, reason, offset }: YamlError,
  text: string,
  subject: string,
  isUndecoded: TextTest,
): LocatedMistake {
  if (code === 'TOO_DEEP') return { offset, message: reason };
  if (code === 'MULTIPLE_DOCS')
    return { offset, message: `found a second document, expected one ${subject} in a file` };
  const [line = ''] = text.slice(offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1).split('\n', 1);
  if (isUndecoded(line)) return { offset, message: notUtf8 };
  const context = line.trim() === '' ? '' : ` in ${quote(line.trim())}`;
  return { offset, message: `found a syntax error${context}, expected YAML or JSON: ${reason.slice(0, 200)}` };
}

/**
 * Finds stray bytes, repeated keys, and unknown or circular aliases. `document.toJS()` would hide these mistakes, or report them
 * without a line number.
 */
function structuralMistakes(document: Document, isUndecoded: TextTest): readonly LocatedMistake[] {
  const mistakes: LocatedMistake[] = [];
  const anchors = new Set<string>();
  visit(document, (_, node, ancestors) => {
    if (!isNode(node)) return;
    if (isScalar(node) && isUndecoded(String(node.value))) mistakes.push({ offset: startOf(node), message: notUtf8 });
    if (node.anchor !== undefined) anchors.add(node.anchor);
    if (isAlias(node) && !anchors.has(node.source))
      mistakes.push({
        offset: startOf(node),
        message: `found the alias ${quote(`*${node.source}`)} without an anchor: put text that begins with * in quotes`,
      });
    if (isAlias(node) && ancestors.some((outer) => isNode(outer) && outer.anchor === node.source))
      mistakes.push({
        offset: startOf(node),
        message: `found the alias ${quote(`*${node.source}`)} inside its own anchor, expected it after that value`,
      });
    const keys = new Set<string>();
    for (const { key } of isMap(node) ? node.items : []) {
      if (!isScalar(key)) continue;
      const name = String(key.value);
      if (keys.has(name))
        mistakes.push({ offset: startOf(key), message: `found the key ${quote(name)} twice, expected each key once` });
      if (name === '__proto__')
        mistakes.push({
          offset: startOf(key),
          message: 'found the key "__proto__", expected a name that begins with a letter',
        });
      keys.add(name);
    }
  });
  return mistakes;
}

const startOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);

/**
 * Returns a function that finds the position of a path in the text. If the value is absent, it uses the nearest
 * enclosing value.
 */
function createLocator(document: Document): (path: Path) => number {
  const indexes = new Map<YAMLMap, ReadonlyMap<string, Pair>>();
  const pairOf = (map: YAMLMap, key: string): Pair | undefined => {
    const index =
      indexes.get(map) ??
      new Map([foldKey, String].flatMap((form) => map.items.map((pair) => [form(String(pair.key)), pair] as const)));
    indexes.set(map, index);
    return index.get(key) ?? index.get(foldKey(key));
  };
  return (path) => {
    let node: unknown = document.contents;
    let offset = startOf(node);
    for (const key of path) {
      const pair: Pair | undefined = isMap(node) ? pairOf(node, String(key)) : undefined;
      node = isSeq(node) ? node.items[Number(key)] : pair?.value;
      offset = startOf(pair?.key ?? node) || offset;
    }
    return offset;
  };
}

/**
 * In `[3s partition kmc,mit/sols]`, YAML ends the first list item at the comma. Returns a hint about that mistake, if
 * it applies.
 */
function commaHint(document: Document, text: string, path: Path): string {
  const [field, index] = path.slice(-2);
  const lines = field === 'timeline' || field === 'links' ? document.getIn(path.slice(0, -1)) : undefined;
  const item = isSeq(lines) && lines.flow ? lines.items[Number(index)] : undefined;
  const isCut =
    isScalar(item) && item.type === 'PLAIN' && /^,\S/.test(text.slice(item.range?.[1], (item.range?.[1] ?? 0) + 2));
  return isCut ? ' (inside [ ], a comma ends the line: put the line in quotes)' : '';
}
