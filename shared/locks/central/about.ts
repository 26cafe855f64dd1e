/** Descriptor of the central lock: source, assumptions and message cost. */
import { type About, calm, coordinated } from '../descriptor.ts';
import { afterGrace } from '../grace.ts';
import { ledBy } from '../led.ts';
import { asItIs } from '../options.ts';
import { central as algorithm } from './central.ts';

export const central = {
  name: 'central',
  title: 'Central lock',
  idea: 'a central coordinator grants one request at a time',
  source: 'M. van Steen and A. S. Tanenbaum, "Distributed Systems"',
  basis: 'coordinator',
  purposes: { 'central.request': 'request', 'central.grant': 'grant', 'central.release': 'release' },
  timers: ['central.open'],
  safety: ['no-long-pause', 'accurate-detector', 'one-coordinator', 'no-loss'],
  liveness: calm,
  cost: coordinated,
  lock: ({ grace, plant = asItIs }) =>
    ledBy(afterGrace(plant('central', algorithm), 'central.open', grace, (message) => message.kind === 'central.request' && !message.inside)),
} as const satisfies About;
