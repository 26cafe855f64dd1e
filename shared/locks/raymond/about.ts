/** Raymond's lock: whose it is, what it rests on, and what it costs. */
import { type About, calm } from '../descriptor.ts';
import { asItIs } from '../options.ts';
import { upkeep } from '../token/kinds.ts';
import { oneToken } from '../token/one-token.ts';
import { raymond as paper } from './raymond.ts';
import { distances } from './trees.ts';

export const raymond = {
  name: 'raymond',
  title: 'Raymond',
  idea: 'the token comes along a tree',
  source: 'K. Raymond 1989, ACM TOCS 7(1):61-77',
  by: 'token',
  topology: 'tree',
  purposes: { 'raymond.request': 'request', 'raymond.token': 'token' },
  pooled: true,
  timers: ['mutex.locate'],
  upkeep,
  safety: ['accurate-detector', 'one-coordinator'],
  liveness: calm,
  // To wherever the token is and back; in a crowd it goes round the tree, both ways over each edge, after a request.
  cost(n, { tree }) {
    const { diameter, mean } = distances(tree, n);
    return { least: 0, most: 2 * diameter, each: false, light: 2 * mean, saturated: (4 * (n - 1)) / n };
  },
  lock: ({ tree, resend, plant = asItIs }) => oneToken(plant('raymond', paper(tree)), 'raymond.token', resend),
} as const satisfies About;
