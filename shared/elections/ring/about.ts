/** The ring election with a list: whose it is, what it rests on, and what it costs. */
import type { Duration } from '../../time.ts';
import { exactly } from '../cost.ts';
import { type About, synchronous } from '../descriptor.ts';
import { onRing } from '../on-ring.ts';
import { planted } from '../options.ts';
import { classic } from '../variant.ts';
import { ring as paper } from './ring.ts';

export const ring = {
  name: 'ring',
  title: 'Ring',
  source: "G. Le Lann 1977, IFIP Congress, pages 155-160, in Tanenbaum's form",
  purposes: { 'ring.election': 'request', 'ring.coordinator': 'announcement' },
  timers: ['ring.lap'],
  forwards: true,
  safety: synchronous,
  liveness: synchronous,
  /** Once round for the list and once for the outcome, for each initiator, and past each crashed process on each lap. */
  cost({ down, suspected = [] }, { alive, initiators }) {
    const delivered = alive.length === 1 ? 0 : alive.length * initiators;
    const attempted = { least: delivered + (down.length - suspected.length) * initiators, most: delivered + down.length * initiators };
    const lap = { attempted, delivered: exactly(delivered) };
    return { 'ring.election': lap, 'ring.coordinator': lap };
  },
  worst: { calls: 'all', form: '2n²' },
  timeOuts: [
    {
      says: 'a lap is waited for longer than each message of it may take',
      of: ({ answerWithin }, members) => answerWithin * members,
      longerThan: (delay, _options, members) => delay * members,
    },
  ],
  laps: 2,
  variant: (options) =>
    classic(
      onRing(
        options.ring,
        planted(
          options,
          paper((members) => (options.answerWithin * members) as Duration),
        ),
      ),
    ),
} as const satisfies About;
