/** The failure detector, input by input: when it suspects a peer, and when it trusts the peer again. */
import { describe, expect, it } from 'vitest';
import {
  type Detector,
  detectorDefaults,
  detectorTimeout,
  detectStall,
  failureDetector,
  peerRecordOf,
} from '../../../../shared/algorithms/failure-detector/heartbeat.ts';
import {
  type Incarnation,
  type Input,
  incarnation,
  type NodeId,
  nodeId,
  type Reading,
  type Step,
} from '../../../../shared/core/protocol.ts';
import { type Duration, type MonoTime, milliseconds, ppm, type RawTime } from '../../../../shared/core/time.ts';

const [one, two, three] = [1, 2, 3].map(nodeId) as [NodeId, NodeId, NodeId];
const detector = failureDetector(detectorDefaults);
const at = (ms: number): Reading => {
  const mono = (ms * 1_000) as MonoTime;
  return {
    mono,
    raw: mono as never,
    clock: mono as never,
    pending: milliseconds(0),
    slewing: ppm(0),
    frequency: ppm(0),
    random: 0.5,
    lamport: 0,
  };
};
const beat = (from: NodeId, start: Incarnation = incarnation(1)): Input<Detector> => ({
  kind: 'message',
  from,
  message: { kind: 'heartbeat.beat', incarnation: start, leader: null, term: null, sent: 0 as MonoTime },
  departed: 0 as RawTime,
});
const timer = (name: Detector['timer']): Input<Detector> => ({ kind: 'timer', timer: name });
const started = (): Step<Detector> =>
  detector.start({ self: one, incarnation: incarnation(1), members: [one, two, three] }, at(0));
type TimedInputs = readonly (readonly [number, Input<Detector>])[];
/** Applies each input at its time in milliseconds. */
const applyInputs = (before: Step<Detector>, ...inputs: TimedInputs): Step<Detector> =>
  inputs.reduce((step, [ms, input]) => detector.step(step.state, input, at(ms)), before);
const runInputs = (...inputs: TimedInputs): Step<Detector> => applyInputs(started(), ...inputs);
/** Nodes two and three have sent a heartbeat every 250 ms for ten seconds, the last one at `now`. */
const now = 10_000;
const regular = runInputs(
  ...Array.from({ length: 41 }, (_, i) => [two, three].map((peer) => [250 * i, beat(peer)] as const)).flat(),
);
const eventsOf = ({ effects }: Step<Detector>) => effects.flatMap((e) => (e.kind === 'emit' ? [e.event] : []));
const timerDelayOf = ({ effects }: Step<Detector>, name: Detector['timer']): Duration | undefined =>
  effects.flatMap((e) => (e.kind === 'set-timer' && e.timer === name ? [e.after] : []))[0];

