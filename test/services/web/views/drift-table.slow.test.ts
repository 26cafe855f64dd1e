/** What the Clocks view says about the drift, on a page that is opened late. */

import { expect, it } from 'vitest';
import { haveCommonRate } from '../../../../services/web/data/analysis/clock-rates.ts';
import { Store } from '../../../../services/web/data/state/store.ts';
import { findMainCorrection, listDecisions } from '../../../../services/web/views/clocks/corrections.ts';
import { describeFastestDrift, explainCorrections } from '../../../../services/web/views/clocks/drift-sentences.ts';
import { presentOffsetsOf } from '../../../../shared/monitor/frames/present-offsets.ts';
import { describeLastRejoin } from '../../../../shared/monitor/sentences/changes.ts';
import { createSimulatedConsole } from '../../../helpers/browser/simulated-console.ts';

function openAfter(lab, seconds) {
  lab.advance(seconds);
  const { snapshot, recentCurves, backlog, highlights, journal } = lab.monitor;
  const { atUs, state } = snapshot;
  const store = new Store();
  const frames = {
    hello: lab.hello,
    past: { ...recentCurves.frame(), setups: [] },
    backlog: backlog.view(),
    state: { atUs, state },
    highlights,
    journal: { ...journal },
  };
  for (const [type, frame] of Object.entries(frames)) store.apply({ type, ...frame }, 0);
  const recent = listDecisions(store, atUs).filter(({ event }) => event.trueUs > atUs - 6e6);
  const reason = explainCorrections(state, state.setup.clock, recent, 6e6).join(' ');
  return { store, state, atUs, reason };
}

it.each(['berkeley', 'cristian'])('gives the offsets, the drift and the last large correction of %s', (clock) => {
  const lab = createSimulatedConsole({
    clock,
    mutex: undefined,
    timeline: [{ at: 71e6, verb: 'kill', node: 'master' }],
  });
  const { store, state, atUs, reason } = openAfter(lab, 70);
  expect(describeFastestDrift(state)).toMatch(/tapmi would gain 360\sms/);
  expect(reason).toMatch(/more than 0\.\d+\sms.*learned their rates/);
  for (const { id, clock } of state.nodes.filter(({ role }) => role !== 'ledger')) {
    expect(presentOffsetsOf(state).offsetsUs.get(id)).toBe(clock.trueOffsetFromLeaderUs);
  }
  expect(findMainCorrection(store, clock, atUs).correction.sizeUs).toBeGreaterThan(250_000);

  const leaderless = openAfter(lab, 1.2);
  const { leader, offsetsUs } = presentOffsetsOf(leaderless.state);
  expect([leader, offsetsUs.size]).toEqual([undefined, 6]);
  expect([...offsetsUs.values()].reduce((sum, us) => sum + us)).toBeCloseTo(0);
  expect(explainCorrections(leaderless.state, clock, [], 6e6).join()).toMatch(/no leader.*last rate correction/);
});

it.each([
  ['mit', '2 found a higher leader, 5, and so started no election'],
  ['master', undefined],
])('knows after more than a minute how %s came to its leader', (node, sentence) => {
  const timeline = [
    { at: 5e6, verb: 'kill', node },
    { at: 8e6, verb: 'restart', node },
  ];
  const { store, atUs } = openAfter(createSimulatedConsole({ mutex: undefined, timeline }), 75);
  expect(describeLastRejoin(store.journal, atUs, String)).toBe(sentence);
});

it.each([
  ['berkeley', -7, /is \+8.ppm to \+9.ppm\. The mean drift of the 2 members is −40.ppm/],
  ['cristian', -7, /master became the time server, it kept/],
  ['cristian', 0, /is \+9.ppm to \+15.ppm\. All follow master’s rate/],
])('under %s, gives the common rate if the leader corrects its own by %i ppm', (clock, frequencyPpm, sentence) => {
  const member = { role: 'member', up: true, state: 'running', leader: 'master' };
  const nodes = [
    { ...member, name: 'sols', clock: { driftPpm: -95, frequencyPpm: 104 } },
    { ...member, name: 'master', leading: true, clock: { driftPpm: 15, frequencyPpm } },
  ];
  expect(explainCorrections({ nodes }, clock, [{ sizeUs: 10 }], 6e6)[1]).toMatch(sentence);
});

it('does not credit rate corrections if only the devices make them, as beside a student’s program', () => {
  const nodeOf = (role, driftPpm, frequencyPpm) => ({ name: role, role, clock: { driftPpm, frequencyPpm } });
  const nodes = [nodeOf('member', 10, 0), nodeOf('member', -10, 0), nodeOf('device', -100, 110)];
  expect([haveCommonRate({ nodes }), haveCommonRate({ nodes: nodes.toSpliced(1, 1) })]).toEqual([false, true]);
  expect(explainCorrections({ nodes }, 'program', [{ sizeUs: 1_231 }], 6e6).join()).toMatch(
    /1\.24\sms.*different rates/,
  );
  expect(describeFastestDrift({ nodes })).toMatch(/device would lose 360\sms/);
});
