/** Descriptor of Maekawa's lock: publication, assumptions and message cost. */

import type { NodeId } from '../../../core/protocol.ts';
import { type LockDescriptor, stableCluster } from '../descriptor.ts';
import { withGracePeriod } from '../grace.ts';
import { noMutation } from '../options.ts';
import { explanation } from './explanation.ts';
import { maekawa as algorithm } from './maekawa.ts';
import { quorumsOf } from './quorums.ts';

export const maekawa = {
  name: 'maekawa',
  title: 'Maekawa',
  rule: 'a node enters when its whole quorum has sent GRANT. Each node grants one request at a time.',
  idea: 'a node needs the grants of its quorum, a row and a column of a grid',
  costInWords: () =>
    '3(k - 1) messages with a quorum of k processes, and up to 5(k - 1) on average if requests compete',
  source: ['Maekawa 1985', 'ACM TOCS 3(2):145-159; Sanders 1987, ACM TOCS 5(3):284-299'],
  basis: 'permission',
  topology: 'quorums',
  purposes: {
    'maekawa.request': 'request',
    'maekawa.grant': 'grant',
    'maekawa.release': 'release',
    'maekawa.inquire': 'inquiry',
    'maekawa.yield': 'release',
    'maekawa.failed': 'refusal',
  },
  timers: ['maekawa.open'],
  safety: ['no-restart'],
  liveness: ['inquiry', 'no-crash', ...stableCluster],
  maxWait: ({ grace }) => grace,
  // When all nodes are always requesting, an arbiter (a voter) answers most requests with FAILED before it grants them.
  cost: (_, { quorum }) => ({
    least: 3 * (quorum - 1),
    most: 5 * (quorum - 1),
    each: false,
    light: 3 * (quorum - 1),
    saturated: 4 * (quorum - 1),
  }),
  explanation,
  lock: ({ quorums, yields, grace, plant = noMutation }) => {
    const quorumOf = (self: NodeId, others: readonly NodeId[]): readonly NodeId[] => {
      const members = [...others, self].toSorted((a, b) => a - b);
      return quorumsOf(quorums, members)[members.indexOf(self)] ?? [];
    };
    return withGracePeriod(
      plant('maekawa', algorithm(quorumOf, yields)),
      'maekawa.open',
      grace,
      (message) => message.kind === 'maekawa.request' && !message.inside,
    );
  },
} as const satisfies LockDescriptor;
