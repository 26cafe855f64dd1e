/**
 * Follows a chapter from top to bottom as a reader does, and generates its outputs and diagrams.
 *
 * | In the chapter | Meaning |
 * |---|---|
 * | a `sh` block, `npx lockstep ...` in the text, or `npm start` in a table | commands to run |
 * | a `yaml` block | a scenario, which is saved under its name |
 * | a `python` block | the reader's program, or methods that replace its own |
 * | a `python` block that begins with `# NAME.py` | a file of that name |
 * | a `diff` block that begins with `# NAME.py` | one line of that file, and its replacement |
 * | `<!-- output -->` and a `text` block | the whole last output |
 * | `<!-- output: PATTERN -->` and a `text` block | the parts of the last output that the regular expression matches |
 * | `<!-- live output -->` and a `text` block | lines of the last output, apart from their numbers |
 * | an SVG picture | the diagram of the last exercise, or of the last failure of `check` |
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import { lockstep } from '../run-command.ts';

export const chapters = readdirSync('docs')
  .filter((name) => /^\d-.*\.md$/.test(name))
  .map((name) => `docs/${name}`);

export interface Reader {
  /** The current folder. */
  folder(): string;
  /** Returns the output, or `undefined` if this reader skips the command. Its outputs and pictures then stay. */
  run(command: string): Promise<{ readonly code: number; readonly out: string } | undefined>;
  editProgram?(methods: string): void;
  expectLiveOutput?(command: string, lines: readonly string[]): Promise<void>;
}

const stepPattern =
  /^(?:<!-- (?<marker>output: [^\n]*|output|live output) -->\n)?```(?<language>\w+)\n(?<code>.*?)^```$|`(?<inline>npx lockstep [^`]+|npm start(?=` \|))`|\]\((?<picture>pictures\/[\w-]+\.svg)\)/gms;

/** The arguments of a command that starts with `npx lockstep`. */
export const argumentsOf = (command: string): string[] =>
  (command.match(/"[^"]*"|\S+/g) ?? []).slice(2).map((word) => word.replaceAll('"', ''));

/** Replaces each method of the class that `code` defines, and adds the others. A whole program replaces everything. */
export function applyMethods(source, code) {
  if (/^class /m.test(code)) return code;
  const method = (name) => new RegExp(`^ {4}def (${name})\\(.*\\n(?: {8}.*\\n)+`, 'gm');
  return [...code.matchAll(method('\\w+'))].reduce(
    (text, [definition, name]) =>
      method(name).test(text) ? text.replace(method(name), definition) : text.replace(/\n\nrun\(/, `\n${definition}$&`),
    source,
  );
}

function applyDiff(path: string, diff: string): string {
  const [, before, after] = /^-(.*)\n\+(.*)/m.exec(diff);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(before);
  return text.replace(before, after);
}

/** GitHub does not wrap a code block, and a sentence can have 200 characters. */
const wrap = (line: string): string =>
  line.length <= 110 ? line : line.replace(/(.{1,100})(?: +|$)/g, '$1\n    ').trimEnd();

function excerptOf(output: string, pattern: string): string {
  const matches = [...output.matchAll(new RegExp(pattern, 'gm'))];
  expect(matches, `${pattern} matches nothing in:\n${output}`).not.toEqual([]);
  const parts = matches.flatMap(({ 0: text, index }, i) => {
    const before = matches[i - 1];
    const hasGap = before !== undefined && output.slice(before.index + before[0].length, index).trim() !== '';
    return [...(hasGap ? ['...'] : []), ...text.trimEnd().split('\n').map(wrap)];
  });
  return parts.join('\n');
}

/** Without a width, a page would stretch the picture. */
async function drawExercise(command: string, folder: string): Promise<string> {
  const report = join(folder, 'picture.html');
  await lockstep(...argumentsOf(command), '--report', report);
  const [svg, width, height] =
    /<svg [^>]*?viewBox="\S+ \S+ (\d+) (\d+)".*<\/svg>/s.exec(readFileSync(report, 'utf8')) ??
    expect.fail('no diagram');
  return `${svg.replace('<svg', `<svg width="${width}" height="${height}"`)}\n`;
}

/** Keeps the right half of the plot, because the texts of the whole would be too small on a page. */
function readFailureDiagram(output: string, folder: string): string {
  const [path] = /failures\/\S+\.svg/.exec(output) ?? expect.fail(`no diagram is named in:\n${output}`);
  const svg = readFileSync(join(folder, path), 'utf8');
  const [plot, left, width, height] =
    /<svg x="(\d+)" width="(\d+)" height="(\d+)">/.exec(svg) ?? expect.fail('no plot');
  const [, total] = /viewBox="\S+ \S+ (\d+)/.exec(svg);
  const half = Number(width) / 2;
  const isLeftOfHalf = (x) => Number(x) < half;
  return svg
    .replaceAll(/<text x="([\d.]+)"[^>]*"middle".*?<\/text>/g, (text, x) => (isLeftOfHalf(x) ? '' : text))
    .replace(plot, `<svg x="${left}" width="${half}" height="${height}" viewBox="${half} 0 ${half} ${height}">`)
    .replace(` ${total} `, ` ${Number(total) - half} `);
}

/** Fails if a command fails, or if an output or a picture is out of date. Vitest's `--update` writes them again. */
export async function followChapter(path: string, reader: Reader): Promise<void> {
  const page = readFileSync(path, 'utf8');
  const hint = 'Out of date. Run this test again with --update.';
  let [updated, position, command] = ['', 0, ''];
  let output: string | undefined;

  for (const { 0: text, index, groups } of page.matchAll(stepPattern)) {
    const { marker, language, code, inline, picture } = groups;
    for (command of language === 'sh' ? code.trim().split('\n') : inline === undefined ? [] : [inline]) {
      const result = await reader.run(command);
      output = result?.out;
      if (result !== undefined) expect(result.code, `${command}\n${output}`).toBe(/^FAIL /m.test(output) ? 1 : 0);
    }
    if (language === 'yaml') writeFileSync(join(reader.folder(), `${/^name: (.*)/m.exec(code)?.[1]}.yaml`), code);
    const [, file] = /^# (\w+\.py)\n/.exec(code ?? '') ?? [];
    if (file !== undefined) {
      const saved = join(reader.folder(), file);
      writeFileSync(saved, language === 'diff' ? applyDiff(saved, code) : code);
    } else if (language === 'python') reader.editProgram?.(code);
    if (language === 'text') expect(marker, `This output has no marker, so nothing tests it:\n${code}`).toBeDefined();
    const show = (shown: string): void => {
      updated += `${page.slice(position, index)}<!-- ${marker} -->\n\`\`\`text\n${shown}\n\`\`\``;
      position = index + text.length;
    };
    if (output === undefined) continue;
    if (marker === 'live output') await reader.expectLiveOutput?.(command, code.trimEnd().split('\n'));
    else if (marker === 'output') show(output.trimEnd());
    else if (marker !== undefined) show(excerptOf(output, marker.replace('output: ', '')));
    if (picture === undefined) continue;
    const isExercise = argumentsOf(command)[0] === 'exercise';
    const svg = isExercise ? await drawExercise(command, reader.folder()) : readFailureDiagram(output, reader.folder());
    await expect(svg, hint).toMatchFileSnapshot(resolve('docs', picture));
  }
  await expect(updated + page.slice(position), hint).toMatchFileSnapshot(resolve(path));
}
