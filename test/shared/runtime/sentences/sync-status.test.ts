/** A clock that is tens of milliseconds off is never shown as in sync. */

import { expect, it } from 'vitest';
import { shownStatusOf } from '../../../../shared/runtime/sentences/sync-status.ts';
import { realLimits } from '../../../helpers/unit/clock-limits.ts';

const node = (
  name: string,
  trueOffsetFromLeaderUs: number,
  offsetFromLeaderUs = trueOffsetFromLeaderUs,
  slewing = false,
) => ({
  name,
  role: 'member',
  leader: 'master',
  clock: { status: 'synchronized', offsetFromLeaderUs, trueOffsetFromLeaderUs, slewing },
});

it('is catching up if the node knows that it is far off, and not in sync until then', () => {
  const followers = [node('kmc', 10_000), node('kmc', -30_000), node('kmc', 30_000, 0)];
  expect(followers.map((follower) => shownStatusOf(follower, undefined))).toEqual([
    'synchronized',
    'catching-up',
    'unknown',
  ]);
});

it.each([
  ['berkeley', [40_000, 40_000, 40_000, 0], true, 'catching-up'],
  ['berkeley', [-40_000, -40_000, -40_000, -40_000], false, 'unknown'],
  ['berkeley', [40_000, 40_000, -40_000, -40_000], true, 'synchronized'],
  ['cristian', [40_000, 40_000, 40_000, 40_000], false, 'synchronized'],
])('under %s, a leader whose members have the offsets %j (slewing: %s) is %s', (clock, offsetsUs, slewing, status) => {
  const leader = node('master', 0, 0, slewing);
  const nodes = [leader, ...offsetsUs.map((us, i) => node(`n${i}`, us))];
  expect(shownStatusOf(leader, { nodes, setup: { clock }, clockLimits: realLimits })).toBe(status);
});
