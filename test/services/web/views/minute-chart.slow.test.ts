/** The chart of the last minute, and its title, for clocks that drift visibly. */

import { describe, expect, it } from 'vitest';
import { layOutChart } from '../../../../services/web/components/clock-chart/chart-layout.ts';
import { labelChange } from '../../../../services/web/components/clock-chart/mark-labels.ts';
import { offsetRangeOf } from '../../../../services/web/components/clock-chart/offset-range.ts';
import { describeBound, describeSpread } from '../../../../services/web/components/clock-chart/spread-sentences.ts';
import { partStatusOf } from '../../../../services/web/components/part-view/part-status.ts';
import { lastMinuteOf, measureSpread } from '../../../../services/web/data/analysis/last-minute.ts';
import { statusLineOf } from '../../../../services/web/data/analysis/status-line.ts';
import { violationLineOf } from '../../../../services/web/data/analysis/summary-lines.ts';
import { homeScenario } from '../../../../services/web/data/simulation/experiment/home.ts';
import { clockStateOf } from '../../../../services/web/text/states.ts';
import { findDecision, listDecisions } from '../../../../services/web/views/clocks/corrections.ts';
import { textWidth } from '../../../../shared/diagrams/labels.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { storeAfter, storeAfterFile } from '../../../helpers/browser/simulated-store.ts';

const plain = (text) => text.replaceAll('\u00a0', ' ');

const size = { width: 600, height: 230 };

/** `aheadS` is added to every clock. */
function run(spanS, timeline = [], { aheadS = 0, drifts = 'large' } = {}) {
  const nodes = [
    ['kmc', 480, 70],
    ['mit', -500, -60],
    ['sols', -240, -90],
    ['master', 30, 80],
    ['mobile', -350, 45, 'device'],
  ].map(([name, ms, ppm, role = 'member']) => ({
    name,
    role,
    offset: `${ms + 1_000 * aheadS}ms`,
    drift: `${drifts === 'large' ? 100 * ppm : ppm}ppm`,
  }));
  const tuning = drifts === 'large' ? { drifts } : {};
  const file = { lockstep: 6, name: 'teeth', nodes, election: 'bully', delay: 'uniform:2ms:8ms', tuning, timeline };
  const { store } = storeAfterFile(JSON.stringify({ ...file, span: `${spanS}s` }));
  return (atS, shown) => {
    const { atUs, state } = store.snapshots.at(atS * 1e6);
    const minute = lastMinuteOf(store, atUs);
    const range = offsetRangeOf(minute, state.clockLimits, shown);
    return {
      store,
      state,
      minute,
      range,
      rangeMs: (range.highUs - range.lowUs) / 1_000,
      spreadMs: measureSpread(minute, state.clockLimits) / 1_000,
      layout: layOutChart(minute, state.clockLimits, store.journal.changes, labelNodes(state.nodes), size, shown),
      title: plain(describeSpread(state, judgeClocks(state), minute)),
      sentence: plain(describeBound(state, true)),
    };
  };
}

/** The charts that a page draws one after the other. */
function play(at, fromS, toS) {
  const charts = [];
  for (let atS = fromS; atS <= toS; atS += 0.4) charts.push(at(atS, charts.at(-1)?.range));
  return charts;
}

const countMoves = (charts) => charts.filter(({ range }, i) => i > 0 && range !== charts[i - 1].range).length;

