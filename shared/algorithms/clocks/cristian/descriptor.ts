/** Descriptor of Cristian's algorithm: its publication, assumptions, waits and message cost. */

import { longest, microseconds, shortest } from '../../../core/time.ts';
import { type ClockDescriptor, remoteReadingAssumptions } from '../descriptor.ts';
import type { Config } from './types.ts';

export const cristian = {
  name: 'cristian',
  title: 'Cristian',
  rule: 'each node asks the leader for the time and adds half the round trip.',
  source: ['Cristian 1989', 'Distributed Computing 3(3):146-158'],
  purposes: { 'cristian.request': 'request', 'cristian.reply': 'reply' },
  timers: ['cristian.reading', 'cristian.attempt', 'cristian.silence'],
  commands: ['cristian.reply'],
  safety: remoteReadingAssumptions,
  liveness: ['no-loss', 'bounded-delay', 'no-crash'],
  waits: ({ settle, period, attempts, answerWithin, acceptWithin }) => ({
    settle,
    period: longest(period, microseconds(attempts * answerWithin)),
    roundTrip: shortest(answerWithin, acceptWithin, period),
  }),
  /** A request and a reply for each sample. */
  cost: (others, probes) => 2 * others * probes,
} as const satisfies ClockDescriptor<Config>;
