/** Descriptor of Ricart and Agrawala's lock: publication, assumptions and message cost. */
import { exactCost, type LockDescriptor, stableCluster } from '../descriptor.ts';
import { noMutation } from '../options.ts';
import { findReplyWaits } from '../reply-waits.ts';
import { ricartAgrawala as algorithm } from './ricart-agrawala.ts';

export const ricartAgrawala = {
  name: 'ricart-agrawala',
  title: 'Ricart and Agrawala',
  rule: 'a node needs a REPLY from every other node. A node defers its REPLY while it holds the lock or is waiting with a lower timestamp.',
  idea: 'every node must reply, and a node with an earlier request defers its reply',
  costInWords: (n) => `2(n - 1) = 2 x ${n - 1} = ${2 * (n - 1)} messages`,
  source: ['Ricart and Agrawala 1981', 'CACM 24(1):9-17'],
  basis: 'permission',
  purposes: { 'ricart-agrawala.request': 'request', 'ricart-agrawala.reply': 'reply' },
  fairness: 'request-order',
  timers: [],
  safety: [],
  liveness: ['no-crash', ...stableCluster],
  picture: 'timestamps',
  cost: (n) => exactCost(2 * (n - 1)),
  maySkipSuspects: true,
  explanation: { findWaits: findReplyWaits },
  lock: ({ plant = noMutation }) => plant('ricart-agrawala', algorithm),
} as const satisfies LockDescriptor;
