import type { Duration } from '../../../core/time.ts';
import { forwardedCount } from '../cost.ts';
import { type ElectionDescriptor, synchronousModel } from '../descriptor.ts';
import { announcementOf, ringElection, timeoutOfHighest } from '../on-ring.ts';
import { lapTimeOf } from '../options.ts';
import { hirschbergSinclair as createAlgorithm, type HirschbergSinclair } from './hirschberg-sinclair.ts';

export const hirschbergSinclair = {
  name: 'hirschberg-sinclair',
  title: 'Hirschberg and Sinclair',
  rule: 'a node sends PROBE both ways, twice as far each time. Only the highest node’s PROBE goes all the way round.',
  source: ['Hirschberg and Sinclair 1980', 'CACM 23(11):627-628'],
  purposes: {
    'hirschberg-sinclair.probe': 'request',
    'hirschberg-sinclair.reply': 'reply',
    'hirschberg-sinclair.elected': 'announcement',
  },
  timers: ['hirschberg-sinclair.lap'],
  joinKind: 'hirschberg-sinclair.probe',
  safety: synchronousModel,
  liveness: synchronousModel,
  /**
   * Upper bounds for probes and replies, from the paper's O(n log n) analysis. A probe that is discarded early costs
   * less.
   */
  cost(_conditions, { alive }) {
    const n = alive.length;
    const maxPerKind = n === 1 ? 0 : 4 * n * (1 + (32 - Math.clz32(n - 1)));
    const limited = {
      attempted: { least: 0, most: Number.POSITIVE_INFINITY },
      delivered: { least: 0, most: maxPerKind },
    };
    return {
      'hirschberg-sinclair.probe': limited,
      'hirschberg-sinclair.reply': limited,
      'hirschberg-sinclair.elected': forwardedCount(n === 1 ? 0 : n),
    };
  },
  worst: { calls: 'all', form: '8n(1 + ⌈log₂ n⌉) + n' },
  laps: 9,
  ...ringElection<HirschbergSinclair>({
    create: (options) =>
      createAlgorithm(
        (members) => (8 * lapTimeOf(options, members)) as Duration,
        // The replies to a probe still count after it was repeated, so this timeout need not allow for a busy machine.
        timeoutOfHighest({ ...options, answerWithin: options.hopWithin ?? options.answerWithin }),
      ),
    identify: (message) =>
      message.kind === 'hirschberg-sinclair.elected'
        ? announcementOf(message.term)
        : {
            origin: message.candidate,
            election: [message.incarnation, message.number],
            phase: message.phase,
            winner: undefined,
          },
    shorterWait: { timer: 'hirschberg-sinclair.lap', laps: 2 },
  }),
} as const satisfies ElectionDescriptor;
