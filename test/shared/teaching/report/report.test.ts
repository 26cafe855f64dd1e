import { expect, it } from 'vitest';
import { Journal } from '../../../../shared/monitor/facts/journal.ts';
import { explainerOf } from '../../../../shared/monitor/steps/tell.ts';
import { writeRecord } from '../../../../shared/teaching/exercises/record.ts';
import { drawEpisode } from '../../../../shared/teaching/report/figures.ts';
import { writeOffsets } from '../../../../shared/teaching/report/offsets.ts';
import { writeRunReport } from '../../../../shared/teaching/report/report.ts';
import { breakIntoRows } from '../../../../shared/teaching/report/rows.ts';
import { captureRun } from '../../../../shared/teaching/report/run.ts';
import { journalRun } from '../../../helpers/swarm/journal-run.ts';
import { textsOf } from '../../../helpers/swarm/record-oracle.ts';

const edits = ['6s kill master', '9s restart master', '12s partition kmc,mit/tapmi,sols,master', '15s heal'];
const { journal, nodeLabels, history, messages } = journalRun(edits, { drifts: 'real' });
const wallUs = Date.UTC(2027, 0, 5, 23, 59, 50) * 1e3;
const capture = (more = {}, from = journal, untilUs = undefined) =>
  captureRun(from, { nodes: nodeLabels.nodes, runtime: 'docker', wall: { wallUs }, setup: null, ...more }, untilUs);
const write = (run = capture(), choices = undefined) => writeRecord([writeRunReport(run, choices)]);

it('has every election of the history, with its winner and its number of delivered messages', () => {
  const headings = textsOf(write(), 'h2').filter((text) => text.includes('Election (Bully)'));
  const winsOf = (events) => events.filter(({ kind, node, leader }) => kind === 'election.elected' && leader === node);
  expect(headings.map((text) => /(\w+) won/.exec(text)[1])).toEqual(
    winsOf(history).map(({ node }) => nodeLabels.nameOf(node)),
  );
  const countBetween = (fromS, toS) =>
    messages.filter(
      ({ message, outcome, sentUs }) =>
        message.kind.startsWith('bully.') && outcome === 'received' && sentUs >= fromS * 1e6 && sentUs < toS * 1e6,
    ).length;
  const starts = [0, 6, 9, 12, 15, 20];
  expect(headings.map((text) => Number(/(\d+)( messages)? delivered/.exec(text)[1]))).toEqual(
    starts.slice(1).map((toS, i) => countBetween(starts[i], toS)),
  );
});

it('gives each change its time of day in UTC, and its time since the start', () => {
  expect(textsOf(write(), 'td').slice(3, 12)).toEqual([
    ...['23:59:56.000', '6.000 s', expect.stringContaining('master')],
    ...['23:59:59.000', '9.000 s', expect.stringContaining('master')],
    ...['00:00:02.000', '12.000 s', expect.any(String)],
  ]);
  expect(write(capture({ wall: undefined }))).not.toContain('UTC');
});

it('keeps the time of day of a change from before the computer slept', () => {
  const wall = { wallUs: wallUs + 3_600e6, wallJumps: [{ atUs: 7e6, byUs: 3_600e6 }] };
  const html = write(capture({ wall }));
  expect(textsOf(html, 'td').filter((_, i) => i === 3 || i === 6)).toEqual(['23:59:56.000', '00:59:59.000']);
  expect(html).toContain('2027-01-05, 23:59:50');
});