describe('a failure detector', () => {
  it('sends every peer a heartbeat each interval, with its leader and term', () => {
    const term = { number: 3, node: two, incarnation: incarnation(7) };
    const step = runInputs([10, { kind: 'leader', leader: two, term }], [250, timer('heartbeat.beat')]);
    const message = { kind: 'heartbeat.beat', incarnation: 1, leader: 2, term, sent: 250_000 };
    expect(step.effects.filter((e) => e.kind === 'send')).toEqual(
      [two, three].map((to) => ({ kind: 'send', to, message })),
    );
    expect(timerDelayOf(step, 'heartbeat.beat')).toBe(milliseconds(250));
  });

  it('sends no leader in its heartbeats after it is deposed', () => {
    const term = { number: 3, node: one, incarnation: incarnation(1) };
    const step = runInputs(
      [10, { kind: 'leader', leader: one, term }],
      [20, { kind: 'deposed' }],
      [250, timer('heartbeat.beat')],
    );
    expect(step.effects[0]).toMatchObject({ message: { leader: null, term } });
  });

  it('suspects a peer that misses three heartbeats in a row, half an interval after the third was due', () => {
    expect(detectorTimeout(detectorDefaults)).toBe(milliseconds(875));
    const early = applyInputs(regular, [now + 874, timer('heartbeat.check')]);
    expect(eventsOf(early)).toEqual([]);
    expect(timerDelayOf(early, 'heartbeat.check')).toBe(milliseconds(1));
    const due = applyInputs(regular, [now + 500, beat(three)], [now + 875, timer('heartbeat.check')]);
    expect(eventsOf(due)).toEqual([{ kind: 'heartbeat.suspected', peer: 2, silent: milliseconds(875), why: 'missed' }]);
    expect(peerRecordOf(due.state, two)?.suspected).toBe(true);
    expect(timerDelayOf(due, 'heartbeat.check')).toBe(milliseconds(500));
  });

  it('trusts a peer at the first heartbeat of each incarnation, and again after a suspicion', () => {
    expect(eventsOf(runInputs([10, beat(two)]))).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 1 }]);
    expect(eventsOf(runInputs([10, beat(two)], [260, beat(two)]))).toEqual([]);
    expect(eventsOf(runInputs([10, beat(two)], [20, beat(two, incarnation(2))]))).toEqual([
      { kind: 'heartbeat.trusted', peer: 2, start: 2 },
    ]);
    const suspected = applyInputs(regular, [now + 875, timer('heartbeat.check')]);
    expect(eventsOf(applyInputs(suspected, [now + 950, beat(two)]))).toEqual([
      { kind: 'heartbeat.trusted', peer: 2, start: 1 },
    ]);
  });

  it('monitors a new leader that it had suspected, because the leader may crash before its first heartbeat', () => {
    const term = { number: 3, node: two, incarnation: incarnation(7) };
    const announced = applyInputs(
      regular,
      [now + 875, timer('heartbeat.check')],
      [now + 900, { kind: 'leader', leader: two, term }],
    );
    expect(eventsOf(announced)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 7 }]);
    const within = timerDelayOf(announced, 'heartbeat.check') ?? Number.NaN;
    expect(eventsOf(applyInputs(announced, [now + 900 + within / 1_000, timer('heartbeat.check')]))).toMatchObject([
      { peer: 2, silent: within },
    ]);
  });

  it('treats a leader announcement as a heartbeat', () => {
    const term = { number: 3, node: two, incarnation: incarnation(1) };
    const announced = applyInputs(
      regular,
      [now + 800, { kind: 'leader', leader: two, term }],
      [now + 875, timer('heartbeat.check')],
    );
    expect(eventsOf(announced)).toMatchObject([{ peer: 3 }]);
  });

  it('monitors its leader even if a later incarnation of that node was claimed before', () => {
    const term = { number: 3, node: two, incarnation: incarnation(7) };
    const followed = runInputs(
      [10, beat(two, incarnation(9))],
      [4_000, timer('heartbeat.check')],
      [4_100, timer('heartbeat.check')],
      [4_200, { kind: 'leader', leader: two, term }],
    );
    expect(eventsOf(followed)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 7 }]);
    const silent = applyInputs(
      followed,
      [4_300, beat(two, incarnation(7))],
      [9_000, timer('heartbeat.check')],
      [9_100, timer('heartbeat.check')],
    );
    expect(peerRecordOf(silent.state, two)?.suspected).toBe(true);
  });

  it('takes the incarnation from the heartbeat of a peer, even if an announcement named a later one', () => {
    const term = { number: 3, node: two, incarnation: incarnation(9) };
    const suspected = applyInputs(regular, [now + 875, timer('heartbeat.check')]);
    const announced = applyInputs(suspected, [now + 900, { kind: 'leader', leader: two, term }]);
    expect(eventsOf(announced)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 9 }]);
    const afterHeartbeat = applyInputs(announced, [now + 950, beat(two)]);
    expect(eventsOf(afterHeartbeat)).toEqual([{ kind: 'heartbeat.trusted', peer: 2, start: 1 }]);
    expect(
      eventsOf(applyInputs(afterHeartbeat, [now + 960, beat(two, incarnation(9))], [now + 970, beat(two)])),
    ).toEqual([]);
  });

  it('ignores a late heartbeat of an earlier incarnation', () => {
    const step = runInputs([10, beat(two, incarnation(2))], [20, beat(two, incarnation(1))]);
    expect(eventsOf(step)).toEqual([]);
    expect(peerRecordOf(step.state, two)?.incarnation).toBe(2);
  });

  it('suspects a peer once when its connection closes', () => {
    const hint: Input<Detector> = { kind: 'unreachable', peer: two };
    expect(eventsOf(runInputs([10, beat(two)], [30, hint]))).toEqual([
      { kind: 'heartbeat.suspected', peer: 2, silent: milliseconds(20), why: 'unreachable' },
    ]);
    expect(eventsOf(runInputs([10, beat(two)], [30, hint], [31, hint]))).toEqual([]);
  });

  it('extends the timeout after a false suspicion, and restores it after enough punctual heartbeats', () => {
    const falselySuspected = applyInputs(regular, [now + 875, timer('heartbeat.check')], [now + 5_000, beat(two)]);
    const allowed = (timerDelayOf(falselySuspected, 'heartbeat.check') ?? Number.NaN) / 1_000;
    expect(allowed).toBeGreaterThan(1_000);
    expect(allowed).toBeLessThan(1_500);
    const punctual = applyInputs(
      falselySuspected,
      ...Array.from({ length: 80 }, (_, i) => [now + 5_250 + 250 * i, beat(two)] as const),
    );
    expect(eventsOf(applyInputs(punctual, [now + 25_000 + 875, timer('heartbeat.check')]))).toMatchObject([
      { peer: 2, silent: milliseconds(875) },
    ]);
  });

  it('extends the timeout of a peer that is repeatedly late', () => {
    const late = applyInputs(
      regular,
      ...Array.from({ length: 10 }, (_, i) => [now + 800 * (i + 1), beat(two)] as const),
    );
    expect(eventsOf(applyInputs(late, [now + 8_000 + 1_500, timer('heartbeat.check')]))).toEqual([]);
  });

  it('never waits for more than twelve heartbeats', () => {
    const rare = runInputs(
      ...Array.from({ length: 10 }, (_, i) => [two, three].map((peer) => [3_000 * i, beat(peer)] as const)).flat(),
    );
    expect(eventsOf(applyInputs(rare, [29_999, timer('heartbeat.check')]))).toEqual([]);
    expect(eventsOf(applyInputs(rare, [30_000, timer('heartbeat.check')]))).toMatchObject([{ peer: 2 }, { peer: 3 }]);
  });

  it('gives a peer twelve intervals to start, counted again whenever another peer starts', () => {
    expect(timerDelayOf(started(), 'heartbeat.check')).toBe(milliseconds(3_000));
    const joined = runInputs(
      [2_000, beat(two)],
      ...Array.from({ length: 10 }, (_, i) => [2_250 + 250 * i, beat(two)] as const),
    );
    expect(eventsOf(applyInputs(joined, [4_999, timer('heartbeat.check')]))).toEqual([]);
    expect(eventsOf(applyInputs(joined, [5_000, timer('heartbeat.check')]))).toMatchObject([
      { peer: 3, silent: milliseconds(3_000) },
    ]);
  });

  it('suspects no peer in a late check before it has handled the waiting messages', () => {
    const late = applyInputs(regular, [now + 896, timer('heartbeat.check')]);
    expect(eventsOf(late)).toEqual([]);
    expect(timerDelayOf(late, 'heartbeat.check')).toBe(milliseconds(10));
    expect(eventsOf(applyInputs(late, [now + 897, beat(two)], [now + 906, timer('heartbeat.check')]))).toMatchObject([
      { peer: 3 },
    ]);
  });
});

describe('a node that stalled', () => {
  it('detects the stall from the interval between its own heartbeats', () => {
    const { state } = runInputs([250, timer('heartbeat.beat')]);
    expect(detectStall(detectorDefaults, state, at(250 + 875))).toBeUndefined();
    expect(detectStall(detectorDefaults, state, at(250 + 876))).toBe(milliseconds(876));
  });

  it('suspects no peer for the stall, and handles waiting messages before it sends its next heartbeat', () => {
    const stalled = applyInputs(regular, [now + 9_000, { kind: 'stalled', gap: milliseconds(9_000) }]);
    expect(eventsOf(stalled)).toEqual([{ kind: 'heartbeat.stalled', gap: milliseconds(9_000) }]);
    expect(timerDelayOf(stalled, 'heartbeat.beat')).toBe(milliseconds(20));
    expect(detectStall(detectorDefaults, stalled.state, at(now + 9_100))).toBeUndefined();
    expect(eventsOf(applyInputs(stalled, [now + 9_874, timer('heartbeat.check')]))).toEqual([]);
    expect(eventsOf(applyInputs(stalled, [now + 9_875, timer('heartbeat.check')]))).toHaveLength(2);
  });
});
