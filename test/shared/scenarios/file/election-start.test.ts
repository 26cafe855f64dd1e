import { expect, it } from 'vitest';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';

it.each([
  ['auto', 'auto'],
  ['Manual', 'manual'],
  ['by-itself', 'auto'],
  ['WHEN_TOLD', 'manual'],
])('reads the election start %s of a scenario file as %s', (stored, begins) => {
  expect(readScenario({ lockstep: 1, name: 'a', election: { begins: stored } })).toMatchObject({
    scenario: { election: { begins } },
  });
});