describe('the lines', () => {
  it('pass every sample with few corners, to scale', () => {
    const { minute, layout } = run(80)(80);
    const [low, high] = layout.offsetTicks.map(({ text, y }) => ({
      us: 1_000 * Number.parseFloat(text.replace('−', '-')),
      y,
    }));
    const yOf = (us) => low.y + ((high.y - low.y) * (us - low.us)) / (high.us - low.us);
    expect(layout.xOf(20e6)).toBeCloseTo(layout.plot.left);
    for (const [i, { pieces }] of layout.lines.entries()) {
      const [corners] = pieces;
      expect(corners.length).toBeLessThan(60);
      for (const { atUs, us } of minute.curves[i].pieces[0].slice(0, -1)) {
        const x = layout.xOf(atUs);
        const before = corners.findLast((corner) => corner.x <= x);
        const after = corners.find((corner) => corner.x > x);
        const y = before.y + ((after.y - before.y) * (x - before.x)) / (after.x - before.x);
        expect(Math.abs(y - yOf(us))).toBeLessThan(0.25);
      }
    }
  });

  it('begin with the first offsets, and then give the axis to the teeth', () => {
    const at = run(30);
    expect(at(6).rangeMs).toBeGreaterThan(980);
    expect(at(30).rangeMs).toBeLessThan(250);
    expect(
      plain(
        at(30)
          .layout.beyond.map(({ text }) => text)
          .join(),
      ),
    ).toMatch(/^↑ kmc \+\d{3} ms,↓ mit −5\d\d ms$/);
  });

  it('keep their teeth and distinct ticks when the group is far from true time', () => {
    const { rangeMs, layout } = run(80, [], { aheadS: 40 })(80);
    expect(rangeMs).toBeLessThan(250);
    const ticks = layout.offsetTicks.map(({ text }) => plain(text));
    expect(new Set(ticks).size).toBe(ticks.length);
    for (const text of ticks) expect(text).toMatch(/^\+(39|40)(\.\d+)? s$/);
  });

  it('keep their teeth when a node comes back seconds away, and break while it is down', () => {
    const at = run(200, ['170s kill sols', '180s restart sols']);
    for (const { minute, rangeMs } of play(at, 179, 200)) {
      const isAway = minute.curves[2].pieces.at(-1).at(-1).us < -1e6;
      expect(rangeMs > 400, `at ${minute.toUs}`).toBe(isAway);
    }
    const { lines, beyond } = at(200).layout;
    expect(lines[2].pieces).toHaveLength(2);
    expect(plain(beyond[0].text)).toMatch(/^↓ sols −1\.\d+ s$/);
  });

  it('show the whole of a jump, and give the axis back to the teeth when it is over', () => {
    const at = run(125, ['70s step kmc 2s']);
    expect(at(80).rangeMs).toBeGreaterThan(1_900);
    expect(at(80).layout.beyond).toEqual([]);
    expect(at(125).rangeMs).toBeLessThan(250);
    expect(plain(at(125).layout.beyond[0].text)).toMatch(/^↑ kmc \+1\.9\d s$/);
  });

  it('have their names at their ends, where no two touch', () => {
    const at = run(60, ['30s kill master', '30s kill kmc', '59s kill mit']);
    const { lines, plot, xOf } = at(60).layout;
    const ended = lines.filter(({ hasEnded }) => hasEnded);
    expect(ended.map(({ name }) => name)).toEqual(['kmc', 'mit', 'master']);
    expect(ended.map(({ end }) => Math.abs(end.x - xOf(30e6)) < 5)).toEqual([true, false, true]);
    for (const { name, end, nameAt } of lines) {
      expect(nameAt.x - end.x).toBeCloseTo(12);
      expect(end.y >= plot.top && end.y <= plot.bottom).toBe(true);
      const isTouching = (other) =>
        Math.abs(other.nameAt.y - nameAt.y) < 15.9 &&
        other.nameAt.x >= nameAt.x &&
        other.nameAt.x < nameAt.x + textWidth(name, 13);
      expect(lines.filter(isTouching).map((line) => line.name)).toEqual([name]);
    }
  });
});

