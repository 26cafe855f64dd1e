/** Descriptor of Suzuki and Kasami's lock: publication, assumptions and message cost. */
import { type LockDescriptor, stableCluster, tokenSearchTime } from '../descriptor.ts';
import { noMutation } from '../options.ts';
import { upkeep } from '../token/kinds.ts';
import { withTokenRegeneration } from '../token/regeneration.ts';
import { findTokenWaits } from '../token/token-waits.ts';
import { suzukiKasami as algorithm } from './suzuki-kasami.ts';

export const suzukiKasami = {
  name: 'suzuki-kasami',
  title: 'Suzuki and Kasami',
  rule: 'a node broadcasts a REQUEST. The node with the TOKEN passes it on once it no longer needs it.',
  idea: 'a node broadcasts a request for the token',
  costInWords: (n) => `(n - 1) + 1 = ${n} messages, or none if the process has the token`,
  source: ['Suzuki and Kasami 1985', 'ACM TOCS 3(4):344-349'],
  basis: 'token',
  purposes: { 'suzuki-kasami.request': 'request', 'suzuki-kasami.token': 'token' },
  fairness: 'bounded-bypass',
  timers: ['mutex.locate'],
  upkeep,
  safety: ['accurate-detector', 'one-coordinator'],
  liveness: stableCluster,
  maxWait: tokenSearchTime,
  // If requests are rare (`light`), one request in n comes from the node that already holds the token, and costs
  // nothing.
  cost: (n) => ({
    least: 0,
    most: n === 1 ? 0 : n,
    each: true,
    exactly: n === 1 ? [0] : [0, n],
    light: n - 1,
    saturated: n === 1 ? 0 : n,
  }),
  explanation: { findWaits: findTokenWaits },
  lock: ({ resend, plant = noMutation }) =>
    withTokenRegeneration(plant('suzuki-kasami', algorithm), 'suzuki-kasami.token', resend),
} as const satisfies LockDescriptor;
