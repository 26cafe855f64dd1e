import { describe, expect, it } from 'vitest';
import { niceStep } from '../../../shared/diagrams/scale.ts';

describe('the scale of an axis', () => {
  it.each([
    [0.9, 1],
    [1, 1],
    [3, 5],
    [7, 10],
    [250, 500],
  ])('rounds a step of %d up to %d', (least, step) => expect(niceStep(least)).toBeCloseTo(step));
});
