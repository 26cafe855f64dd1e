import { expect, it } from 'vitest';
import { describeRule, setCatalogue } from '../../../../shared/monitor/sentences/algorithms.ts';
import { catalogue } from '../../../../shared/runtime/node/catalogue.ts';

it("shows an algorithm's title and rule", () => {
  setCatalogue(catalogue);
  expect(describeRule('central')).toMatch(/^Central lock: a node sends REQUEST to the coordinator/);
});
