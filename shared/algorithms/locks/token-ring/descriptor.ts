/** Descriptor of the token ring: publication, assumptions and message cost. */
import type { Duration } from '../../../core/time.ts';
import { type LockDescriptor, stableCluster, tokenSearchTime } from '../descriptor.ts';
import { noMutation } from '../options.ts';
import { upkeep } from '../token/kinds.ts';
import { withTokenRegeneration } from '../token/regeneration.ts';
import { explanation } from './explanation.ts';
import { tokenRing as algorithm } from './token-ring.ts';

export const tokenRing = {
  name: 'token-ring',
  title: 'Token ring',
  rule: 'one TOKEN goes from node to node. Only the node that has it may enter.',
  idea: 'a token circulates around a ring',
  costInWords: (n) => `up to n = ${n} passes of the token, which also travels when no process wants it`,
  source: ['Le Lann 1977', 'IFIP Congress, pages 155-160'],
  basis: 'token',
  topology: 'ring',
  purposes: { 'token-ring.token': 'token' },
  pooled: true,
  fairness: 'bounded-bypass',
  timers: ['token-ring.rest', 'mutex.locate'],
  upkeep,
  safety: ['accurate-detector', 'one-coordinator'],
  liveness: stableCluster,
  maxWait: (options, n) => (tokenSearchTime(options) + n * options.idlePause) as Duration,
  picture: 'token-on-ring',
  cost: (n) => ({ least: 0, most: Number.POSITIVE_INFINITY, each: false, ...(n === 1 ? {} : { saturated: 1 }) }),
  explanation,
  lock: ({ idlePause, resend, plant = noMutation }) =>
    withTokenRegeneration(plant('token-ring', algorithm(idlePause)), 'token-ring.token', resend),
} as const satisfies LockDescriptor;
