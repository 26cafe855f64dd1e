/** What the Clocks and Lock views show of simulated runs. */

import { describe, expect, it } from 'vitest';
import { formatStatus, plain as unpainted } from '../../../../services/lab/terminal/table.ts';
import { statusLineOf } from '../../../../services/web/data/analysis/status-line.ts';
import { stepCommand } from '../../../../services/web/data/control/commands.ts';
import {
  correctionAt,
  findDecision,
  findMainCorrection,
  followsUnfinishedSlew,
  isZeroRound,
} from '../../../../services/web/views/clocks/corrections.ts';
import { roundsIn } from '../../../../shared/monitor/facts/rounds.ts';
import { explainCorrection } from '../../../../shared/monitor/steps/clocks/explain.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { describeAgreement } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { storeWithRealDrifts } from '../../../helpers/browser/simulated-store.ts';

const plain = (text) => text.replaceAll('\u00a0', ' ');

const runUntil = (untilS, edits, instead = {}) => storeWithRealDrifts(untilS, edits, { instead });

describe('the Clocks view', () => {
  function explainAt({ store }, algorithm, atS, options = {}) {
    const { state } = store.snapshots.at(atS * 1e6);
    const decision = findDecision(store, state, algorithm, atS * 1e6, options);
    const explanation = explainCorrection(correctionAt(store, decision, atS * 1e6), labelNodes(state.nodes));
    return { ...explanation, working: explanation.working.map(plain) };
  }
  const evaluate = (text) => Function(`return ${text.replaceAll('−', '-').replace(' ms', '')}`)();
  /** The last two sides of each equation that has numbers on both. */
  const equationsOf = ({ working }) =>
    working
      .map((line) =>
        line
          .replace(/^\w+: /, '')
          .split(/ [=≈] /)
          .slice(-2),
      )
      .filter(([left]) => !/[a-z]/i.test(left))
      .map((sides) => sides.map(evaluate));

  it('explains the round that answered a jump for as long as the clock slews, with the sign of the lessons', () => {
    const run = runUntil(16, ['9s step kmc 500ms']);
    const { outcome, picture, working } = explainAt(run, 'berkeley', 16);
    expect(outcome).toBe('master adjusted kmc to the mean of the other 4');
    expect(plain(picture.rows[0].text)).toMatch(/^\+(49\d|50\d) ms, left out$/);
    expect(working[1]).toMatch(/^kmc: .* = −(49\d|50\d) ms$/);
    expect(Math.abs(explainAt(run, 'berkeley', 16, { isLast: true }).picture.rows[0].us)).toBeLessThan(5_000);
  });

  it('computes a round with a jump of minutes in seconds', () => {
    const { picture, working } = explainAt(runUntil(13, ['9s step kmc 15min']), 'berkeley', 13);
    expect(plain(picture.rows[0].text)).toBe('+900 s (15 min), left out');
    expect(working[1]).toBe('kmc: 0 − 900 = −900 s');
  });

  it('shows the terms that a round recorded, and none for a round of an earlier release', () => {
    const { store, state } = runUntil(12, ['9s step kmc 500ms']);
    const correction = findDecision(store, state, 'berkeley', 12e6);
    const step = store.events.between(correction.event.trueUs, correction.event.trueUs);
    const explain = (counted) => {
      const [round] = roundsIn(step.map((event) => ({ ...event, average: 5_000, counted })));
      return explainCorrection({ ...correction, ...round }, labelNodes(state.nodes));
    };
    const leftOutOf = ({ picture }) =>
      picture.rows.filter(({ text }) => text.includes('left out')).map(({ label }) => label);
    const recorded = explain([
      { of: 2, offset: 7_000 },
      { of: 5, offset: 3_000 },
    ]);
    expect(recorded.working[0]).toContain('(7 + 3) / 2');
    expect(leftOutOf(recorded)).toEqual(['kmc', 'tapmi', 'sols']);
    const older = explain(undefined);
    expect([plain(older.working[0]), leftOutOf(older)]).toEqual(['mean = +5 ms', []]);
  });

  it.each(['berkeley', 'cristian'])('has only true equations for %s, also around a crash and a scramble', (clock) => {
    const run = runUntil(24, ['6s kill master', '12s scramble'], { clock });
    for (const atS of [5, 11, 19, 24])
      for (const isLast of [false, true]) {
        const equations = equationsOf(explainAt(run, clock, atS, { isLast }));
        expect(equations.length).toBeGreaterThan(1);
        for (const [left, right] of equations)
          expect(Math.abs(left - right)).toBeLessThanOrEqual(Number.isInteger(right) ? 0.5 : 0.00501);
      }
  });

  it.each([9, 9.5, 10, 10.5])('gives a client that jumped ahead at %s s a negative adjustment', (atS) => {
    const { store, state } = runUntil(14, [`${atS}s step kmc 500ms`], { clock: 'cristian' });
    const { correction } = findMainCorrection(store, 'cristian', 14e6);
    const { outcome, working } = explainCorrection(correction, labelNodes(state.nodes));
    expect(plain(outcome)).toMatch(/^kmc appeared to be (49\d|50\d).* ahead of master/);
    expect(plain(outcome)).toContain(plain(working[2]).split(' = −').at(-1));
    for (const line of working.slice(2)) expect(line).toMatch(/adjust.* −(49\d|50\d)/);
  });

  it.each(['strip', 'offset'])(
    'draws the shortest exchange, and the textbook first, with the discipline %s',
    (name) => {
      const run = runUntil(24, name === 'strip' ? [] : [`5s switch discipline=${name}`], { clock: 'cristian' });
      for (const atS of [16, 18, 20, 22, 24]) {
        const { subject, working } = explainAt(run, 'cristian', atS, { isLast: true, preferred: 1 });
        const [roundTripMs, , textbookMs, ownMs] = working.map((line) => evaluate(line.split(' ').at(-2)));
        const read = run.store.events.between(0, atS * 1e6).findLast((e) => e.kind === 'cristian.read' && e.node === 1);
        expect([subject, working.length]).toEqual(['The shortest of 8 exchanges', name === 'offset' ? 4 : 3]);
        expect(roundTripMs).toBeCloseTo(read.roundTrip / 1_000, 1);
        if (name === 'offset') expect(ownMs).toBeCloseTo(textbookMs, 1);
      }
    },
  );

  it('calls a round zero only if its offsets round to zero too', () => {
    const roundOf = (us) => ({ kind: 'round', sizeUs: 3, event: { average: -3 }, clocks: [{ us }, { us: 0 }] });
    expect([-4, -6].map(roundOf).map(isZeroRound)).toEqual([true, false]);
  });

  it('gets from one exchange to within half a round trip of the adjustment, also while a clock slews', () => {
    const run = runUntil(20, ['9s step kmc 500ms', '13s step kmc -800ms'], { clock: 'cristian' });
    const { nodes } = run.state;
    const slewsMs = [8, 12, 15, 17, 20].map((atS) => {
      const { working } = explainAt(run, 'cristian', atS, { isLast: true, preferred: 1 });
      const [roundTripMs, , textbookMs, aloneMs] = working.map((line) => evaluate(line.split(' ').at(-2)));
      const { by, trueUs: readUs } = run.store.events
        .between(0, atS * 1e6)
        .findLast((e) => e.kind === 'cristian.read' && e.node === nodes[0].id);
      const slewMs = working[3]?.includes('unfinished slew') ? textbookMs - aloneMs : 0;
      expect(Math.abs(textbookMs - slewMs - by / 1_000), working.join('\n')).toBeLessThan(roundTripMs / 2);
      const { trueUs } = run.store.events
        .between(0, readUs)
        .findLast(
          (e) => e.kind === 'cristian.sampled' && e.node === 1 && Math.abs(e.roundTrip - 1_000 * roundTripMs) <= 10,
        );
      // The snapshot is up to a tenth of a second older, in which the clock slews by 5 ms.
      const { slew } = run.store.snapshots.at(trueUs - 1).state.nodes[0].clock;
      expect(Math.abs(slewMs - (slew?.pendingUs ?? 0) / 1_000), working.join('\n')).toBeLessThan(5.1);
      return slewMs;
    });
    expect(Math.max(...slewsMs.map(Math.abs))).toBeGreaterThan(100);
  });

  it.each(['kmc', 'master'])('says in every round that %s refused its adjustment', (name) => {
    const run = runUntil(24, [`15s step ${name} 25min`]);
    const rounds = run.store.events.between(17e6, 24e6).filter(({ kind }) => kind === 'berkeley.round-finished');
    expect(rounds.length).toBeGreaterThan(2);
    for (const atUs of rounds.slice(1).flatMap(({ trueUs }) => [trueUs + 10_000, trueUs + 50_000])) {
      const { outcome, working, picture } = explainAt(run, 'berkeley', atUs / 1e6, { isLast: true });
      expect(outcome).toMatch(new RegExp(`^${name} refused`));
      expect(working.filter((line) => line.endsWith('refused'))).toEqual([expect.stringMatching(`^${name}:`)]);
      expect(picture.rows.filter(({ toUs }) => toUs === undefined).map(({ label }) => label)).toEqual([name]);
    }
  });

  it('says that a round allows for a slew only if a member was slewing, and not for a device', () => {
    const { store, state } = runUntil(20, ['12s scramble']);
    const first = findDecision(store, state, 'berkeley', 16e6);
    const next = findDecision(store, state, 'berkeley', first.event.trueUs + 3e6, { isLast: true });
    const stateBefore = ({ event }) => store.snapshots.at(event.trueUs - 1).state;
    expect(stateBefore(first).nodes.find(({ name }) => name === 'laptop').clock.slew.pendingUs).not.toBe(0);
    expect([first, next].map((round) => followsUnfinishedSlew(round, stateBefore(round)))).toEqual([false, true]);
  });

  it('names the zero of a round', () => {
    const { outcome, picture } = explainAt(runUntil(16, ['12s scramble']), 'berkeley', 16);
    expect(outcome).toBe('master adjusted the clocks to the mean of 5 members');
    expect(picture.heading).toBe('offset from master');
  });

  it('finds a correction that comes before the snapshot that shows its jump', () => {
    const { trueUs } = runUntil(12, [], { clock: 'cristian' })
      .store.events.between(9e6, 12e6)
      .find(({ kind, node }) => kind === 'cristian.read' && node === 1);
    const run = runUntil(15, [`${trueUs - 20_000}us step kmc 500ms`], { clock: 'cristian' });
    expect(findMainCorrection(run.store, 'cristian', run.nowUs).correction.sizeUs).toBeGreaterThan(490_000);
  });

  it('does not return to the correction of an earlier jump', () => {
    const { store } = runUntil(28, ['9s step laptop 500ms', '24s step kmc 200ms'], { clock: 'cristian' });
    for (let atUs = 24.2e6; atUs < 28e6; atUs += 0.2e6)
      expect(findDecision(store, store.snapshots.at(atUs).state, 'cristian', atUs).event.trueUs).toBeGreaterThan(20e6);
  });
});

