/** Bugs planted into Bully's votes and leases: what is spoilt is the variant, and not Bully's page. */
import type { Mutant } from '../mutant.ts';
import type { Variant } from '../variant.ts';
import type { SafeBully } from './words.ts';

export const mutants: readonly Mutant<Variant<SafeBully>>[] = [
  {
    name: 'safe-bully/forgets-its-grant',
    says: 'a voter that starts again does not know whom it let act a moment ago',
    rule: 'election.one-lease',
    plant: (variant) => ({ ...variant, start: (now, stored) => variant.start(now, stored && { term: null }) }),
  },
  {
    name: 'safe-bully/votes-for-everybody',
    says: 'a voter lets each act who asks, although another acts already',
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
    says: 'a leader goes on when its lease has run out',
    rule: 'election.one-lease',
    plant: (variant) => ({
      ...variant,
      lapsed: () => undefined,
      expire: (context, timer, now) => (timer === 'bully.lease' ? { ...context, effects: [] } : variant.expire(context, timer, now)),
    }),
  },
];