describe('the axis', () => {
  it.each([
    ['a scramble and a kill', ['30s step kmc 700ms', '30s step mit -900ms', '48s kill master', '70s restart master']],
    ['a stop of the rounds', ['20s switch --sync off', '60s switch --sync on']],
    ['a leader that runs fast', ['20s switch --clock cristian']],
    ['a long period', ['20s switch --period 30s']],
  ])('holds every present offset, and seldom moves, through %s', (_, timeline) => {
    const charts = play(run(100, timeline), 20, 100);
    for (const { state, range } of charts)
      for (const { name, clock } of state.nodes.filter(({ up }) => up))
        expect(range.lowUs <= clock.errorUs && clock.errorUs <= range.highUs, name).toBe(true);
    // That is once in a period.
    expect(countMoves(charts)).toBeLessThanOrEqual(16);
  });

  it('does not move during ordinary rounds', () => {
    expect(countMoves(play(run(120), 25, 120))).toBeLessThanOrEqual(1);
  });

  it('gives the teeth a third of the plot within 25 s after a scramble is over', () => {
    const charts = play(run(90, ['30s step kmc 700ms', '30s step mit -900ms', '48s kill master']), 25, 90);
    const metUs = charts[0].store.journal.episodes.find(({ origin }) => origin === 'jump').togetherUs;
    const later = charts.filter(({ minute }) => minute.toUs >= metUs + 25e6);
    expect(later.length).toBeGreaterThan(20);
    for (const { spreadMs, rangeMs } of later) expect(spreadMs / rangeMs).toBeGreaterThan(1 / 3);
  });

  it('keeps a short partition in view after its end, also on a page that opens then', () => {
    const at = run(90, ['40s partition mit,sols/kmc,master,mobile', '48s heal']);
    expect(play(at, 30, 90).at(-1).layout.beyond).toEqual([]);
    expect(at(90).layout.beyond).toEqual([]);
  });

  it('leaves out a first offset whose sample already counts the correction', () => {
    const { store, state } = run(18)(18);
    const early = (fromUs, toUs) =>
      store.curves.between(fromUs, toUs).map(({ atUs, points }, i, all) => ({
        atUs,
        points: points.map((point, k) => ({
          ...point,
          earlyCorrections: (all[i + 1] ?? all[i]).points[k].earlyCorrections,
        })),
      }));
    const { lowUs, highUs } = offsetRangeOf(
      lastMinuteOf({ ...store, curves: { between: early } }, 18e6),
      state.clockLimits,
    );
    expect(highUs - lowUs).toBeLessThan(250e3);
  });

  it('stays on the last offsets when every node is down', () => {
    const timeline = ['kmc', 'mit', 'sols', 'master', 'mobile'].map((name) => `30s kill ${name}`);
    const { range } = run(70, timeline, { aheadS: 40 })(70);
    expect(range.lowUs).toBeGreaterThan(39e6);
  });
});

it('marks a start that came before the first sample', () => {
  const { store, minute } = run(20)(20);
  const late = { ...store, curves: { between: (_, toUs) => store.curves.between(5e6, toUs) } };
  expect(lastMinuteOf(late, minute.toUs).fromUs).toBeLessThan(store.journal.changes[0].fromUs);
});

it('labels the command calm as its button does', () => {
  expect(labelChange({ kind: 'command', commands: [{ verb: 'calm' }] }, String)).toBe('undo all');
});

it('labels each command, and no label covers another', () => {
  const commands = {
    '62s kill master': 'master crashed',
    '67s restart master': 'master restarted',
    '75s partition kmc/mit,sols,master,mobile': 'partition',
    '80s heal': 'heal',
    '86s switch --clock cristian': 'Cristian',
    '92s step mit 300ms': 'step mit',
    '97s drift kmc 150ppm': 'drift kmc',
    '102s switch --period 10s': 'period 10 s',
    '110s switch --sync off': 'sync stopped',
  };
  const { marks } = run(120, Object.keys(commands))(120).layout;
  expect(marks.map(({ label }) => plain(label.text))).toEqual(Object.values(commands));
  for (const [i, { label }] of marks.entries())
    for (const later of marks.slice(i + 1).filter((mark) => mark.label.y === label.y))
      expect(later.label.x, later.label.text).toBeGreaterThan(label.x + textWidth(label.text, 13));
});

