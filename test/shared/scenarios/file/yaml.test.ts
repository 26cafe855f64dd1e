/** The limit on the nesting of YAML. */
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseSource } from '../../../../shared/scenarios/file/source.ts';
import { parseYaml } from '../../../../shared/scenarios/file/yaml.ts';

const linesOf = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, i) => line(i)).join('\n');
const read = (text: string) => parseSource(text, 's.yaml', 'scenario');
const tooDeepIn = (line: number) => ({
  ok: false,
  error: `s.yaml, line ${line}: lists and mappings are nested too deeply: the limit is 64 levels`,
});

describe.each<[string, (levels: number) => string]>([
  ['[[[', (levels) => `${'['.repeat(levels)}x${']'.repeat(levels)}`],
  ['{a: {', (levels) => `${'{a: '.repeat(levels)}x${'}'.repeat(levels)}`],
  ['{{{', (levels) => `${'{'.repeat(levels)}x${'}'.repeat(levels)}`],
  ['[a: [', (levels) => `${'[a: '.repeat(levels / 2)}${levels % 2 === 0 ? 'x' : '[]'}${']'.repeat(levels / 2)}`],
  ['- - -', (levels) => `${'- '.repeat(levels)}x`],
  ['? ? ?', (levels) => `${'? '.repeat(levels)}x`],
  ['- - a: [', (levels) => `${'- '.repeat(levels - 2)}a: [x]`],
])('nesting by %s', (_, nest) => {
  it('may have 64 levels', () => expect(read(nest(64)).ok).toBe(true));
  it.each([65, 200_000])('may not have %i levels', (levels) => expect(read(nest(levels))).toEqual(tooDeepIn(1)));
});

it.each<[string, (levels: number) => string, number]>([
  ['indentation', (levels) => linesOf(levels, (i) => `${' '.repeat(i)}a:`), 65],
  ['no-break spaces', (levels) => linesOf(levels, (i) => `${'\u00a0'.repeat(i)}a:`), 65],
  ['aliases', (levels) => linesOf(levels - 1, (i) => `- &a${i + 1} [${i === 0 ? '' : `*a${i}`}]`), 64],
])('names the line at which nesting by %s becomes too deep', (_, nest, line) => {
  expect(read(nest(64)).ok).toBe(true);
  expect(read(nest(65))).toEqual(tooDeepIn(line));
  expect(read(nest(500))).toEqual(tooDeepIn(line));
});

it.each([
  ['brackets that never close', '['.repeat(100), 1],
  ['a second document', `a: 1\n---\n${'['.repeat(100)}`, 3],
])('calls %s too deep', (_, text, line) => expect(read(text)).toEqual(tooDeepIn(line)));

const brackets = '[{- ? '.repeat(100);

it.each([
  ['quoted text', `a: "${brackets}"\nb: '${brackets}'`],
  ['plain text', `a: x${brackets}`],
  ['a block of text', `a: |\n${linesOf(100, (i) => `${' '.repeat(i + 1)}- [`)}`],
  ['a comment', `# ${brackets}\na: 1 # ${brackets}`],
  ['neighbouring collections', linesOf(100, (i) => `- a${i}: [{b: []}]`)],
  ['an anchor that was replaced', `- &a ${'['.repeat(63)}${']'.repeat(63)}\n- &a x\n- [[*a]]`],
  ['an empty file', ''],
])('counts no levels in %s', (_, text) => expect(read(text)).toMatchObject({ ok: true, value: parse(text) }));

it.each([
  ['a: 1\nb: c: d', /^line 2: Nested mappings/],
  ['a: 1\n---\nb: 2', /^line 2: found a second document/],
  [`\n\n${'['.repeat(100)}`, /^line 3: .* nested too deeply/],
])('names the line in the error for %j', (text, message) => expect(() => parseYaml(text, {})).toThrow(message));
