/** The report of an exercise: one page with the input, the output, a labelled diagram and the arithmetic. */

import { expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { randomInteger, stream } from '../../../../shared/core/random.ts';
import { textWidth } from '../../../../shared/diagrams/labels.ts';
import { lightPalette } from '../../../../shared/diagrams/palette.ts';
import { timeAxisOf } from '../../../../shared/diagrams/time-axis.ts';
import { drawDiagram } from '../../../../shared/teaching/exercises/diagram.ts';
import { formatClock, formatSigned, pageColumns } from '../../../../shared/teaching/exercises/format.ts';
import { exerciseNames, exercises } from '../../../../shared/teaching/exercises/index.ts';
import { writeReport } from '../../../../shared/teaching/exercises/report.ts';
import { nameFile } from '../../../../shared/teaching/exercises/signature.ts';
import { solve } from '../../../helpers/unit/solve.ts';
import { formatWorkedLines, removeDates } from '../../../helpers/worked-lines.ts';

function reportOf(name, input) {
  const answer = solve(name, input);
  const html = writeReport(
    exercises[name],
    { ...answer.task, ...answer },
    {
      command: 'a <command>',
      runtime: 'in the simulator',
      release: '0.2.0',
    },
  );
  return { ...answer, html, arrows: html.match(/class="message received"/g)?.length ?? 0 };
}

const textOf = (html) =>
  html.replaceAll(/<[^>]*>/g, '\n').replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(code));

it.each(exerciseNames)('the report of %s has the whole answer, and loads nothing', (name) => {
  const { html, working, task, ...answer } = reportOf(name, exercises[name].example);
  for (const text of [
    removeDates(formatWorkedLines(answer)).join('\n'),
    ...working,
    ...task.given.flat(),
    'a <command>',
  ])
    expect(textOf(html)).toContain(text);
  expect(html).not.toMatch(/<script|<link|<img|src=|href=|@import|NaN|undefined|Infinity/);
});

it.each(exerciseNames)('the report of %s does not refer to a sheet that its reader may not have', (name) =>
  expect(reportOf(name).html).not.toMatch(/sheet/i),
);

it.each([
  ['berkeley', { clocks: 'A=23:50,B=0:10:30.5,C=-350ms' }, 2],
  ['berkeley', { clocks: `${'A'.repeat(31)}=-12h,B=+11.11111h,C=+0.1us,D=+1ms,E=0,F=0,G=0` }, 2],
  ['ring', { order: '9990-9999', initiator: '9990' }, 1],
  ['bully', { nodes: '12', initiator: '1' }, 0],
])('every table of %s with %j fits on the page', (name, input, count) => {
  const tables = [...reportOf(name, input).html.matchAll(/<span class="table size-(\d+)">([^<]*)/g)];
  expect(tables).toHaveLength(count);
  for (const [, percent, text] of tables)
    for (const line of textOf(text).split('\n')) expect((line.length * percent) / 100).toBeLessThanOrEqual(pageColumns);
});

it("labels Bully's diagram, and draws each message", () => {
  const { html, arrows } = reportOf('bully');
  const labels = textOf(html.slice(html.indexOf('<svg'), html.lastIndexOf('</svg>'))).split('\n');
  expect(labels).toEqual(
    expect.arrayContaining([
      'Process 5 (initiator)',
      'Process 10 (crashed)',
      'waits',
      'is coordinator',
      'OK (10)',
      'not delivered (6)',
    ]),
  );
  expect(arrows).toBe(28);
});

it('draws the messages of Bully one group after another, unless they are few or do not fit', () => {
  const hasTimeAxis = (input) => textOf(reportOf('bully', input).html).split('\n').includes('0 ms');
  expect([{ down: '9' }, { nodes: '3' }, { nodes: '30', initiator: '1' }].map(hasTimeAxis)).toEqual([
    false,
    true,
    true,
  ]);
});

it.each(lockNames)('with %s, each process enters once, and the diagram has each message', (algorithm) => {
  const { result, arrows } = reportOf('mutex', { algorithm, requests: '4,2,5' });
  expect(result.order.toSorted()).toEqual([2, 4, 5]);
  expect(arrows).toBe(result.total + Object.keys(result.messages).length);
});

it.each([
  ['bully', { nodes: '2' }],
  ['ring', { order: '1,2' }],
  ['mutex', { algorithm: 'central', requests: '5' }],
])('draws %s with %j, in which no message is delivered', (name, input) => {
  const { html, arrows } = reportOf(name, input);
  expect(arrows).toBe(0);
  expect(html).not.toMatch(/NaN|undefined|Infinity/);
});

/** Fails if a label in the plot covers another or is cut off. Returns the labels. */
function readableLabelsOf(svg) {
  const [plot, width, height] = /<svg x="\d+" width="([\d.]+)" height="(\d+)">.*?<\/svg>/s.exec(svg);
  const texts = [...plot.matchAll(/<text x="([\d.-]+)" y="([\d.-]+)" font-size="([\d.]+)"[^>]*>([^<]*)/g)];
  const labels = texts.map(([, x, y, size, text]) => ({
    text,
    y: Number(y),
    // No letter reaches higher above its baseline.
    top: y - 0.95 * size,
    left: x - textWidth(text, Number(size)) / 2,
    right: Number(x) + textWidth(text, Number(size)) / 2,
  }));
  for (const a of labels) {
    expect(a.left > -0.1 && a.right < Number(width) + 0.1 && a.top >= 0 && a.y < height, a.text).toBe(true);
    expect(labels.filter((b) => a.left < b.right && b.left < a.right && Math.abs(a.y - b.y) < 12)).toEqual([a]);
  }
  return labels.map(({ text }) => text);
}

