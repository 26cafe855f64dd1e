/** Berkeley's algorithm: whose it is, what it rests on, and what it costs. */
import { type About, remoteReading } from '../descriptor.ts';

export const berkeley = {
  name: 'berkeley',
  title: 'Berkeley',
  source: 'R. Gusella and S. Zatti 1989, IEEE TSE 15(7):847-853',
  purposes: { 'berkeley.poll': 'request', 'berkeley.report': 'reply', 'berkeley.adjust': 'announcement' },
  timers: ['berkeley.round', 'berkeley.probe', 'berkeley.gather', 'berkeley.silence'],
  commands: ['berkeley.poll', 'berkeley.adjust'],
  safety: remoteReading,
  liveness: ['no-loss', 'bounded-delay', 'no-crash', 'guarded-average'],
  /** Polls and reports, and one adjustment each. */
  cost: (others, probes) => 2 * others * probes + others,
} as const satisfies About;
