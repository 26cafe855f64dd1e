/** Descriptor of Carvalho and Roucairol's lock: publication, assumptions and message cost. */
import { type LockDescriptor, stableCluster } from '../descriptor.ts';
import { noMutation } from '../options.ts';
import { explanation } from './explanation.ts';
import { roucairolCarvalho as algorithm } from './roucairol-carvalho.ts';

export const roucairolCarvalho = {
  name: 'roucairol-carvalho',
  title: 'Roucairol and Carvalho',
  rule: 'a node needs a REPLY from every other node. Each REPLY stays valid until its sender makes a REQUEST.',
  idea: 'a permission stays valid until the other node requests it back',
  costInWords: (n) => `2 messages for each permission that the process lacks, so up to 2(n - 1) = ${2 * (n - 1)}`,
  source: ['Carvalho and Roucairol 1983', 'CACM 26(2):146-147'],
  basis: 'permission',
  purposes: { 'roucairol-carvalho.request': 'request', 'roucairol-carvalho.reply': 'reply' },
  timers: [],
  safety: [],
  liveness: ['no-crash', ...stableCluster],
  // If requests are rare, on average half of the peers have entered since this node's last entry. If all nodes are
  // always requesting, all peers have.
  cost: (n) => ({ least: 0, most: 2 * (n - 1), each: true, light: n - 1, saturated: 2 * (n - 1) }),
  maySkipSuspects: true,
  explanation,
  lock: ({ plant = noMutation }) => plant('roucairol-carvalho', algorithm),
} as const satisfies LockDescriptor;
