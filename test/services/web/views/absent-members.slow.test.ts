/** What every screen says while members do not run, and of a violation that is over. */
import { describe, expect, it } from 'vitest';
import { formatStatus } from '../../../../services/lab/terminal/table.ts';
import { partStatusOf } from '../../../../services/web/components/part-view/part-status.ts';
import { statusLineOf } from '../../../../services/web/data/analysis/status-line.ts';
import { lockLineOf, verdictLineOf, violationLineOf } from '../../../../services/web/data/analysis/summary-lines.ts';
import { problemsOf, splitByStanding } from '../../../../shared/checkers/standing.ts';
import { granteeOf } from '../../../../shared/monitor/frames/leaders.ts';
import { findAlerts, withoutOutdated } from '../../../../shared/monitor/sentences/alerts.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { areSynchronised, shownStatusOf } from '../../../../shared/runtime/sentences/sync-status.ts';
import { createSimulatedConsole } from '../../../helpers/browser/simulated-console.ts';
import { storeAfter } from '../../../helpers/browser/simulated-store.ts';

const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const summariesOf = (state) => [
  verdictLineOf(state),
  statusLineOf(state, () => undefined, 0),
  ...['clock', 'election', 'lock'].map((part) => partStatusOf(state, part)),
];

/** The states of a live console, ten for each of the `seconds` after the commands. */
async function statesAfter(commands, seconds) {
  const lab = createSimulatedConsole();
  lab.advance(20);
  for (const [verb, ...args] of commands)
    expect(await lab.router.execute({ id: `${verb} ${args}`, verb, args })).toMatchObject({ ok: true });
  const states = [];
  lab.advance(seconds, () => states.push(lab.monitor.snapshot.state));
  return states;
}

it.each(['kill', 'pause'])('no screen is green, and no clock is in sync, after "%s" of every member', async (verb) => {
  const states = await statesAfter(
    members.map((name) => [verb, name]),
    10,
  );
  const stopped = states.filter(({ nodes }) => nodes.every(({ role, up }) => role !== 'member' || !up));
  expect(stopped.length).toBeGreaterThan(60);
  for (const state of stopped) {
    expect(summariesOf(state).map(({ tone }) => tone)).not.toContain('good');
    expect([judgeClocks(state).kind, areSynchronised(state)]).toEqual(['no-member', false]);
    expect(state.nodes.map((node) => shownStatusOf(node, state))).not.toContain('synchronized');
    expect(withoutOutdated(state).map(({ verdict }) => verdict)).not.toContain('holds');
    const styles = new Set();
    const paint = (style, text) => styles.add(style) && text;
    expect(formatStatus(state, { rows: 99, columns: 200, paint }).join('\n')).toContain(findAlerts(state)[0].text);
    expect(styles).not.toContain('green');
  }
});

it('every screen says that one of two leaders is paused', async () => {
  const state = (await statesAfter([['pause', 'master']], 12)).at(-1);
  const [alert] = findAlerts(state);
  expect(alert).toMatchObject({ rule: 'election.one-leader', text: expect.stringMatching(/master.* paused/) });
  for (const { text, tone } of [...summariesOf(state), violationLineOf(state)]) {
    expect(text).toContain(alert.text);
    expect(tone).not.toBe('good');
  }
});

it('the Overview knows that the lock is still granted to a crashed holder, and to no other absent node', () => {
  const stateAfter = (edit) => storeAfter(8, ['4s enter kmc', edit], { instead: { mutex: 'central' } }).state;
  const { fromUs } = storeAfter(5, ['4s enter kmc'], { instead: { mutex: 'central' } })
    .store.lanes.bars(1, 'held')
    .find(({ toUs }) => toUs > 4e6);
  const state = stateAfter(`${fromUs + 10_000}us kill kmc`);
  expect(granteeOf(state)).toBe('kmc');
  expect(lockLineOf(state)).toEqual({ tone: 'warn', text: expect.stringContaining('granted to kmc') });
  const obstacle = { until: 'restart', nodes: ['master'], state: 'down', fixedLeader: 'master' };
  expect(granteeOf({ mutex: { obstacle, waits: [{ purpose: 'grant', from: ['master'] }] } })).toBeUndefined();
});

describe('election.agreement', () => {
  const isAgreement = ({ of }) => of.rule === 'election.agreement';

  it.each(['master', 'mit'])('is not violated while an election follows the kill of %s', async (name) => {
    const states = await statesAfter([['kill', name]], 6);
    expect(states.flatMap(({ verdicts }) => problemsOf(verdicts).filter(isAgreement))).toEqual([]);
    expect(new Set(states.map(({ verdicts }) => verdicts.length)).size).toBe(1);
  });

  it('stays among the earlier violations after a partition has healed', () => {
    const edits = ['3s partition kmc,mit,tapmi/sols,master', '12s heal'];
    const [during, after] = [11, 15].map((untilS) => storeAfter(untilS, edits).state);
    const whenOf = ({ verdicts }) => problemsOf(verdicts).filter(isAgreement);
    expect([whenOf(during), whenOf(after)]).toMatchObject([[{ when: 'now' }], [{ when: 'earlier' }]]);
    expect(splitByStanding(after.verdicts).held.map(({ rule }) => rule)).not.toContain('election.agreement');
    expect(verdictLineOf(after).tone).toBe('warn');
  });
});
