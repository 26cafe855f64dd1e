/** Descriptor of Lamport's lock: publication, assumptions and message cost. */
import { exactCost, type LockDescriptor, stableCluster } from '../descriptor.ts';
import { noMutation } from '../options.ts';
import { explanation } from './explanation.ts';
import { lamport as algorithm } from './lamport.ts';

export const lamport = {
  name: 'lamport',
  title: 'Lamport',
  rule: 'a node sends REQUEST to every node. It enters once they have all replied and its request is the oldest.',
  idea: "every node has a copy of Lamport's request queue, over FIFO links",
  costInWords: (n) => `3(n - 1) = 3 x ${n - 1} = ${3 * (n - 1)} messages`,
  source: ['Lamport 1978', 'CACM 21(7):558-565'],
  basis: 'permission',
  purposes: { 'lamport.request': 'request', 'lamport.ack': 'reply', 'lamport.release': 'release' },
  fairness: 'request-order',
  timers: [],
  safety: ['fifo'],
  liveness: ['no-crash', ...stableCluster],
  cost: (n) => exactCost(3 * (n - 1)),
  maySkipSuspects: true,
  explanation,
  lock: ({ plant = noMutation }) => plant('lamport', algorithm),
} as const satisfies LockDescriptor;
