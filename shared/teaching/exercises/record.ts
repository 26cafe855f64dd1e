/**
 * The HTML document that a student prints and hands in: the lab record with all its tasks, or the report of one task or
 * of a run. It has no script and loads nothing.
 */

import { element, escapeXml } from '../../diagrams/markup.ts';
import { nameFile, type Signature, writeBlanks } from './signature.ts';

/** How the run was made. */
export interface ReportSource {
  readonly command: string;
  /** For example: `in the simulator`. A calculation has none. */
  readonly runtime: string | undefined;
  readonly release: string;
}

/** Tells a student how to improve a program's output. */
export interface OutputRemark {
  readonly fact: string;
  readonly advice: string;
  /** The line to write. */
  readonly code?: string;
}

/** One task of a record. */
export interface RecordTask {
  readonly title: string;
  /** What the list of contents says about it. */
  readonly outcome: string;
  /** The student sees it before the record is saved. It is no part of the document. */
  readonly outputRemark?: OutputRemark | undefined;
  /** HTML. */
  readonly sections: readonly string[];
  /** Only the report of a single task shows the command. A question with a mistake has none. */
  readonly source: ReportSource | undefined;
  /** A program that several tasks share. The record has it once, after the tasks. */
  readonly program?: Pick<RecordTask, 'title' | 'outcome' | 'sections'>;
}

export const recordTitle = 'Lab record';

/** The web UI prints the record, and its Content Security Policy forbids `style` attributes. */
const fontSizes = Array.from({ length: 99 }, (_, i) => `.size-${i + 1}{font-size:${i + 1}%}`).join('');

const style = `
body { max-width: 720px; margin: 32px auto; padding: 0 16px; color: #1b2330; background: white; font: 14px/1.4 system-ui, sans-serif; }
h1 { margin: 0 0 14px; font-size: 1.6em; }
h2 { margin: 18px 0 6px; border-bottom: 1px solid #c9ced6; font-size: 1.1em; }
h3 { margin: 11px 0 4px; color: #4a5362; font-size: 1em; font-style: italic; font-weight: 400; }
h1, dd, p, td { overflow-wrap: anywhere; }
h1, h2, h3 { break-after: avoid; break-inside: avoid; }
article + article, table ~ article { margin-top: 64px; }
article.program { break-inside: avoid; }
table { width: 100%; margin-top: 24px; border-collapse: collapse; }
th, td { padding: 6px 16px 6px 0; border-bottom: 1px solid #c9ced6; text-align: left; vertical-align: top; }
td:first-child { width: 42%; }
.failing-run { margin-top: 6px; font-size: 0.9em; }
.failing-run tr { break-inside: avoid; }
.failing-run :is(th, td) { width: auto; padding: 1px 8px 1px 0; white-space: nowrap; }
.failing-run td:is(.input, :last-child) { white-space: pre-wrap; }
p, pre, figure, dl { margin: 6px 0; }
pre, code { font: 12px/1.4 ui-monospace, Menlo, Consolas, monospace; white-space: pre-wrap; overflow-wrap: anywhere; }
pre.short-lines { columns: 2; }
.table { display: block; white-space: pre; overflow-x: auto; }
${fontSizes}
dl { display: flex; flex-wrap: wrap; gap: 0 32px; }
dl div { display: flex; gap: 0.5em; }
dt { font-weight: 600; white-space: nowrap; }
dd { margin: 0; white-space: pre-line; }
figure, section, footer { break-inside: avoid; }
svg { display: block; width: 100%; max-height: 215mm; }
svg.chart { max-width: 420px; }
figure.wide + figure, section + figure.wide { margin-top: 12px; }
figure.wide > svg { width: 100%; }
.changes { margin-top: 0; }
.changes tr { break-inside: avoid; }
.changes :is(th, td) { padding-block: 1px; }
.changes :is(th, td):not(:last-child) { width: 1%; white-space: nowrap; text-align: right; }
.own-note { padding-left: 10px; border-left: 3px solid #6b7480; white-space: pre-wrap; break-before: avoid; }
figcaption, footer, .note { color: #4a5362; font-size: 0.9em; }
footer { margin-top: 13px; break-before: avoid; }
footer code { display: block; }
.blanks { display: flex; gap: 24px; }
.blanks b { flex: 1; font-weight: 400; overflow-wrap: anywhere; }
.blanks span { display: flex; gap: 0.4em; flex: 1; border-bottom: 1px solid #6b7480; }
.blanks span:not(:last-child) { flex: 1.7; }
@media screen and (max-width: 600px) {
  pre.scrolls { white-space: pre; overflow-x: auto; }
}
@media print {
  body { max-width: none; margin: 0; padding: 0; font-size: 9pt; line-height: 1.3; }
  pre, code { font-size: 8pt; line-height: 1.2; }
  p, pre, figure, dl { margin: 4px 0; }
  th, td { padding-block: 3px; }
  svg { width: 85%; }
  h2 { margin-top: 11px; }
  h1 { margin-bottom: 8px; }
  article + article, table ~ article { margin-top: 28px; }
  .table { overflow-x: visible; white-space: pre-wrap; }
  /* Firefox and WebKit ignore break-after, so a heading reserves the space for three lines below it. */
  :is(h1, h2, h3)::after { content: ''; display: block; height: 4.5em; margin-bottom: -4.5em; }
}
`;