describe('the page, status and the outlook of run', () => {
  const statesOf = ({ store }, fromS, toS) =>
    store.snapshots.between(fromS * 1e6, toS * 1e6).flatMap(({ atUs, state }) => (atUs <= toS * 1e6 ? state : []));
  const pageOf = (state) =>
    plain(`${statusLineOf(state, () => undefined, 0).text} ${describeAgreement(judgeClocks(state))}`);
  const statusOf = (state) => formatStatus(state, { rows: 200, columns: 2_000, paint: unpainted }).join('\n');
  const outlookOf = ({ verdicts }) => verdicts.find(({ rule }) => rule === 'clock.convergence').outlook;
  const killAll = ['kmc', 'mit', 'tapmi', 'sols', 'master'].map((name) => `6s kill ${name}`);

  it.each([
    ['berkeley', ['15s step kmc 25min'], /kmc is 25 min .* refuses .* restart kmc/, 'restart kmc'],
    ['berkeley', ['15s step master 25min'], /master is 25 min .* refuses .* restart master/, 'restart master'],
    ['berkeley', ['15s step mobile 1h'], /mobile is .* refuses .* restart mobile/, 'restart mobile'],
    ['cristian', ['15s step master 25min'], /master, the leader, is 25 min .* restart master/, 'restart master'],
    ['berkeley', ['25s freeze kmc'], /kmc has a frozen clock.* thaw kmc/, 'thaw kmc'],
    ['berkeley', ['15s strobe kmc 200ms'], /kmc .* keeps jumping by 200.* steady kmc/, 'steady kmc'],
    ['berkeley', [...killAll, '7s restart kmc'], /kmc, the leader, waits for a second member/, 'restart mit'],
  ])('under %s, after %j, name the obstacle, and their remedy works', (clock, faults, obstacle, remedy) => {
    const run = runUntil(50, [...faults, `30s ${remedy}`], { clock });
    for (const state of statesOf(run, 15.1, 29.9)) expect(pageOf(state)).not.toContain('converging');
    for (const state of statesOf(run, 28, 29.9))
      for (const text of [pageOf(state), statusOf(state), outlookOf(state)]) expect(text).toMatch(obstacle);
    expect(judgeClocks(run.state).kind).toMatch(remedy === 'thaw kmc' ? /converging/ : /^agree$/);
  });

  it('do not say that all is well while a device is far off', () => {
    const { state } = runUntil(35, ['5s switch mutex=off', '15s step mobile 10s']);
    expect(pageOf(state)).toMatch(/^master is the leader. The clocks are converging: 9\.\d+ s apart/);
    for (const text of [statusOf(state), outlookOf(state)]) expect(text).toMatch(/mobile is still 9\.\d+ s from/);
  });

  it('promise a long slew only to a clock that no longer steps', () => {
    const answerAt = (atS) => stepCommand('kmc', 60_000, runUntil(atS, ['15s restart kmc']).state).summary;
    const spreadAfter = (atS) => runUntil(atS + 8, ['15s restart kmc', `${atS}s step kmc 1min`]).state.spreadUs;
    expect(answerAt(17)).toMatch(/kmc has just started.* step\.$/);
    expect(spreadAfter(17)).toBeLessThan(10_000);
    expect(answerAt(28)).toMatch(/kmc will need about 20 min/);
    expect(spreadAfter(28)).toBeGreaterThan(59e6);
  });
});
