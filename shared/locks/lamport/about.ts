/** Lamport's lock: whose it is, what it rests on, and what it costs. */
import { type About, calm, exact } from '../descriptor.ts';
import { asItIs } from '../options.ts';
import { lamport as paper } from './lamport.ts';

export const lamport = {
  name: 'lamport',
  title: 'Lamport',
  idea: "Lamport's queues, the same for all, over links that keep the order",
  source: 'L. Lamport 1978, CACM 21(7):558-565',
  by: 'permission',
  purposes: { 'lamport.request': 'request', 'lamport.ack': 'reply', 'lamport.release': 'release' },
  fairness: 'request-order',
  timers: [],
  safety: ['fifo'],
  liveness: ['no-crash', ...calm],
  cost: (n) => exact(3 * (n - 1)),
  mayPassOver: true,
  lock: ({ plant = asItIs }) => plant('lamport', paper),
} as const satisfies About;
