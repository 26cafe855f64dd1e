import { expect, it } from 'vitest';
import { chartOfRun, samplesOfRun } from '../../../../shared/monitor/steps/clocks/charts.ts';
import { drawChart } from '../../../../shared/monitor/steps/clocks/draw-chart.ts';
import { convergenceExplainer } from '../../../../shared/monitor/steps/clocks/explainer.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { explainerOf } from '../../../../shared/monitor/steps/tell.ts';
import { asymmetry } from '../../../../shared/scenarios/catalog/clock/estimation.ts';
import { plain } from '../../../helpers/sim/stories.ts';
import { clusterOf, journalRun } from '../../../helpers/swarm/journal-run.ts';
import { WatchedCluster } from '../../../helpers/swarm/watched-cluster.ts';

const convergencesOf = ({ episodes }) => episodes.filter(({ kind }) => kind === 'convergence');
const runWithoutLock = (edits, spanS) => journalRun(edits, { instead: { mutex: null }, spanS, drifts: 'real' });

/** The headlines of the clocks and the switches, in the default cluster. */
function tell(edits, spanS, clock = 'berkeley') {
  const scenario = { ...clusterOf(), span: spanS * 1e6 };
  const { journal, nodeLabels } = journalRun(edits, { scenario, instead: { clock, mutex: null }, spanS });
  const told = journal.episodes.filter(({ kind }) => kind === 'convergence' || kind === 'switch');
  return told.map((episode) => plain(explainerOf(episode).headline(episode, nodeLabels)));
}

it.each([
  ['berkeley', 'round'],
  ['cristian', 'reading'],
])('counts the start under %s from its first %s, and makes no episode of a later one', (clock, unit) => {
  const [start, ...others] = tell([], 60, clock);
  const [, seconds] = new RegExp(`980 ms apart; they were within 200 ms after 1 ${unit} \\((.*) s from`).exec(start);
  // The cluster waits 3 s before it corrects a clock.
  expect([Number(seconds) < 2, others]).toEqual([true, []]);
});

