/** Descriptor of Berkeley's algorithm: its source, assumptions and message cost. */
import { type ClockDescriptor, remoteReadingAssumptions } from '../descriptor.ts';

export const berkeley = {
  name: 'berkeley',
  title: 'Berkeley',
  source: 'R. Gusella and S. Zatti 1989, IEEE TSE 15(7):847-853',
  purposes: { 'berkeley.poll': 'request', 'berkeley.report': 'reply', 'berkeley.adjust': 'announcement' },
  timers: ['berkeley.round', 'berkeley.probe', 'berkeley.gather', 'berkeley.silence'],
  commands: ['berkeley.poll', 'berkeley.adjust'],
  safety: remoteReadingAssumptions,
  liveness: ['no-loss', 'bounded-delay', 'no-crash', 'guarded-average'],
  /** A poll and a report for each probe, plus one adjustment for each peer. */
  cost: (others, probes) => 2 * others * probes + others,
} as const satisfies ClockDescriptor;