it.each([
  [
    'cristian',
    { 'round-trip': '22ms,25ms,20ms', 'server-time': '10:54:23.674,10:54:25.450,10:54:28.342' },
    ['1', '2', '3', 'Ts = 10:54:23.674', 'Ts = 10:54:25.450', 'Ts = 10:54:28.342'],
  ],
  ['berkeley', {}, ['3:15', '3:25', '2:50', '2:55', 'by -10 min', 'by -20 min', 'by +15 min', 'by +10 min']],
  ['bully', { nodes: '12', initiator: '1' }, ['ELECTION', 'OK', 'COORDINATOR']],
  ['bully', { nodes: '6', initiator: '2', recover: '6' }, ['recovers', 'COORDINATOR']],
  ['ring', {}, ['[5]', '[5, 6]', '[5, 6, 7]', '[5, 6, 7, 1]', '[5, 6, 7, 1, 2]', '[5, 6, 7, 1, 2, 3]']],
  ['ring', { order: '9990-9999', initiator: '9990' }, ['[9990]', '[9990, 9991]']],
  ['mutex', { algorithm: 'maekawa', requests: '4,2,5' }, ['REQUEST', 'INQUIRE', 'YIELD', 'inside']],
])('the labels of %s with %j can be read', (name, input, expected) =>
  expect(readableLabelsOf(drawDiagram(solve(name, input).diagram))).toEqual(expect.arrayContaining(expected)),
);

it.each([2, 3, 4, 5, 6, 7, 8, 9, 10])("Berkeley's diagram labels every reading and adjustment of %i clocks", (size) => {
  const random = stream(size, 'labels');
  for (const spread of [2, 60, 600, 600, 600]) {
    const clocks = Array.from({ length: size }, () => formatClock(60e6 * (780 + randomInteger(random, 0, spread))));
    const { diagram, result } = solve('berkeley', { clocks: clocks.join() });
    const labels = readableLabelsOf(drawDiagram(diagram));
    expect(labels.filter((text) => text.startsWith('by '))).toEqual(
      result.clocks.map(
        ({ adjustmentUs }, i) => `by ${formatSigned(adjustmentUs)}${i === 0 ? ` to ${result.endsAt}` : ''}`,
      ),
    );
    expect(labels.filter((text) => clocks.includes(text)).toSorted()).toEqual(clocks.slice(1).toSorted());
  }
});

it('has the remarks between the input and the output', () =>
  expect(textOf(reportOf('ring', { order: '25,26,27' }).html)).toMatch(/Input.*27, is taken as crashed.*’s output/s));

it('makes space for a name and a timestamp at each of many events', () => {
  const lanes = [1, 2].map((id) => ({ id, label: `P${id}` }));
  const marks = Array.from({ length: 14 }, (_, i) =>
    lanes.map(({ id }) => ({ node: id, atUs: i, kind: 'step', text: `e${i}`, effect: `${i} (${i},10,0)` })),
  ).flat();
  expect(readableLabelsOf(drawDiagram({ kind: 'steps', lanes, marks, arrows: [], bars: [] }))).toHaveLength(
    2 * marks.length,
  );
});

it('shortens a period without messages to the length of a message', () => {
  const { xOf, gaps } = timeAxisOf(
    [0, 1_000].map((fromUs) => ({ fromUs, untilUs: fromUs + 10 })),
    300,
  );
  expect(gaps).toEqual([{ fromUs: 10, untilUs: 1_000 }]);
  expect([0, 5, 10, 1_000, 1_010].map(xOf)).toEqual([0, 50, 100, 200, 300]);
});

it('dashes only the arrows that did not arrive, and gives an arrow the colour of its sender', () => {
  const { html } = reportOf('bully', { nodes: '3', down: '3', initiator: '1' });
  const lines = html.match(/<g class="message .*?<\/g>/g);
  const [first, second] = [lightPalette['hue-1'], lightPalette['hue-2']];
  const styles = lines.map((line) => [/stroke="(#\w+)"/.exec(line)[1], line.includes('dasharray')]);
  // Process 1 sends ELECTION to 2 and 3. Process 2 sends OK, ELECTION to 3, and COORDINATOR to 1 and 3.
  expect(
    styles
      .filter(([colour]) => colour === first)
      .map(([, isDashed]) => isDashed)
      .sort(),
  ).toEqual([false, true]);
  expect(
    styles
      .filter(([colour]) => colour === second)
      .map(([, isDashed]) => isDashed)
      .sort(),
  ).toEqual([false, false, true, true]);
});

it('labels the time axis of a round trip of less than a millisecond', () => {
  const { html } = reportOf('cristian', { 'server-time': '3:00', 'round-trip': '334us' });
  expect(textOf(html).split('\n')).toEqual(expect.arrayContaining(['0 ms', '0.167', '0.334']));
});

it('names a file after its task and its student, with characters that every system takes', () => {
  expect(nameFile("Task 1: Berkeley's algorithm", { Number: '18/09', Name: ' ../Zoë <b>\n' })).toBe(
    "Task 1 Berkeley's algorithm - 18 09 - Zoë b",
  );
  expect(nameFile('Lab record', { Name: '*' })).toBe('Lab record');
});
