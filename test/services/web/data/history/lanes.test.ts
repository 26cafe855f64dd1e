/** Tests the activity bars of nodes, which are built from events and snapshots in any order. */
import { beforeEach, describe, expect, it } from 'vitest';
import { activityOf } from '../../../../../services/web/data/analysis/activity.ts';
import { type BarKind, Lanes } from '../../../../../services/web/data/history/lanes.ts';
import { encodeReason } from '../../../../../shared/core/reasons.ts';
import { event, nodeView, stateView } from '../../../../helpers/unit/frames.ts';

let lanes: Lanes;
beforeEach(() => {
  lanes = new Lanes();
});

const at = (trueUs: number, kind: string, fields: Readonly<Record<string, unknown>> = {}): void =>
  lanes.addEvent({ ...event(1, kind, fields), trueUs });
const bars = (kind: BarKind) => lanes.bars(1, kind).map(({ fromUs, toUs, label }) => [fromUs, toUs, label]);
const forever = Number.POSITIVE_INFINITY;
const term = { number: 2, node: 1, incarnation: 7 };

it.each([
  ['is still down', { up: false, state: 'down' }, []],
  ['leads again', { leader: 'kmc', term: '3.1.8' }, [[5_000, forever, 'term 3']]],
])('draws a leader that won before the backlog, was killed, and %s', (_, now, later) => {
  lanes.addSnapshot(stateView({ nodes: [{ ...nodeView('kmc'), ...now }] }), 5_000, 0);
  at(100, 'mutex.requested');
  at(400, 'node.stopped');
  const why = encodeReason({ kind: 'leader-suspected', peer: 1 });
  for (const node of [2, 3]) at(900, 'election.started', { node, why });
  expect(bars('leads')).toEqual([[100, 400, ''], ...later]);
});

describe('the critical section', () => {
  it('is requested, then held with its token, then released', () => {
    at(100, 'mutex.requested');
    at(150, 'mutex.entered', { token: { term, count: 3 } });
    at(250, 'mutex.exited');
    expect(bars('wanted')).toEqual([[100, 150, '']]);
    expect(bars('held')).toEqual([[150, 250, '2/3']]);
    expect([120, 200, 260].map((us) => activityOf(lanes, 1, us).is)).toEqual(['wanting', 'inside', 'idle']);
  });

  it('is not held in the present until the web UI has caught up with the history', () => {
    lanes.catchUp(9);
    lanes.addSnapshot(stateView({ nodes: [nodeView('kmc')] }), 5_000, 0);
    lanes.addEvent({ ...event(7, 'mutex.entered', { token: null }), trueUs: 100 });
    lanes.addEvent({ ...event(8, 'clock.status'), trueUs: 140 });
    expect([120, 5_000].map((us) => lanes.at(1, 'held', us) !== undefined)).toEqual([true, false]);
    expect(lanes.between(1, 'held', 0, 5_000)).toMatchObject([{ fromUs: 100, toUs: 140 }]);
    lanes.addEvent({ ...event(9, 'clock.status'), trueUs: 4_900 });
    expect(activityOf(lanes, 1, 5_000).is).toBe('inside');
  });

  it('is not drawn as stalled before the node fell silent', () => {
    at(100, 'mutex.entered', { token: null });
    at(400, 'node.silent');
    at(900, 'heartbeat.stalled', { gap: 850 });
    expect(bars('stalled')).toEqual([[400, 900, 'stalled']]);
  });

  it('is still held after a pause, but not after a restart', () => {
    at(100, 'mutex.entered', { token: null });
    at(400, 'node.silent');
    at(900, 'heartbeat.stalled', { gap: 500 });
    expect([300, 500, 950].map((us) => activityOf(lanes, 1, us).is)).toEqual(['inside', 'down', 'inside']);
    at(1_000, 'node.silent');
    lanes.addEvent({ ...event(1, 'clock.status'), trueUs: 1_200, incarnation: 2_000 });
    expect(activityOf(lanes, 1, 1_300).is).toBe('idle');
  });

  describe.each([900, 9e6])('at %i us', (endUs) => {
    it.each([
      ['leaves', () => at(endUs, 'mutex.exited')],
      ['goes down', () => at(endUs, 'node.silent', { state: 'down' })],
      ['has restarted', () => lanes.addEvent({ ...event(1, 'clock.status'), trueUs: endUs, incarnation: 2_000 })],
    ])('is no longer held by a paused node that %s', (_, end) => {
      at(100, 'mutex.entered', { token: null });
      at(400, 'node.silent', { state: 'paused' });
      expect(bars('held')).toEqual([[100, forever, '']]);
      end();
      expect(bars('held')).toEqual([[100, endUs, '']]);
    });
  });

  it('ends at the last sign of life of a crashed node', () => {
    at(100, 'mutex.entered', { token: null });
    lanes.addSnapshot(stateView({ nodes: [nodeView('kmc', {}, { up: false })] }), 900, 0);
    at(400, 'node.silent');
    expect(bars('held')).toEqual([[100, 400, '']]);
    expect(activityOf(lanes, 1, 500).is).toBe('down');
  });
});

