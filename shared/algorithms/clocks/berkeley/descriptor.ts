/** Descriptor of Berkeley's algorithm: its publication, assumptions, waits and message cost. */

import { longest, shortest } from '../../../core/time.ts';
import { type ClockDescriptor, remoteReadingAssumptions } from '../descriptor.ts';
import type { Config } from './types.ts';

export const berkeley = {
  name: 'berkeley',
  title: 'Berkeley',
  rule: 'the leader moves all clocks to the members’ mean or median.',
  source: ['Gusella and Zatti 1989', 'IEEE TSE 15(7):847-853'],
  purposes: { 'berkeley.poll': 'request', 'berkeley.report': 'reply', 'berkeley.adjust': 'announcement' },
  timers: ['berkeley.round', 'berkeley.probe', 'berkeley.gather', 'berkeley.silence'],
  commands: ['berkeley.poll', 'berkeley.adjust'],
  safety: remoteReadingAssumptions,
  liveness: ['no-loss', 'bounded-delay', 'no-crash', 'guarded-average'],
  waits: ({ settle, period, gather }) => ({
    settle,
    period: longest(period, gather),
    roundTrip: shortest(gather, period),
  }),
  /** Each probe (one measurement of a peer's clock) takes a poll and a report. Each peer also gets one adjustment. */
  cost: (others, probes) => 2 * others * probes + others,
} as const satisfies ClockDescriptor<Config>;
