/** Descriptor of Lamport's lock: source, assumptions and message cost. */
import { type About, calm, exact } from '../descriptor.ts';
import { asItIs } from '../options.ts';
import { lamport as algorithm } from './lamport.ts';

export const lamport = {
  name: 'lamport',
  title: 'Lamport',
  idea: "every node has a copy of Lamport's request queue, over FIFO links",
  source: 'L. Lamport 1978, CACM 21(7):558-565',
  basis: 'permission',
  purposes: { 'lamport.request': 'request', 'lamport.ack': 'reply', 'lamport.release': 'release' },
  fairness: 'request-order',
  timers: [],
  safety: ['fifo'],
  liveness: ['no-crash', ...calm],
  cost: (n) => exact(3 * (n - 1)),
  maySkipSuspects: true,
  lock: ({ plant = asItIs }) => plant('lamport', algorithm),
} as const satisfies About;