describe('a leader', () => {
  it('leads from its election until another node is elected', () => {
    at(100, 'election.started', { why: encodeReason({ kind: 'no-leader' }) });
    at(130, 'election.elected', { leader: 1, term });
    at(900, 'election.elected', { leader: 2, term: { ...term, number: 3 } });
    expect(bars('election')).toEqual([[100, 130, '']]);
    expect(bars('leads')).toEqual([[130, 900, 'term 2']]);
    expect([110, 500, 950].map((us) => activityOf(lanes, 1, us))).toEqual([
      { is: 'electing', leads: false },
      { is: 'leading', leads: true },
      { is: 'idle', leads: false },
    ]);
  });

  it('is known from a snapshot, and its start from the history', () => {
    lanes.addSnapshot(stateView({ nodes: [nodeView('kmc', {}, { leader: 'kmc', term: '2.1.7' })] }), 5_000, 0);
    expect(bars('leads')).toEqual([[5_000, forever, 'term 2']]);
    at(130, 'election.elected', { leader: 1, term });
    expect(bars('leads')).toEqual([[130, forever, 'term 2']]);
  });
});

it('shows two incarnations as two bars with a gap', () => {
  lanes.addSnapshot(stateView({ nodes: [nodeView('kmc', {}, { incarnation: 5_650 })] }), 9_000, 5_000);
  expect(bars('up')).toEqual([[650, forever, '']]);
  for (const [us, kind] of [
    [100, 'node.started'],
    [200, 'mutex.requested'],
    [300, 'node.silent'],
    [700, 'node.started'],
  ] as const)
    at(us, kind);
  expect(lanes.bars(1, 'up')).toMatchObject([
    { fromUs: 100, toUs: 300, hasStart: true },
    { fromUs: 700, toUs: forever, hasStart: true },
  ]);
  expect([250, 500, 800].map((us) => activityOf(lanes, 1, us).is)).toEqual(['wanting', 'down', 'idle']);
});

it('starts a fault at its injection, not at its report', () => {
  const lanes = new Lanes();
  const fault = {
    id: 1,
    verb: 'partition',
    args: ['kmc/mit'],
    sinceUs: 4_000_000,
    untilUs: null,
    undo: { verb: 'heal', args: [1] },
  };
  lanes.addSnapshot(stateView({ faults: [fault] }), 4_900_000, 0);
  expect(lanes.faults.get(1)?.fromUs).toBe(4_000_000);
});

describe('a web UI that receives old events between snapshots', () => {
  const addSnapshot = (atUs: number, leader: string): void =>
    lanes.addSnapshot(stateView({ nodes: [{ ...nodeView('kmc'), leader, term: '4.1.7' }] }), atUs, 0);

  it('ends a leadership at the event, not at the first snapshot with another leader', () => {
    at(100, 'election.elected', { leader: 1, term });
    addSnapshot(5_000, 'mit');
    at(300, 'election.stepped-down');
    expect(bars('leads')).toEqual([[100, 300, 'term 2']]);
  });

  it('separates the earlier terms of the leader from its current one', () => {
    addSnapshot(5_000, 'kmc');
    at(100, 'election.elected', { leader: 1, term });
    at(300, 'election.stepped-down');
    addSnapshot(5_100, 'kmc');
    at(700, 'election.elected', { leader: 1, term: { ...term, number: 4 } });
    expect(bars('leads')).toEqual([
      [100, 300, 'term 2'],
      [700, forever, 'term 4'],
    ]);
  });
});

it('ends a leadership at its event, although an older snapshot arrives afterwards', () => {
  at(100, 'election.elected', { leader: 1, term });
  at(300, 'election.elected', { leader: 1, term: { ...term, number: 3 } });
  at(400, 'election.stepped-down');
  lanes.addSnapshot(stateView({ nodes: [nodeView('kmc', {}, { leader: 'kmc', term: '2.1.7' })] }), 200, 0);
  expect(bars('leads')).toEqual([
    [100, 300, 'term 2'],
    [300, 400, 'term 3'],
  ]);
});

it('does not continue a stall after the next silence', () => {
  at(100, 'clock.status');
  at(900, 'heartbeat.stalled', { gap: 500 });
  at(900, 'node.silent', { state: 'unreachable' });
  at(2_000, 'clock.status');
  expect(bars('stalled')).toEqual([[400, 900, 'stalled']]);
});

it.each([0, 1, 2])('keeps a pause whose last event arrives after it, with the next snapshot in place %i', (place) => {
  at(1e6, 'election.elected', { leader: 1, term });
  at(2e6, 'node.silent', { state: 'paused' });
  const events = [() => at(2.04e6, 'berkeley.round-finished'), () => at(9e6, 'heartbeat.stalled', { gap: 7.2e6 })];
  const snapshot = () => lanes.addSnapshot(stateView({ nodes: [nodeView('kmc')] }), 9.2e6, 0);
  for (const arrive of events.toSpliced(place, 0, snapshot)) arrive();
  expect(bars('up')).toEqual([
    [1e6, 2e6, ''],
    [9e6, forever, ''],
  ]);
});
