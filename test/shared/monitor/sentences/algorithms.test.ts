import { expect, it } from 'vitest';
import { describeRule } from '../../../../shared/monitor/sentences/algorithms.ts';

it("shows an algorithm's title and rule", () => {
  expect(describeRule('central')).toMatch(/^Central lock: a node sends REQUEST to the coordinator/);
});