it('draws no mark through a label, also while they enter at the right edge', () => {
  const at = run(50, ['30s kill master', '32s restart master', '33s step mit 300ms']);
  for (const { layout } of play(at, 30, 50))
    for (const { label } of layout.marks) {
      const crosses = ({ x, y }) => x >= label.x && x <= label.x + textWidth(label.text, 13) && y < label.y + 8;
      expect(layout.marks.filter(crosses), label.text).toEqual([]);
    }
});

describe('the title', () => {
  it('gives the height of the teeth, which changes at most twice in a period', () => {
    const at = run(60);
    const titles = Array.from({ length: 150 }, (_, i) => at(30 + i / 5).title);
    for (const title of titles) expect(title).toMatch(/^The members agree within [6-9]\d ms$/);
    expect(titles.filter((title, i) => title !== titles[i - 1]).length).toBeLessThanOrEqual(12);
    expect(at(60).sentence).toMatch(/^2ρT = 100 ms, and reading errors add.*T = 5 s.*ρ = 0\.01.*100 times/);
  });

  it('follows the period and the rate correction, and does not count a jump that is over', () => {
    const at = run(200, ['20s step kmc 600ms', '60s switch --period 10s', '100s switch --rate-correction on']);
    expect(at(55).spreadMs).toBeLessThan(100);
    expect(at(99).title).toMatch(/within 1\d\d ms$/);
    expect(at(99).sentence).toMatch(/^2ρT = 200 ms/);
    expect(at(200).spreadMs).toBeLessThan(20);
    expect(at(200).rangeMs).toBeGreaterThanOrEqual(200);
  });

  it('gives no bound while the synchronisation is stopped', () => {
    const at = run(50, ['20s switch --sync off']);
    for (const { title, sentence } of [at(24), at(50)]) {
      expect(`${title} ${sentence}`).not.toMatch(/ρ/);
      expect(`${title} ${sentence}`).toMatch(/stopped/);
    }
  });

  it('does not call real drifts large', () => {
    const { title, sentence, rangeMs } = run(80, [], { drifts: 'real' })(80);
    expect(title).toMatch(/^The members agree within [\d.]+ ms$/);
    expect(sentence).toMatch(/^2ρT = [\d.]+ ms/);
    expect([sentence.includes('quartz'), Math.round(rangeMs)]).toEqual([false, 26]);
  });
});

it.each(['berkeley', 'cristian'])('raises no alarm in any view during the ordinary rounds of %s', (clock) => {
  const { store } = storeAfter(70, [], { instead: { clock } }, homeScenario);
  for (const { atUs, state } of store.snapshots.between(15e6, 70e6)) {
    const clocks = state.nodes.filter(({ role }) => role !== 'ledger');
    expect({
      agreement: judgeClocks(state).kind,
      clocks: [...new Set(clocks.map((node) => clockStateOf(node, state)))],
      tones: [statusLineOf(state, () => undefined, atUs).tone, partStatusOf(state, 'clock').tone],
      violation: violationLineOf(state),
    }).toEqual({ agreement: 'agree', clocks: ['synchronized'], tones: ['good', 'good'], violation: undefined });
  }
});

it('offers every round of the last minute, and by default the latest, also with a long period', () => {
  const at = run(130, ['70s switch --period 30s']);
  const { store, state } = at(130);
  const finishedBy = (atUs) =>
    store.events.between(atUs - 60e6, atUs).filter(({ kind }) => kind === 'berkeley.round-finished');
  const rounds = listDecisions(store, 69e6).filter(({ kind }) => kind === 'round');
  expect(rounds).toHaveLength(12);
  expect(rounds.map(({ event }) => event)).toEqual(finishedBy(69e6));
  for (const atUs of [69e6, 110e6, 129e6])
    expect(findDecision(store, state, 'berkeley', atUs).event).toEqual(finishedBy(atUs).at(-1));
});
