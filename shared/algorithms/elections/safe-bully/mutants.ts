/** Mutants of Bully with majority votes. They change the votes and leases, not the underlying Bully algorithm. */
import type { Mutant } from '../mutant.ts';
import type { Variant } from '../variant.ts';
import type { SafeBully } from './types.ts';

export const mutants: readonly Mutant<Variant<SafeBully>>[] = [
  {
    name: 'safe-bully/forgets-its-grant',
    says: 'a voter forgets its last grant when it restarts',
    rule: 'election.one-lease',
    plant: (variant) => ({ ...variant, start: (now, stored) => variant.start(now, stored && { term: null }) }),
  },
  {
    name: 'safe-bully/votes-for-everybody',
    says: 'a voter votes for every candidate, even while its grant to another node is valid',
    rule: 'election.one-lease',
    plant: (variant) => ({
      ...variant,
      receive({ leadership, progress }, from, message, now) {
        const votes = message.kind === 'bully.propose' ? { ...progress.votes, granted: undefined } : progress.votes;
        return variant.receive({ leadership, progress: { ...progress, votes } }, from, message, now);
      },
    }),
  },
  {
    name: 'safe-bully/outlives-its-lease',
    says: 'a leader continues after its lease has expired',
    rule: 'election.one-lease',
    plant: (variant) => ({
      ...variant,
      expiredLeaseTimer: () => undefined,
      expire: (context, timer, now) =>
        timer === 'bully.lease' ? { ...context, effects: [] } : variant.expire(context, timer, now),
    }),
  },
];
