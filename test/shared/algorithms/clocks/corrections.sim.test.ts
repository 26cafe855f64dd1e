/** Limits on clock corrections, and the broken assumptions that explain a wrong error bound. */

import { describe, expect, it } from 'vitest';
import type { ClockFault } from '../../../../shared/algorithms/clocks/oscillator.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { defaultPolicy } from '../../../../shared/core/correction-policy.ts';
import { type NodeId, nodeId, type Protocol } from '../../../../shared/core/protocol.ts';
import { type Duration, milliseconds, ppm, seconds } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import type { Node } from '../../../../shared/runtime/node/node.ts';
import { ClockCluster, type Setup } from '../../../helpers/sim/clock-cluster.ts';

/** Slews at twice the speed of time, to finish sooner. */
const slewsTooFast = (protocol: Protocol<Node>): Protocol<Node> => ({
  ...protocol,
  step(state, input, now) {
    const step = protocol.step(state, input, now);
    const tooFast = { how: 'slew', rate: ppm(2_000_000) } as const;
    return {
      ...step,
      effects: step.effects.map((e) =>
        e.kind === 'adjust-clock' ? { ...e, adjustment: { ...tooFast, by: e.adjustment.by } } : e,
      ),
    };
  },
});

const ms = (...offsets: readonly number[]) =>
  offsets.map((offset) => ({ offset: milliseconds(offset), drift: ppm(offset / 10) }));

describe('with one outlier', () => {
  const offsets = [3, -4, 60_000];
  /**
   * How far the coordinator was moved beyond the range of the correct clocks. An adjustment should lie within that
   * range.
   */
  function beyondCorrect(average: 'mean' | 'gamma' | 'median' | 'trimmed'): Duration {
    const cluster = new ClockCluster({ rule: 'berkeley', members: ms(0, 0, 0, 0), berkeley: { average } }).run(
      seconds(3),
    );
    for (const [i, by] of offsets.entries())
      cluster.sim.process(nodeId(i + 1)).applyClockFault({ fault: 'step', by: milliseconds(by) });
    cluster.run(seconds(2));
    const { by } = cluster.events('berkeley.adjusted', cluster.leader).at(-1) ?? { by: 0 };
    const misread = Math.max(...cluster.events('berkeley.sampled').map((e) => e.error));
    return Math.max(0, Math.abs(by) - 4_000 - misread) as Duration;
  }

  it('the plain mean moves the group beyond its correct clocks', () =>
    expect(beyondCorrect('mean')).toBeGreaterThan(14e6));
  it.each(['gamma', 'median', 'trimmed'] as const)('the %s average does not', (rule) =>
    expect(beyondCorrect(rule)).toBe(0),
  );
});

describe('a slew faster than time itself', () => {
  const setup: Setup = {
    rule: 'cristian',
    members: ms(900, 0),
    cristian: { policy: { ...defaultPolicy, stepAbove: seconds(5) } },
  };

  it('is limited by the clock that applies it', () => {
    const cluster = new ClockCluster({ ...setup, mutate: slewsTooFast }).run(seconds(12));
    const rates = cluster.events('clock.line', nodeId(1)).map((e) => e.ratePpm - e.driftPpm);
    expect(Math.min(...rates)).toBeCloseTo(-100_009, -2);
    expect(cluster.verdictOn('clock.monotonic')).toBe('holds');
  });

  it.each<[string, (segment: SegmentEvent) => SegmentEvent]>([
    ['a rate at which it runs backwards', (segment) => ({ ...segment, ratePpm: ppm(-2_000_000) })],
    [
      'an error that falls from one segment to the next',
      (segment) => ({ ...segment, errorUs: (segment.errorUs - segment.seq) as Duration }),
    ],
  ])('is reported as a bug if a clock applies it: %s', (_, corrupt) => {
    const report = (event: HistoryEvent): HistoryEvent =>
      event.kind === 'clock.line' && event.slewing ? corrupt(event) : event;
    expect(new ClockCluster({ ...setup, report }).run(seconds(12)).verdictOn('clock.monotonic')).toBe('bug');
    expect(new ClockCluster(setup).run(seconds(12)).failed()).toEqual([]);
  });
});

type SegmentEvent = Extract<HistoryEvent, { kind: 'clock.line' }>;

describe('a broken assumption', () => {
  const expectViolation = (of: NodeId, fault: ClockFault): void => {
    const cluster = new ClockCluster({ rule: 'cristian', members: ms(60, 0), cristian: { period: seconds(5) } }).run(
      seconds(7),
    );
    cluster.sim.process(of).applyClockFault(fault);
    cluster.run(seconds(4));
    expect(cluster.verdictOn('clock.bound')).toBe('expected-violation');
    expect(cluster.verdicts().filter(isFailure)).toEqual([]);
  };

  it('gives an expected violation, not a bug: a raw clock that jumps ahead', () => {
    expectViolation(nodeId(1), { fault: 'step', by: seconds(1) });
    expectViolation(nodeId(2), { fault: 'step', by: seconds(1) });
  });
  it('gives an expected violation, not a bug: a raw clock that jumps back', () => {
    expectViolation(nodeId(1), { fault: 'step', by: seconds(-1) });
  });
  it('gives an expected violation, not a bug: a raw clock that drifts beyond rho, or is frozen', () => {
    expectViolation(nodeId(1), { fault: 'drift', rate: ppm(50_000) });
    expectViolation(nodeId(1), { fault: 'freeze' });
  });
});
