import type { Algorithm } from '../algorithm.ts';
import type { Mutant } from '../mutant.ts';
import type { Timed } from './types.ts';

export const mutants: readonly Mutant<Algorithm<Timed>>[] = [
  {
    name: 'timed/ignores-quit',
    says: 'a candidate ignores QUIT from a live leader',
    rule: 'election.counts',
    plant: (algorithm) => ({
      ...algorithm,
      receive: (s, from, message, view) =>
        s.phase === 'candidate' && message.kind === 'timed.quit' ? [s] : algorithm.receive(s, from, message, view),
    }),
    where: { nodes: 10, initiators: [5] },
  },
  {
    name: 'timed/refuses-the-first',
    says: 'a node refuses even the first candidate, so no leader is ever elected',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      receive(s, from, message, view) {
        if (message.kind !== 'timed.election' || s.accepted !== undefined)
          return algorithm.receive(s, from, message, view);
        return [s, { to: from, message: { kind: 'timed.refuse', number: message.number, highest: view.highest } }];
      },
    }),
  },
  {
    name: 'timed/tells-nobody',
    says: 'the winner does not announce itself',
    rule: 'election.counts',
    plant: (algorithm) => ({ ...algorithm, announce: (s) => [s] }),
  },
  {
    name: 'timed/stands-at-once',
    says: 'nodes skip the random wait, so all become candidates at once, refuse each other and repeat',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      startElection: (s, view, reason) => algorithm.startElection(s, view, reason, 0),
      // Skip the random backoff before a repeated election too. With that backoff, one candidate would start first and
      // win.
      expire: (s, timer, view) =>
        s.phase === 'yielding'
          ? algorithm.startElection({ ...s, accepted: undefined }, view, s.reason, 0)
          : algorithm.expire(s, timer, view),
    }),
    where: { initiators: [1, 2, 3, 4, 5, 6, 7, 8, 9] },
  },
];
