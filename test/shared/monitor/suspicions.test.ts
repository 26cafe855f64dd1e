/** A suspicion is classified by the signs of life around its instant. All instants are in milliseconds. */
import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../shared/core/protocol.ts';
import { Suspicions } from '../../../shared/monitor/suspicions.ts';

const MASTER = nodeId(5);
const ms = 1_000;

/** Records a sign of life every 100 ms from `from` to `to`. */
function recordUptime(suspicions: Suspicions, from: number, to: number): void {
  for (let at = from; at <= to; at += 100) suspicions.recordSignOfLife(MASTER, at * ms);
}

const classify = (suspicions: Suspicions) => {
  suspicions.classifyDue(60_000 * ms);
  return { detectionMs: suspicions.takeDetectionTimes().map((us) => us / ms), falseCount: suspicions.falseCount };
};

describe('a suspicion', () => {
  it('of a killed node is correct, and only the first one counts', () => {
    const suspicions = new Suspicions();
    recordUptime(suspicions, 0, 5_000);
    for (const at of [5_900, 5_950, 6_100]) suspicions.recordSuspicion(MASTER, at * ms);
    expect(classify(suspicions)).toEqual({ detectionMs: [900], falseCount: 0 });
  });

  it('of a paused node is correct, even if the node resumes before the classification', () => {
    const suspicions = new Suspicions();
    recordUptime(suspicions, 0, 5_000);
    suspicions.recordSuspicion(MASTER, 5_900 * ms);
    recordUptime(suspicions, 6_200, 9_000);
    expect(classify(suspicions)).toEqual({ detectionMs: [900], falseCount: 0 });
  });

  it('of a node that was killed and restarted at once is correct', () => {
    const suspicions = new Suspicions();
    recordUptime(suspicions, 0, 5_000);
    suspicions.recordSuspicion(MASTER, 5_200 * ms);
    suspicions.recordRestart(MASTER, 5_300 * ms);
    recordUptime(suspicions, 5_400, 9_000);
    expect(classify(suspicions)).toEqual({ detectionMs: [200], falseCount: 0 });
  });

  it('of a running node is false, however late its signs of life arrive', () => {
    const suspicions = new Suspicions();
    recordUptime(suspicions, 0, 5_000);
    suspicions.recordSuspicion(MASTER, 5_050 * ms);
    suspicions.classifyDue(5_100 * ms);
    expect(suspicions.falseCount).toBe(0);
    recordUptime(suspicions, 5_100, 6_100);
    expect(classify(suspicions)).toEqual({ detectionMs: [], falseCount: 1 });
  });

  it('of a node that never started is neither correct nor false', () => {
    const suspicions = new Suspicions();
    suspicions.recordSuspicion(MASTER, 900 * ms);
    suspicions.recordSignOfLife(MASTER, 2_000 * ms);
    expect(classify(suspicions)).toEqual({ detectionMs: [], falseCount: 0 });
  });

  it('is correct again each time the node stops', () => {
    const suspicions = new Suspicions();
    for (const from of [0, 10_000, 20_000]) {
      recordUptime(suspicions, from, from + 5_000);
      suspicions.recordSuspicion(MASTER, (from + 5_875) * ms);
    }
    expect(classify(suspicions)).toEqual({ detectionMs: [875, 875, 875], falseCount: 0 });
    expect(suspicions.takeDetectionTimes()).toEqual([]);
  });
});
