import { describe, expect, it } from 'vitest';
import { convergenceOf } from '../../../../../services/web/data/analysis/spread.ts';
import { nodeView } from '../../../../helpers/unit/frames.ts';

const members = (...bounds: (number | null)[]) => bounds.map((boundUs, i) => nodeView(`n${i}`, { boundUs }));

describe('the spread', () => {
  it('is calm up to the sum of the two largest bounds', () => {
    expect(convergenceOf({ nodes: members(900, 0, 700), spreadUs: 1_600 })).toBe('calm');
    expect(convergenceOf({ nodes: members(900, 0, 700), spreadUs: 1_601 })).toBe('converging');
  });

  it('is not calm while a member has no error bound', () =>
    expect(convergenceOf({ nodes: members(900, null), spreadUs: 1 })).toBe('converging'));

  it('is not calm while a member knows that it is far off, however wide its bound is', () => {
    const nodes = [...members(0), nodeView('kmc', { boundUs: 100_000, offsetUs: 40_000 })];
    expect(convergenceOf({ nodes, spreadUs: 40_000 })).toBe('converging');
  });

  it('ignores devices and nodes that are down', () => {
    const nodes = [
      ...members(900, 0),
      nodeView('mobile', { boundUs: null }, { role: 'device' }),
      nodeView('gone', { boundUs: null }, { up: false }),
    ];
    expect(convergenceOf({ nodes, spreadUs: 800 })).toBe('calm');
  });

  it('is unknown if it has no value', () =>
    expect(convergenceOf({ nodes: members(900), spreadUs: null })).toBe('unknown'));
});