it.each(['berkeley', 'cristian'])('makes no episode of the rounds of %s when the period is switched', (clock) => {
  const [start, ...others] = tell(['8s switch period=20s', '67s switch period=1s', '80s switch period=5s'], 95, clock);
  expect(start).toContain('within 200 ms');
  expect(others.map((text) => /period from (.*) \(/.exec(text)?.[1])).toEqual([
    '5 s to 20 s',
    '20 s to 1 s',
    '1 s to 5 s',
  ]);
});

it('has an episode for a jump that stays within the limit of a long period', () => {
  expect(tell(['14s switch period=60s', '20s step kmc 500ms'], 25).at(-1)).toMatch(/apart after kmc’s clock jumped$/);
});

it('makes one episode of clocks that part in a partition, although their teeth cross the limit', () => {
  const edits = ['14s partition mit,sols/kmc,tapmi,master,mobile,laptop', '16s switch election=ring', '44s heal'];
  expect(
    tell(edits, 52)
      .slice(1)
      .filter((text) => text.startsWith('The clocks')),
  ).toEqual([
    expect.stringMatching(/apart during the partition$/),
    expect.stringMatching(/when the network was healed; they were within 200 ms after \d round/),
  ]);
});

it('does not blame a partition for a frozen clock', () => {
  const told = tell(['14s partition mit/kmc,tapmi,sols,master,mobile,laptop', '14s freeze mit 2s'], 20);
  expect(told[1]).toMatch(/^The clocks moved up to [\d.]+ s apart; /);
});

it('says how far clocks moved that started together', () => {
  const { journal, nodeLabels } = journalRun([], { scenario: asymmetry });
  expect(plain(convergenceExplainer.headline(convergencesOf(journal)[0], nodeLabels))).toMatch(
    /^The clocks started 0 ms apart and moved up to \d+ ms apart; they were within 10 ms after/,
  );
});

it('tells that the clocks part while the synchronisation is stopped, and meet after it is resumed', () => {
  expect(tell(['15s switch sync=off', '35s switch sync=on', '56s switch rate-correction=on'], 60).slice(1)).toEqual([
    expect.stringContaining('the synchronisation off'),
    expect.stringMatching(/up to [34]\d\d ms apart while the synchronisation was stopped$/),
    expect.stringContaining('the synchronisation on'),
    expect.stringMatching(/[34]\d\d ms apart when the synchronisation was resumed; .* within 200 ms after [1-3] round/),
    expect.stringContaining('rate correction on'),
  ]);
});

it('says that an ADJUST was lost, and which round moved the clock after the fault', () => {
  const { journal, nodeLabels } = runWithoutLock(
    ['5s lose master:kmc 1 4s --message berkeley.adjust', '6s step kmc 500ms'],
    12,
  );
  const [, jump, repair] = convergencesOf(journal);
  const [lost, moved] = [jump, repair].map((one) => convergenceExplainer.figures(one, nodeLabels, 760)[1]);
  expect(lost.text).toMatch(/kmc did not get the adjustment/);
  expect(moved.text).toMatch(/master adjusted kmc/);
  const texts = convergenceExplainer.story(jump, nodeLabels, 760).steps.map(({ text }) => text);
  expect(texts.join(' ')).toMatch(/The message to kmc is lost.*kmc does not move/);
  expect(texts.join(' ')).not.toContain('not adjusted yet');
});

it.each([
  ['the console is first', 0, 0],
  ['the console is last', 12, 0],
  ['the console hears of kmc only after its correction', 0, 14],
])('makes one start of nodes that start seconds apart, if %s', (_, consoleS, hiddenS) => {
  const cluster = new WatchedCluster(1, { mutex: undefined });
  const startsS = { mobile: 0.1, mit: 0.5, sols: 2, kmc: 4, tapmi: 8, master: 17, laptop: 35, ledger: 1 };
  for (const { id, name } of cluster.nodes) cluster.after(startsS[name], () => cluster.start(id));
  cluster.after(consoleS, () => cluster.startConsole());
  cluster.boxes.get(1).hiddenUntil = hiddenS * 1e6;
  const [start, ...others] = convergencesOf(cluster.run(42).monitor.journal);
  expect([start.origin, others]).toEqual(['start', []]);
  const [chart, ...figures] = convergenceExplainer.figures(start, labelNodes(cluster.nodes), 760);
  expect(plain(chart.text)).toMatch(
    /^The clocks started 98\d ms apart; they were within \d+ ms after 1 round \([01]\b/,
  );
  // Each clock has drifted before its node starts.
  const firstErrorsMs = chart.picture.lines.map(({ label }) =>
    Number(/was (\S+)/.exec(plain(label))[1].replace('−', '-')),
  );
  const firstLineOf = ({ id }) => cluster.truth.get(`${id}/1`).find(({ kind }) => kind === 'clock.line');
  const clocks = cluster.nodes.filter(({ role }) => role !== 'ledger');
  expect(firstErrorsMs).toEqual(clocks.map((node) => Math.round(firstLineOf(node).errorUs / 1e3)));
  expect(figures.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^Round \d+: \w+ adjusted/));
});

it('does not call it the start if the nodes have forgotten theirs, although one has just restarted', () => {
  const cluster = new WatchedCluster(1, { mutex: undefined });
  cluster.retained = 60_000;
  for (const { id } of cluster.nodes) cluster.after(0, () => cluster.start(id));
  cluster.after(20, () => cluster.kill(2));
  cluster.after(21, () => cluster.start(2));
  cluster.after(23, () => cluster.startConsole());
  const origins = convergencesOf(cluster.run(30).monitor.journal).map(({ origin }) => origin);
  expect(origins).toEqual(['console']);
});

it('has an episode for clocks that come together after a heal', () => {
  const { journal, nodeLabels } = runWithoutLock(
    ['6s partition kmc/mit,tapmi,sols,master', '7s step kmc 100ms', '10s heal'],
    18,
  );
  const repair = convergencesOf(journal).at(-1);
  expect(plain(convergenceExplainer.headline(repair, nodeLabels))).toMatch(
    /(99|10\d) ms apart when the network was healed; they were within/,
  );
  expect(repair.corrections.map(({ kind }) => kind)).toContain('round');
});

it('keeps the start after a restart, and draws the whole run with a gap and its changes', () => {
  const { journal, nodeLabels } = runWithoutLock(['8s kill mit', '11s restart mit'], 16);
  expect(convergencesOf(journal).map(({ origin }) => origin)).toEqual(['start', 'restart']);
  const samples = samplesOfRun(journal);
  const mitBetween = (fromS, toS) =>
    samples.filter(({ atUs }) => atUs > fromS * 1e6 && atUs < toS * 1e6).map(({ errorsUs }) => errorsUs[1]);
  expect(new Set(mitBetween(8, 11))).toEqual(new Set([null]));
  expect(mitBetween(11, 12).find((us) => us !== null)).toBeLessThan(-490_000);

  const svg = drawChart(chartOfRun(journal, nodeLabels), { width: 760, height: 300 });
  const texts = [...svg.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => plain(text));
  expect(texts).toEqual(
    expect.arrayContaining(['offset from true time', '10 s', 'mit was −500 ms', 'mit crashed', 'mit restarted']),
  );
  const strokes = [...svg.matchAll(/class="curve" d="([^"]*)"/g)].map(([, path]) => path.split('M').length - 1);
  expect(strokes).toEqual([1, 2, 1, 1, 1, 1, 1]);
  expect(svg).not.toMatch(/NaN|undefined|var\(/);
});

it('escapes the names in a chart', () => {
  const line = { name: '<b>"', hue: 1, isDevice: false, points: [{ position: 0, us: 0 }] };
  const chart = { title: '', namesAt: 'start', lines: [line], times: [], marks: [{ position: 1, text: '<b>' }] };
  expect(drawChart(chart, { width: 400, height: 200 })).not.toContain('<b>');
});
