import { expect, it } from 'vitest';
import { judgeClocks } from '../../../shared/runtime/clock-agreement.ts';
import { largeLimits, realLimits } from '../../helpers/unit/clock-limits.ts';

/** The members a, b and c, of which c leads, and the device d. A clock is exact unless `clocks` says otherwise. */
const judge = (clocks, clock = 'berkeley') =>
  judgeClocks({
    leader: 'c',
    setup: { clock },
    clockLimits: realLimits,
    nodes: ['a', 'b', 'c', 'd', 'ledger'].map((name) => ({
      name,
      role: { d: 'device', ledger: 'ledger' }[name] ?? 'member',
      clock: { errorUs: 0, driftPpm: 0, status: 'synchronized', ...clocks[name] },
    })),
  });
const slewing = (errorUs, pendingUs = -errorUs, ratePpm = 50_000) => ({ errorUs, slew: { pendingUs, ratePpm } });
const down = { errorUs: null };
const lone = { status: 'unknown', awaitsMember: true };
const notKnown = { kind: 'apart', reason: 'not-known' };

it.each([
  ['10 ms', { a: { errorUs: 10_000 }, ledger: { errorUs: 1e6 } }, { kind: 'agree', spreadUs: 10_000 }],
  ['one clock', { a: down, b: down, d: down }, { kind: 'too-few' }],
  ['a device that slews', { d: slewing(1e6) }, { kind: 'converging', node: 'd', from: 'c', neededUs: 20e6 }],
  ['a leader before its fast slew', { c: slewing(1e6, -1e6, 500) }, { node: 'c', from: null, neededUs: 20e6 }],
  ['a jump', { a: { errorUs: 1e6, awaitsCorrection: true } }, { kind: 'apart', reason: 'awaits-correction' }],
  [
    'a device that still waits while a farther member slews',
    { a: slewing(1e6), d: { errorUs: 800_000, awaitsCorrection: true } },
    { kind: 'apart', reason: 'awaits-correction', node: 'd' },
  ],
  ['a right clock that waits', { a: slewing(1e6, -1e5), d: { awaitsCorrection: true } }, { ...notKnown, node: 'a' }],
  ['a slew that leaves most of the distance', { a: slewing(1e6, -1e5) }, notKnown],
  ['a slew that drift undoes', { a: { ...slewing(1e6), driftPpm: 60_000 } }, notKnown],
  ['a slew that is too slow to see', { a: slewing(1e6, -1e6, 50) }, notKnown],
  ['a refusal', { a: { errorUs: 1_500e6, isRefusing: true } }, { reason: 'refuses', node: 'a', remedy: 'restart' }],
  ['a refusal of a jump that was mostly undone', { a: { errorUs: 1e6, isRefusing: true } }, notKnown],
  ['a frozen clock that is not far yet', { b: { driftPpm: -1e6 } }, { reason: 'frozen', node: 'b' }],
  ['a strobe between two jumps', { d: { strobeUs: -200_000 } }, { reason: 'jumping', node: 'd' }],
  ['a small strobe', { d: { strobeUs: 2_000 } }, { kind: 'agree' }],
  ['a lone leader', { a: down, b: down, c: lone }, { reason: 'alone', node: 'c' }],
  ['a leader whose second member has come', { a: down, c: lone }, { kind: 'agree' }],
])('judges %s', (_, clocks, answer) => expect(judge(clocks)).toMatchObject(answer));

it('blames a time server that has left its clients, as soon as the first one refuses', () =>
  expect(judge({ c: { errorUs: 1_500e6 }, a: { isRefusing: true } }, 'cristian')).toMatchObject({
    reason: 'refused',
    node: 'c',
    from: 'a',
  }));

const jumped = { errorUs: 1_500e6 };
const refusing = { ...jumped, isRefusing: true };

it.each([
  [
    'a wrong majority under a right leader',
    { a: refusing, b: refusing, d: refusing },
    { node: 'a', from: 'c', together: [] },
  ],
  ['a leader that refused as a follower', { c: refusing, a: { isRefusing: true } }, { node: 'c', together: [] }],
  [
    'members that share a wrong time',
    { a: down, b: jumped, c: jumped, d: { isRefusing: true } },
    { node: 'c', together: ['b'] },
  ],
  ['a wrong clock before a frozen one', { a: jumped, c: { driftPpm: -1e6 } }, { reason: 'far', node: 'a' }],
  ['a strobe beyond the panic limit', { a: { ...refusing, strobeUs: 1_500e6 } }, { remedy: 'steady', node: 'a' }],
])('repairs %s', (_, clocks, answer) => expect(judge(clocks, 'cristian')).toMatchObject(answer));

it('gives no distance to a time that all clocks are still slewing to', () => {
  const [near, far] = [slewing(0, 5e6), slewing(-11_000, 5_011_000)];
  expect(judge({ a: near, b: near, c: near, d: far }, 'cristian')).toMatchObject({ node: 'd', distanceUs: 11_000 });
});

it('names a leader that is far off, and not the device that slews towards it', () =>
  expect(judge({ c: slewing(-18e6), d: slewing(-1e6, -17e6) })).toMatchObject({ node: 'c', distanceUs: 18e6 }));

it.each([
  [200_000, undefined, 'agree'],
  [200_001, undefined, 'apart'],
  [200_000, 'off', 'agree'],
  [200_001, 'off', 'stopped'],
])('with large drifts, calls clocks that are %i us apart with sync=%s %s', (errorUs, sync, kind) => {
  const nodes = [0, errorUs].map((us, i) => ({ name: `n${i}`, role: 'member', clock: { errorUs: us, driftPpm: 0 } }));
  expect(judgeClocks({ leader: 'n0', setup: { clock: 'berkeley', sync }, clockLimits: largeLimits, nodes }).kind).toBe(
    kind,
  );
});
