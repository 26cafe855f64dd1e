/**
 * Descriptor of Marzullo's algorithm: its publication, assumptions, waits and message cost. It queries several servers with
 * Cristian's messages.
 */

import { shortest } from '../../../core/time.ts';
import { cristian } from '../cristian/descriptor.ts';
import { type ClockDescriptor, remoteReadingAssumptions } from '../descriptor.ts';
import type { Config } from './types.ts';

export const marzullo = {
  name: 'marzullo',
  title: 'Marzullo',
  rule: 'each node takes the time on which most of its servers agree.',
  source: ['Marzullo 1984', 'thesis, Stanford University'],
  purposes: cristian.purposes,
  timers: ['marzullo.survey', 'marzullo.gather', 'marzullo.silence'],
  commands: cristian.commands,
  safety: remoteReadingAssumptions,
  liveness: ['no-loss', 'bounded-delay'],
  waits: ({ settle, period, gather }) => ({ settle, period, roundTrip: shortest(gather, period) }),
  cost: (others) => 2 * others,
} as const satisfies ClockDescriptor<Config>;
