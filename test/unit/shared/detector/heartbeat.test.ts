/** The failure detector, one input at a time: whom it suspects, when, and what makes it think again. */
import { describe, expect, it } from 'vitest';
import {
  type Detector,
  detectorDefaults,
  detectorTimeout,
  detectStall,
  failureDetector,
  peerRecordOf,
} from '../../../../shared/detector/heartbeat.ts';
import { type Incarnation, type Input, incarnation, type NodeId, nodeId, type Reading, type Step } from '../../../../shared/protocol.ts';
import { type Duration, type MonoTime, milliseconds, ppm, type RawTime } from '../../../../shared/time.ts';

const [one, two, three] = [1, 2, 3].map(nodeId) as [NodeId, NodeId, NodeId];
const detector = failureDetector(detectorDefaults);
const at = (ms: number): Reading => {
  const mono = (ms * 1_000) as MonoTime;
  return { mono, raw: mono as never, clock: mono as never, pending: milliseconds(0), slewing: ppm(0), frequency: ppm(0), random: 0.5, lamport: 0 };
};
const beat = (from: NodeId, start: Incarnation = incarnation(1)): Input<Detector> => ({
  kind: 'message',
  from,
  message: { kind: 'heartbeat.beat', incarnation: start, leader: null, term: null, sent: 0 as MonoTime },
  departed: 0 as RawTime,
});
const timer = (name: Detector['timer']): Input<Detector> => ({ kind: 'timer', timer: name });
const started = (): Step<Detector> => detector.start({ self: one, incarnation: incarnation(1), members: [one, two, three] }, at(0));
type Course = readonly (readonly [number, Input<Detector>])[];
/** The inputs, each at its time in milliseconds. */
const going = (before: Step<Detector>, ...inputs: Course): Step<Detector> =>
  inputs.reduce((step, [ms, input]) => detector.step(step.state, input, at(ms)), before);
const having = (...inputs: Course): Step<Detector> => going(started(), ...inputs);
/** Two and three were heard every 250 ms for ten seconds, the last time now. */
const now = 10_000;
const regular = having(...Array.from({ length: 41 }, (_, i) => [two, three].map((peer) => [250 * i, beat(peer)] as const)).flat());
const said = ({ effects }: Step<Detector>) => effects.flatMap((e) => (e.kind === 'emit' ? [e.event] : []));
const next = ({ effects }: Step<Detector>, name: Detector['timer']): Duration | undefined =>
  effects.flatMap((e) => (e.kind === 'set-timer' && e.timer === name ? [e.after] : []))[0];

