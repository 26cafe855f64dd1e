/**
 * A name or a title from a file or a URL stays text in everything that Lockstep writes: it adds no markup, formula,
 * line or host.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { printable } from '../../../../shared/core/text/printable.ts';
import { exportFormats } from '../../../../shared/histories/exports/formats.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { formatRunReport } from '../../../helpers/run-report.ts';

const run = runScenario(scenarios.find(({ name }) => name === 'lab-sheet-average'));
const checkResult = checkRun(run);
const count = run.scenario.nodes.length;
const plainNames = run.scenario.nodes.map(({ name }) => name);

const reported = ['=1+1', '<b>x</b>', 'a"b', 'a\nb', 'R&D'];
const special = [
  ...reported,
  ..."\r\t ;,#%:@+-'\\{}`$\u001b\u009b\u0000\u2028\u202e\uffff",
  '\ud800',
  'end',
  'constructor',
  '__proto__',
  '->>',
  '#59;',
  'é',
  '节点',
];
const text = fc
  .array(fc.oneof(fc.constantFrom(...special), fc.string({ unit: 'binary', maxLength: 2 })), { maxLength: 3 })
  .map((parts) => parts.join(''));
const examples = [
  reported,
  reported.toReversed(),
  ['a b', 'a-b', 'a#b'],
  ['', ' '],
  ['same'],
  ['constructor', '__proto__'],
].map((names) => [plainNames.map((_, i) => names[i % names.length])]);
const forAllNames = (check) =>
  fc.assert(fc.property(fc.array(text, { minLength: count, maxLength: count }), check), {
    seed: 1,
    numRuns: 200,
    examples,
  });

function renamed(names) {
  const nodes = run.scenario.nodes.map((node, i) => ({ ...node, name: names[i] }));
  const events = run.history.map((event) =>
    event.kind === 'node.started' ? { ...event, name: nodes.find(({ id }) => id === event.node).name } : event,
  );
  return { events, nodes, fromUs: run.from, untilUs: run.from + run.scenario.span };
}
const write = (format, names) => exportFormats[format].write(renamed(names)).text;
const hasControlCharacter = (line) => /[\p{Cc}\p{Cs}\u2028\u2029\uffff]/u.test(line);

it('CSV preserves each name apart from its control characters, and no field is a formula', () =>
  forAllNames((names) => {
    const rows = [[]];
    for (const [, quoted, bare, end] of `${write('csv', names)}\n`.matchAll(
      /(?:"((?:[^"]|"")*)"|([^",\r\n]*))([,\n])/gy,
    )) {
      rows.at(-1).push(bare ?? quoted.replaceAll('""', '"'));
      if (end === '\n') rows.push([]);
    }
    const { events, nodes } = renamed(names);
    expect(rows).toHaveLength(events.length + 2);
    for (const [i, event] of events.entries()) {
      const [, , , field, kind, , details] = rows[i + 1];
      const { name } = nodes.find(({ id }) => id === event.node);
      const escaped = [...name]
        .map((character) => ('\n\t'.includes(character) ? character : printable(character)))
        .join('');
      expect([escaped, `'${escaped}`]).toContain(field);
      expect(`${field}${details}`.split(/[\n\t]/).some(hasControlCharacter)).toBe(false);
      expect(field).not.toMatch(/^\s*[=+\-@]/);
      expect([kind, JSON.parse(details).name]).toEqual([event.kind, event.name]);
    }
  }));

it('SVG has the same elements for any names, and each name as the text of one', async () => {
  const elementsOf = (svg) => svg.match(/<[^\s>]*/g);
  const elements = elementsOf(write('svg', plainNames));
  await forAllNames((names) => {
    const svg = write('svg', names);
    expect(elementsOf(svg)).toEqual(elements);
    expect(svg).not.toMatch(/&(?!#\d+;)/);
    expect(svg.split('\n').some(hasControlCharacter)).toBe(false);
    const labels = [...svg.matchAll(/text-anchor="start"[^>]*>(.*)<\/text>/g)].map(([, label]) =>
      label.replaceAll(/&#(\d+);/g, (_, n) => String.fromCodePoint(n)),
    );
    expect(labels.toSorted()).toEqual(
      names
        .map(printable)
        .map((name) => ([...name].length > 32 ? `${[...name].slice(0, 31).join('')}…` : name))
        .toSorted(),
    );
  });
});

it('Mermaid has the same arrows for any names, and labels without syntax', async () => {
  const arrows = write('mermaid', plainNames)
    .split('\n')
    .slice(count + 1);
  await forAllNames((names) => {
    const lines = write('mermaid', names).split('\n');
    expect(lines.slice(count + 1)).toEqual(arrows);
    for (const { id, name } of renamed(names).nodes) {
      const [, label] = lines
        .find((line) => line.startsWith(`  participant n${id} as `))
        .match(/ as ((?:[\p{L}\p{M}\p{N} ._-]|#\d+;)+)$/u);
      expect(label.replaceAll(/#(\d+);/g, (_, n) => String.fromCodePoint(n))).toBe(
        name.trim() === '' ? `node ${id}` : printable(name),
      );
    }
  });
});

it.each(['shiviz', 'tsviz'])('%s has the same hosts and vectors for any names', async (format) => {
  /** Parses the log with the expression in its first line, and numbers the hosts. */
  function vectorsIn(log) {
    const [expression, , ...lines] = log.split('\n');
    expect(lines.filter((line) => hasControlCharacter(line) || /<[a-z/!?]/i.test(line))).toEqual([]);
    const entries = [...lines.join('\n').matchAll(new RegExp(expression, 'gm'))].map(({ groups }) => groups);
    expect(lines).toHaveLength(2 * entries.length);
    const hosts = [...new Set(entries.map(({ host }) => host))];
    return entries.map(({ host, clock }) => [
      hosts.indexOf(host),
      ...hosts.map((other) => JSON.parse(clock)[other] ?? 0),
    ]);
  }
  const vectors = vectorsIn(write(format, plainNames));
  await forAllNames((names) => void expect(vectorsIn(write(format, names))).toEqual(vectors));
});

it('the report has the same number of lines for any names and titles, and no control character', async () => {
  const reportOf = (names) => {
    const { events: history, nodes } = renamed(names);
    const scenario = { ...run.scenario, nodes, name: names[0], title: names[1], labSheet: undefined };
    const verdicts = checkResult.verdicts.map((verdict) => ({ ...verdict, detail: names.join() }));
    return formatRunReport({ ...run, scenario, history }, { ...checkResult, verdicts }, { withTranscript: true });
  };
  const { length } = reportOf(plainNames);
  await forAllNames((names) => {
    const lines = reportOf(names);
    expect([lines.length, lines.filter(hasControlCharacter)]).toEqual([length, []]);
  });
});