export const tag = (name: string, text: string, className?: string): string =>
  element(name, className === undefined ? {} : { class: className }, escapeXml(text));

/** A heading and its HTML, which stay on one page if they fit. */
export const keepTogether = (heading: string, ...parts: readonly string[]): string =>
  ['<section>', heading, ...parts, '</section>'].join('\n');

export const writeGiven = (given: readonly (readonly [label: string, value: string])[]): string =>
  `<dl>${given.map(([label, value]) => `<div>${tag('dt', `${label}:`)}${tag('dd', value)}</div>`).join('')}</dl>`;

const writeSource = ({ command, runtime, release }: ReportSource): string =>
  `<footer>${runtime === undefined ? 'Calculated' : `Run ${escapeXml(runtime)}`} with Lockstep ${escapeXml(release)}: ${tag('code', command)}</footer>`;

const writeEntry = (
  { title, sections }: RecordTask,
  before: readonly string[] = [],
  after: readonly string[] = [],
): string => ['<article>', tag('h1', title), ...before, ...sections, ...after, '</article>'].join('\n');

const writeContents = (heading: string, rows: readonly Pick<RecordTask, 'title' | 'outcome'>[]): readonly string[] =>
  rows.length === 0
    ? []
    : [
        '<table>',
        `<tr>${tag('th', heading)}<th>Result</th></tr>`,
        ...rows.map(({ title, outcome }) => `<tr>${tag('td', title)}${tag('td', outcome)}</tr>`),
        '</table>',
      ];

function writeParts(entries: readonly RecordTask[], blanks: string): readonly string[] {
  const programs = [...new Map(entries.flatMap(({ program }) => (program ? [[program.title, program]] : []))).values()];
  const release = entries.find(({ source }) => source !== undefined)?.source?.release;
  return [
    tag('h1', recordTitle),
    blanks,
    ...writeContents('Program', programs),
    ...writeContents('Task', entries),
    ...(release === undefined ? [] : [tag('p', `Written with Lockstep ${release}.`, 'note')]),
    ...entries.map((entry) => writeEntry(entry)),
    ...programs.flatMap(({ sections }) => ['<article class="program">', ...sections, '</article>']),
  ];
}

const quoteForCss = (text: string): string =>
  `"${text.replaceAll(/[^\p{L}\p{N} ,]/gu, (symbol) => `\\${symbol.codePointAt(0)?.toString(16)} `)}"`;

/** Firefox ignores the text in the margins. Its own header has the title, which names the student too. */
const writePageStyle = ({ Name, Number: number }: Signature): string => `
@page {
  margin: 14mm 16mm;
  @bottom-left { content: ${quoteForCss([Name, number].filter(Boolean).join(', '))}; font: 8pt system-ui, sans-serif; }
  @bottom-right { content: "Page " counter(page) " of " counter(pages); font: 8pt system-ui, sans-serif; }
}`;

export interface RecordDocument {
  /** That of a signed record is also the name of its file. */
  readonly title: string;
  /** CSS for the paper, and for the body. */
  readonly pageStyle: string;
  readonly style: string;
  /** HTML. */
  readonly body: string;
}

/** With several tasks, the first page has the student's name and the contents. */
export function layOutRecord(entries: readonly RecordTask[], signature?: Signature): RecordDocument {
  const only = entries.length === 1 ? entries[0] : undefined;
  const title = only?.title ?? recordTitle;
  const blanks = writeBlanks(signature ?? {});
  const parts =
    only === undefined
      ? writeParts(entries, blanks)
      : [writeEntry(only, [blanks], only.source && [writeSource(only.source)])];
  return {
    title: signature === undefined ? title : nameFile(title, signature),
    pageStyle: writePageStyle(signature ?? {}),
    style,
    body: ['<main>', ...parts, '</main>'].join('\n'),
  };
}

export const toHtml = (record: RecordDocument): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${tag('title', record.title)}
<style>${record.pageStyle}${record.style}</style>
</head>
<body>
${record.body}
</body>
</html>
`;

export const writeRecord = (entries: readonly RecordTask[]): string => toHtml(layOutRecord(entries));
