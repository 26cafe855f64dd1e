import { expect, it } from 'vitest';
import { ObservedBars } from '../../../../shared/monitor/past/observed-bars.ts';

it.each([
  [1, true],
  [2, false],
])('after missed events, node 1 with a clock segment of leader %i has a bar as leader: %s', (leader, leads) => {
  const bars = new ObservedBars();
  bars.recordGap({ node: 1, incarnation: 1, trueUs: 100 });
  bars.compareWith({ id: 1, state: 'running', connected: true, segments: [{ leader, term: `3.${leader}.1` }] });
  expect(JSON.stringify(bars.save(200)).includes('term 3')).toBe(leads);
});

it.each([
  [1, 2],
  [2, 1],
])('a segment of leader %i from before the missed events gives way to a later one of leader %i', (old, leader) => {
  const bars = new ObservedBars();
  bars.recordGap({ node: 1, incarnation: 1, trueUs: 100 });
  const segments = [{ leader: old, term: `3.${old}.1`, trueUs: 50 }];
  bars.compareWith({ id: 1, state: 'running', connected: true, segments });
  bars.addEvent({ kind: 'clock.line', node: 1, incarnation: 1, trueUs: 200, leader, term: `4.${leader}.1` });
  const labels = [150, 250].map((atUs) => bars.at(1, 'leads', atUs)?.label);
  expect(labels).toEqual(leader === 1 ? ['term 4', 'term 4'] : [undefined, undefined]);
});

it.each([
  ['unreachable', 500, 'election.elected', false],
  ['paused', 500, 'election.stepped-down', false],
  ['paused', 400, 'election.stepped-down', false],
  ['paused', 500, 'clock.status', true],
])('a leader that is %s from 400 us, and at %i us records %s, leads on its return: %s', (state, atUs, kind, leads) => {
  const bars = new ObservedBars();
  const events = [
    { kind: 'election.elected', trueUs: 100, leader: 1, term: { number: 3, node: 1, incarnation: 1 } },
    { kind, trueUs: atUs, leader: 2, term: { number: 4, node: 2, incarnation: 1 } },
    { kind: 'node.silent', trueUs: 400, state },
    { kind: 'node.heard', trueUs: 900 },
  ];
  for (const event of events.toSorted((a, b) => a.trueUs - b.trueUs))
    bars.addEvent({ ...event, node: 1, incarnation: 1 });
  expect(bars.at(1, 'leads', 1_000) !== undefined).toBe(leads);
});
