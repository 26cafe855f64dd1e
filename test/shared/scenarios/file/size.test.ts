/** The estimate of a run's size must stay low, so that a run within the limits is never rejected. */
import { expect, it } from 'vitest';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { estimateRunSize } from '../../../../shared/scenarios/file/size.ts';

const sizeWith = (settle: string) =>
  estimateRunSize(readScenario({ lockstep: 2, name: 'x', tuning: { berkeley: { settle } } }).scenario);

it('counts no rounds before the start if the wait for the first round is negative', () => {
  expect(sizeWith('-1000h')).toEqual(sizeWith('0s'));
});
