/** Descriptor of Cristian's algorithm: its publication, assumptions and message cost. */
import { type ClockDescriptor, remoteReadingAssumptions } from '../descriptor.ts';

export const cristian = {
  name: 'cristian',
  title: 'Cristian',
  rule: 'each node asks the leader for the time, and adds half the round trip.',
  source: 'F. Cristian 1989, Distributed Computing 3(3):146-158',
  purposes: { 'cristian.request': 'request', 'cristian.reply': 'reply' },
  timers: ['cristian.reading', 'cristian.attempt', 'cristian.silence'],
  commands: ['cristian.reply'],
  safety: remoteReadingAssumptions,
  liveness: ['no-loss', 'bounded-delay', 'no-crash'],
  /** A request and a reply for each sample. */
  cost: (others, probes) => 2 * others * probes,
} as const satisfies ClockDescriptor;