describe('a detector', () => {
  it('sends a beat to every peer each interval, with what it knows of the leader', () => {
    const term = { number: 3, node: two, incarnation: incarnation(7) };
    const step = having([10, { kind: 'leader', leader: two, term }], [250, timer('heartbeat.beat')]);
    const message = { kind: 'heartbeat.beat', incarnation: 1, leader: 2, term, sent: 250_000 };
    expect(step.effects.filter((e) => e.kind === 'send')).toEqual([two, three].map((to) => ({ kind: 'send', to, message })));
    expect(next(step, 'heartbeat.beat')).toBe(milliseconds(250));
  });

  it('says that it follows nobody once it has been deposed', () => {
    const term = { number: 3, node: one, incarnation: incarnation(1) };
    const step = having([10, { kind: 'leader', leader: one, term }], [20, { kind: 'deposed' }], [250, timer('heartbeat.beat')]);
    expect(step.effects[0]).toMatchObject({ message: { leader: null, term } });
  });

  it('suspects whoever misses three beats in a row, half an interval after the third was due', () => {
    expect(detectorTimeout(detectorDefaults)).toBe(milliseconds(875));
    const early = going(regular, [now + 874, timer('heartbeat.check')]);
    expect(said(early)).toEqual([]);
    expect(next(early, 'heartbeat.check')).toBe(milliseconds(1));
    const due = going(regular, [now + 500, beat(three)], [now + 875, timer('heartbeat.check')]);
    expect(said(due)).toEqual([{ kind: 'heartbeat.suspected', peer: 2, silent: milliseconds(875), why: 'missed' }]);
    expect(peerRecordOf(due.state, two)?.suspected).toBe(true);
    expect(next(due, 'heartbeat.check')).toBe(milliseconds(500));
  });

  it('trusts at the first sign of life of each start, and after a suspicion', () => {
    expect(said(having([10, beat(two)]))).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 1 }]);
    expect(said(having([10, beat(two)], [260, beat(two)]))).toEqual([]);
    expect(said(having([10, beat(two)], [20, beat(two, incarnation(2))]))).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 2 }]);
    const suspected = going(regular, [now + 875, timer('heartbeat.check')]);
    expect(said(going(suspected, [now + 950, beat(two)]))).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 1 }]);
  });

  it('watches whom it follows, though it suspected it: it may crash before its first beat', () => {
    const term = { number: 3, node: two, incarnation: incarnation(7) };
    const named = going(regular, [now + 875, timer('heartbeat.check')], [now + 900, { kind: 'leader', leader: two, term }]);
    expect(said(named)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 7 }]);
    const within = next(named, 'heartbeat.check') ?? Number.NaN;
    expect(said(going(named, [now + 900 + within / 1_000, timer('heartbeat.check')]))).toMatchObject([{ peer: 2, silent: within }]);
  });

  it('takes an announcement for a sign of life', () => {
    const term = { number: 3, node: two, incarnation: incarnation(1) };
    const named = going(regular, [now + 800, { kind: 'leader', leader: two, term }], [now + 875, timer('heartbeat.check')]);
    expect(said(named)).toMatchObject([{ peer: 3 }]);
  });

  it('hears the leader that it follows, also where something has passed itself off as a later start of it', () => {
    const term = { number: 3, node: two, incarnation: incarnation(7) };
    const followed = having(
      [10, beat(two, incarnation(9))],
      [4_000, timer('heartbeat.check')],
      [4_100, timer('heartbeat.check')],
      [4_200, { kind: 'leader', leader: two, term }],
    );
    expect(said(followed)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 7 }]);
    const silent = going(followed, [4_300, beat(two, incarnation(7))], [9_000, timer('heartbeat.check')], [9_100, timer('heartbeat.check')]);
    expect(peerRecordOf(silent.state, two)?.suspected).toBe(true);
  });

  it('believes a peer itself which start of it lives, where an announcement named a later one', () => {
    const term = { number: 3, node: two, incarnation: incarnation(9) };
    const suspected = going(regular, [now + 875, timer('heartbeat.check')]);
    const named = going(suspected, [now + 900, { kind: 'leader', leader: two, term }]);
    expect(said(named)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 9 }]);
    const heard = going(named, [now + 950, beat(two)]);
    expect(said(heard)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 1 }]);
    expect(said(going(heard, [now + 960, beat(two, incarnation(9))], [now + 970, beat(two)]))).toEqual([]);
  });

  it('hears nothing in a late beat of an earlier start', () => {
    const step = having([10, beat(two, incarnation(2))], [20, beat(two, incarnation(1))]);
    expect(said(step)).toEqual([]);
    expect(peerRecordOf(step.state, two)?.incarnation).toBe(2);
  });

  it('takes a closed connection as a hint, and no second time', () => {
    const hint: Input<Detector> = { kind: 'unreachable', peer: two };
    expect(said(having([10, beat(two)], [30, hint]))).toEqual([
      { kind: 'heartbeat.suspected', peer: 2, silent: milliseconds(20), why: 'unreachable' },
    ]);
    expect(said(having([10, beat(two)], [30, hint], [31, hint]))).toEqual([]);
  });

  it('allows a longer silence to whom it suspected wrongly, and takes that back after a while of punctual beats', () => {
    const wronged = going(regular, [now + 875, timer('heartbeat.check')], [now + 5_000, beat(two)]);
    const allowed = (next(wronged, 'heartbeat.check') ?? Number.NaN) / 1_000;
    expect(allowed).toBeGreaterThan(1_000);
    expect(allowed).toBeLessThan(1_500);
    const punctual = going(wronged, ...Array.from({ length: 80 }, (_, i) => [now + 5_250 + 250 * i, beat(two)] as const));
    expect(said(going(punctual, [now + 25_000 + 875, timer('heartbeat.check')]))).toMatchObject([{ peer: 2, silent: milliseconds(875) }]);
  });

  it('grows patient with whoever is late again and again, before it suspects it', () => {
    const late = going(regular, ...Array.from({ length: 10 }, (_, i) => [now + 800 * (i + 1), beat(two)] as const));
    expect(said(going(late, [now + 8_000 + 1_500, timer('heartbeat.check')]))).toEqual([]);
  });

  it('never waits for more than twelve beats', () => {
    const rare = having(...Array.from({ length: 10 }, (_, i) => [two, three].map((peer) => [3_000 * i, beat(peer)] as const)).flat());
    expect(said(going(rare, [29_999, timer('heartbeat.check')]))).toEqual([]);
    expect(said(going(rare, [30_000, timer('heartbeat.check')]))).toMatchObject([{ peer: 2 }, { peer: 3 }]);
  });

  it('gives whoever was not heard yet the time of twelve beats to start, and anew when another has', () => {
    expect(next(started(), 'heartbeat.check')).toBe(milliseconds(3_000));
    const joined = having([2_000, beat(two)], ...Array.from({ length: 10 }, (_, i) => [2_250 + 250 * i, beat(two)] as const));
    expect(said(going(joined, [4_999, timer('heartbeat.check')]))).toEqual([]);
    expect(said(going(joined, [5_000, timer('heartbeat.check')]))).toMatchObject([{ peer: 3, silent: milliseconds(3_000) }]);
  });

  it('judges nobody by a check that comes late, before it has taken what arrived meanwhile', () => {
    const late = going(regular, [now + 896, timer('heartbeat.check')]);
    expect(said(late)).toEqual([]);
    expect(next(late, 'heartbeat.check')).toBe(milliseconds(10));
    expect(said(going(late, [now + 897, beat(two)], [now + 906, timer('heartbeat.check')]))).toMatchObject([{ peer: 3 }]);
  });
});

describe('a process that stood still', () => {
  it('knows it by the interval between its own beats', () => {
    const { state } = having([250, timer('heartbeat.beat')]);
    expect(detectStall(detectorDefaults, state, at(250 + 875))).toBeUndefined();
    expect(detectStall(detectorDefaults, state, at(250 + 876))).toBe(milliseconds(876));
  });

  it('blames nobody for what it did not hear, is awake from then on, and hears before it says whom it follows', () => {
    const stalled = going(regular, [now + 9_000, { kind: 'stalled', gap: milliseconds(9_000) }]);
    expect(said(stalled)).toEqual([{ kind: 'heartbeat.stalled', gap: milliseconds(9_000) }]);
    expect(next(stalled, 'heartbeat.beat')).toBe(milliseconds(20));
    expect(detectStall(detectorDefaults, stalled.state, at(now + 9_100))).toBeUndefined();
    expect(said(going(stalled, [now + 9_874, timer('heartbeat.check')]))).toEqual([]);
    expect(said(going(stalled, [now + 9_875, timer('heartbeat.check')]))).toHaveLength(2);
  });
});