it('keeps names and notes as text, in ASCII, and loads nothing', () => {
  const markup = '<img src=x onerror="f()">';
  const nodes = nodeLabels.nodes.map((node) => ({ ...node, name: `${node.name}${markup}` }));
  const note = `</style><script>f()</script> मेरा 😀\n&amp;`;
  const html = write(capture({ nodes }), { isLeftOut: () => false, noteOf: () => note });
  expect(html).not.toMatch(/<(img|script|link|a)\b|href|url\(|\P{ASCII}/u);
  expect(textsOf(html, 'span').filter((text) => text === note)).toHaveLength(journal.episodes.length);
});

it('says what it lacks', () => {
  expect(write()).not.toMatch(/left out \d|lacks|began after/);
  const isLeftOut = ({ kind }) => kind === 'election';
  const chosen = write(capture(), { isLeftOut, noteOf: () => '' });
  expect(chosen).toContain(`left out 5 of ${journal.episodes.length} episodes`);
  expect(chosen).not.toContain('Election (Bully)');
  expect(write({ ...capture(), droppedEpisodes: 7 })).toContain('lacks 7 older episodes');
  const late = new Journal();
  late.add({ ...journal, changes: journal.changes.slice(1).map((change, i) => ({ ...change, id: i + 1 })) });
  expect(write(capture({}, late))).toContain('began after the cluster had started');
});

it('leaves out what a simulation has only computed ahead', () => {
  const { changes, episodes, curve } = capture({}, journal, 8.5e6);
  expect(changes.map(({ kind }) => kind)).toEqual(['started', 'crashed']);
  expect([episodes.filter(({ kind }) => kind === 'election').length, curve.samples.at(-1).atUs]).toEqual([2, 8e6]);
});

it('writes a column of milliseconds for each clock, with empty cells while a node is down', () => {
  const [headings, ...rows] = writeOffsets(capture())
    .trimEnd()
    .split('\n')
    .map((line) => line.split(','));
  const clocks = nodeLabels.nodes.filter(({ role }) => role !== 'ledger');
  expect(headings.slice(1, -1)).toEqual(clocks.map(({ name }) => `${name}: offset from true time (ms)`));
  const firstErrorOf = ({ id }) => history.find(({ kind, node }) => kind === 'clock.line' && node === id).errorUs / 1e3;
  expect(rows[0]).toEqual(['0', ...clocks.map((clock) => `${firstErrorOf(clock)}`), '23:59:50']);
  expect(rows.find(([seconds]) => seconds === '7').map((cell) => cell === '')).toEqual(
    headings.map((heading) => heading.startsWith('master')),
  );
});

it('draws no picture so wide that its text would be tiny on A4', () => {
  const ring = journalRun(edits.slice(0, 2), { instead: { election: 'ring' }, size: 10, spanS: 12 });
  const run = capture({ nodes: ring.nodeLabels.nodes }, ring.journal);
  const figures = run.episodes.flatMap((episode) => drawEpisode(episode, run));
  expect(Math.max(...figures.map(({ svg }) => Number(/viewBox="\S+ \S+ (\d+)/.exec(svg)[1])))).toBeLessThan(910);
});

it('breaks a wide diagram between its arrows, and goes on with its bars', () => {
  const arrows = Array.from({ length: 9 }, (_, i) => ({ label: `${i}`, fromX: 90 * i + 3, toX: 90 * i + 87 }));
  const layout = { width: 810, arrows, marks: [{ x: 400 }], bars: [{ fromX: 100, toX: 810 }] };
  const rows = breakIntoRows(layout, 300);
  expect(rows.map((row) => row.arrows.map(({ label }) => label).join(''))).toEqual(['012', '345', '678']);
  expect(rows.flatMap((row) => row.arrows).filter(({ fromX, toX }) => fromX < 0 || toX > 300)).toEqual([]);
  expect(rows.map(({ marks }) => marks.length)).toEqual([0, 1, 0]);
  expect(rows.map(({ bars: [{ fromX, toX }] }) => [fromX, toX])).toEqual([
    [100, 300],
    [0, 300],
    [0, 300],
  ]);
});

it('draws every message of an election that is wider than the paper', () => {
  const election = journal.lastAt('election', 8e6);
  const [{ picture, note }] = explainerOf(election).figures(election, nodeLabels, 200);
  expect([picture.diagram.arrows.length, note]).toEqual([election.messageCount, '']);
});

it('does not tell the successor of a successor as a step of the first crash', () => {
  const run = journalRun(['6s kill master', '12s kill sols']);
  const crashes = run.journal.episodes.filter(({ kind }) => kind === 'crash');
  const coordinators = crashes.map(({ steps }) =>
    steps.flatMap(({ kind, node }) => (kind === 'coordinator' ? node : [])),
  );
  expect(coordinators).toEqual([[4], [3]]);
});
