/** Tests the time axis of the space-time diagram. */
import { expect, it } from 'vitest';
import { axisTicksOf } from '../../../../../services/web/components/spacetime/axis.ts';

const hourUs = 3_600_000_000;

it('labels whole seconds with the time of day, and none before true time zero', () => {
  const marks = axisTicksOf({ fromUs: -3_000_000, usPerPx: 10_000, width: 600 }, 9 * hourUs, 60);
  expect(marks).toEqual([
    { x: 300, text: '10:00:00' },
    { x: 400, text: '10:00:01' },
    { x: 500, text: '10:00:02' },
  ]);
});
