import { expect, it } from 'vitest';
import { explainErrorAndBound } from '../../../../../services/web/analysis/error-and-bound.ts';
import { nodeView } from '../frames.ts';

const clock = { errorUs: 43_000, boundUs: 7_000, offsetUs: 0, trueOffsetUs: -1_000 };

it('gives the error of the leader’s clock as the reason for an error above the bound', () =>
  expect(explainErrorAndBound(nodeView('kmc', clock))).toMatch(/^The bound holds: .* error of \+42\.00\sms\.$/));

it('gives the unfinished correction as the reason if the node knows that it is far from the leader', () => {
  const slewing = { errorUs: 285_000, boundUs: 7_000, offsetUs: -284_000, trueOffsetUs: -285_000 };
  expect(explainErrorAndBound(nodeView('kmc', slewing))).toContain('is still correcting it');
});

it('explains nothing if the error is within the bound, the bound is broken, or there is none', () => {
  for (const change of [{ errorUs: -7_000 }, { trueOffsetUs: -7_001 }, { boundUs: null }])
    expect(explainErrorAndBound(nodeView('kmc', { ...clock, ...change }))).toBeUndefined();
  expect(explainErrorAndBound(nodeView('kmc', clock, { up: false }))).toBeUndefined();
});
