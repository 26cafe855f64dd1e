/** Descriptor of Raymond's lock: publication, assumptions and message cost. */
import { type LockDescriptor, stableCluster, tokenSearchTime } from '../descriptor.ts';
import { noMutation } from '../options.ts';
import { upkeep } from '../token/kinds.ts';
import { withTokenRegeneration } from '../token/regeneration.ts';
import { explanation } from './explanation.ts';
import { raymond as algorithm } from './raymond.ts';
import { treeDistances } from './trees.ts';

export const raymond = {
  name: 'raymond',
  title: 'Raymond',
  rule: 'a REQUEST travels along a tree towards the TOKEN, which comes back on the same path.',
  idea: 'requests and the token travel along a tree',
  costInWords: () => 'up to 2 messages for each edge of the tree between the process and the token',
  source: ['Raymond 1989', 'ACM TOCS 7(1):61-77'],
  basis: 'token',
  topology: 'tree',
  purposes: { 'raymond.request': 'request', 'raymond.token': 'token' },
  pooled: true,
  timers: ['mutex.locate'],
  upkeep,
  safety: ['accurate-detector', 'one-coordinator'],
  liveness: stableCluster,
  maxWait: tokenSearchTime,
  // The request travels to the token, and the token travels back. When all nodes are always requesting, the token
  // crosses each edge twice to serve every node once, and a request precedes each crossing.
  cost(n, { tree }) {
    const { diameter, mean } = treeDistances(tree, n);
    return { least: 0, most: 2 * diameter, each: false, light: 2 * mean, saturated: (4 * (n - 1)) / n };
  },
  explanation,
  lock: ({ tree, resend, plant = noMutation }) =>
    withTokenRegeneration(plant('raymond', algorithm(tree)), 'raymond.token', resend),
} as const satisfies LockDescriptor;
