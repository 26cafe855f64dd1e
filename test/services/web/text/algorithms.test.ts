import { expect, it } from 'vitest';
import { describeRule, setCatalogue } from '../../../../services/web/text/algorithms.ts';
import { catalogue } from '../../../../shared/runtime/node/catalogue.ts';

const released = 'a node sends REQUEST to the coordinator, enters on its GRANT, and sends RELEASE when it leaves.';

it("shows the descriptor's words, while the catalogue keeps the released ones", () => {
  setCatalogue(catalogue);
  expect(catalogue.central.rule).toBe(released);
  expect(describeRule('central')).toBe(
    'Central lock: a node sends REQUEST to the coordinator, waits for GRANT, and sends RELEASE when done.',
  );
});

it('shows the rule that a console of an earlier release sends', () => {
  setCatalogue({ central: { ...catalogue.central, idea: undefined } });
  expect(describeRule('central')).toBe(`Central lock: ${released}`);
});
