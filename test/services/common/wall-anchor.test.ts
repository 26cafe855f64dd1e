import { expect, it, onTestFinished, vi } from 'vitest';
import { WallAnchor } from '../../../services/common/wall-anchor.ts';

it('records by how much the wall clock has jumped', async () => {
  const wall = new WallAnchor();
  const before = wall.now();
  const { now } = Date;
  const asleep = vi.spyOn(Date, 'now').mockImplementation(() => now() + 60_000);
  onTestFinished(() => asleep.mockRestore());
  await expect.poll(() => Math.round((wall.now() - before) / 1e6), { interval: 1 }).toBe(60);
  expect(wall.jumps.map(({ byUs }) => Math.round(byUs / 1e6))).toEqual([60]);
});
