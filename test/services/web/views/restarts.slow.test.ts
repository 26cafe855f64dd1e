/** What the views say after the leader and a member were killed and restarted. */
import { describe, expect, it } from 'vitest';
import { listStops } from '../../../../services/web/data/analysis/stops.ts';
import { findMainCorrection } from '../../../../services/web/views/clocks/corrections.ts';
import { describeLastRejoin } from '../../../../shared/monitor/sentences/changes.ts';
import { toWebSentence } from '../../../../shared/monitor/sentences/events.ts';
import { explainCorrection } from '../../../../shared/monitor/steps/clocks/explain.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { storeWithRealDrifts } from '../../../helpers/browser/simulated-store.ts';

describe.each(['bully', 'ring'])('a restart under %s', (election) => {
  it('is said to have held no election only while that is true', () => {
    const edits = ['5s kill mit 2s', '10s elect mit', '14s kill master 2s', '20s kill kmc 2s', '20s kill mit 2s'];
    const { store, nameOf } = storeWithRealDrifts(25, edits, { instead: { election } });
    expect([4, 6, 9, 13, 19, 25].map((atS) => describeLastRejoin(store.journal, atS * 1e6, nameOf))).toEqual([
      undefined,
      undefined,
      'mit found a higher leader, master, and so started no election',
      undefined,
      undefined,
      'kmc and mit found a higher leader, master, and so started no election',
    ]);
  });
});

const restarts = ['8s kill master', '10s kill mit', '12s restart mit', '28s restart master'];

describe('a leader that returns after a member', () => {
  const { store, nameOf } = storeWithRealDrifts(40, restarts);
  const round = store.events
    .between(28e6, 40e6)
    .find(({ kind, node }) => kind === 'berkeley.round-finished' && node === 5);

  it('has a row in History that calls the offsets offsets', () => {
    expect(toWebSentence(round, nameOf).text).toMatch(/and got −\d\d[.\d]*\sms \(offsets: kmc −\d\d/);
  });

  it('is one step back in Elections, and some rounds back in Clocks', () => {
    const stopBefore = (view, atUs) => Math.max(...listStops(store, view, atUs).filter((us) => us < atUs));
    expect(stopBefore('elections', 40e6)).toBeLessThan(32e6);
    const lastUs = stopBefore('clocks', 40e6);
    expect((lastUs - stopBefore('clocks', lastUs)) / 1e6).toBeCloseTo(2, 1);
    expect(listStops(store, 'room', 40e6)).toBeUndefined();
  });
});

it('says that a restarted time server took the time of the other members', () => {
  const { store, state } = storeWithRealDrifts(34, restarts, { instead: { clock: 'cristian' } });
  const { store: other } = storeWithRealDrifts(20, ['5s step master 200ms', '12s kill master 2s'], {
    instead: { clock: 'cristian' },
  });
  expect(findMainCorrection(store, 'cristian', 34e6).correction.kind).toBe('exchange');
  expect(
    explainCorrection(findMainCorrection(other, 'cristian', 20e6).correction, labelNodes(state.nodes)).outcome,
  ).toMatch(/^master moved its clock by \+(19|20)\d.*to match the other members$/);
});
