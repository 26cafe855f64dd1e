import { describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '../../../../shared/core/protocol.ts';
import { stream } from '../../../../shared/core/random.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { applyLinkRules, type LinkRule } from '../../../../shared/runtime/faults/link-rules.ts';
import { rulesOfFault } from '../../../../shared/runtime/faults/types.ts';

const one = nodeId(1);
const two = nodeId(2);
const three = nodeId(3);
const four = nodeId(4);
const packet = (from = one, to = two) => ({ from, to, kind: 'berkeley.poll' });
const outcomeOf = (rules: readonly LinkRule[], p = packet(), draw = 0.5) => applyLinkRules(rules, p, () => draw);
const slow: LinkRule = { does: 'delay', delay: constantDelay(milliseconds(10)) };

describe('a message', () => {
  it('is delivered at once if no rule applies', () => expect(outcomeOf([])).toEqual({ kind: 'deliver', after: [0] }));

  it('is delivered once after a delay', () => expect(outcomeOf([slow])).toEqual({ kind: 'deliver', after: [10_000] }));

  it('is dropped on a cut link, with the reason', () =>
    expect(outcomeOf([{ does: 'cut' }, slow])).toEqual({ kind: 'drop', why: 'cut' }));

  it('is lost if the random number is below the probability, and otherwise goes to the next rule', () => {
    const lossy: LinkRule = { does: 'lose', probability: 0.2 };
    expect(outcomeOf([lossy, slow], packet(), 0.19)).toEqual({ kind: 'drop', why: 'lost' });
    expect(outcomeOf([lossy, slow], packet(), 0.2)).toEqual({ kind: 'deliver', after: [10_000] });
    expect(outcomeOf([{ does: 'lose', probability: 1 }], packet(), 0.999999)).toEqual({ kind: 'drop', why: 'lost' });
    expect(outcomeOf([{ does: 'lose', probability: 0 }, slow], packet(), 0)).toEqual({
      kind: 'deliver',
      after: [10_000],
    });
  });

  it('is handled by the first rule that matches its sender and its receiver', () => {
    const rules: readonly LinkRule[] = [{ does: 'cut', from: [one], to: [two] }, slow];
    expect(outcomeOf(rules, packet(one, two)).kind).toBe('drop');
    expect(outcomeOf(rules, packet(two, one)).kind).toBe('deliver');
    expect(outcomeOf(rules, packet(one, three)).kind).toBe('deliver');
    expect(outcomeOf([{ does: 'cut', to: [] }], packet()).kind).toBe('deliver');
  });

  it('gets its own random delay', () => {
    const random = stream(1, 'link');
    const rules: readonly LinkRule[] = [{ does: 'delay', delay: uniformDelay(milliseconds(5), milliseconds(25)) }];
    const delays = new Set(Array.from({ length: 100 }, () => JSON.stringify(applyLinkRules(rules, packet(), random))));
    expect(delays.size).toBeGreaterThan(95);
  });

  it('is lost at the configured rate', () => {
    const random = stream(1, 'loss');
    const lost = Array.from({ length: 20_000 }, () =>
      applyLinkRules([{ does: 'lose', probability: 0.2 }], packet(), random),
    ).filter((f) => f.kind === 'drop');
    expect(Math.abs(lost.length / 20_000 - 0.2)).toBeLessThan(0.015);
  });
});

describe('a partition', () => {
  const rules = rulesOfFault({ verb: 'partition', sides: [[one, two], [three], [four]] });
  const passes = (from: NodeId, to: NodeId) => outcomeOf(rules, packet(from, to)).kind === 'deliver';

  it('cuts every pair of sides, in both directions', () => {
    expect([passes(one, three), passes(three, one), passes(three, four)]).toEqual([false, false, false]);
  });

  it('does not affect links within a side, or nodes that it does not name', () => {
    expect([passes(one, two), passes(two, one), passes(one, nodeId(9)), passes(nodeId(9), three)]).toEqual([
      true,
      true,
      true,
      true,
    ]);
  });
});
