/**
 * Berkeley clock synchronisation (Gusella and Zatti 1989, "The accuracy of the clock synchronization achieved by TEMPO
 * in Berkeley UNIX 4.3BSD", IEEE TSE 15(7):847-853).
 *
 * No node is assumed to know the time. The leader serves as coordinator: it probes every clock, averages those that
 * agree, and tells each node how far to move. It sends differences, not times, so that the delay of the last message
 * does not matter, and it corrects itself like everyone else.
 */
import type { Protocol } from '../../protocol.ts';
import { clockRule, uncorrected } from '../rule.ts';
import { unheard } from '../sync-state.ts';
import { gathered, next, take } from './coordinator.ts';
import { lead, withdraw } from './leader-change.ts';
import { obey, report } from './peer.ts';
import { probe } from './steady.ts';
import { type Berkeley, type Config, defaults } from './vocabulary.ts';

export { type Berkeley, type Config, defaults } from './vocabulary.ts';

export const berkeley = (config: Config = defaults): Protocol<Berkeley> =>
  clockRule<Berkeley>({
    initial: (member) => ({
      member,
      sync: unheard,
      round: 0,
      gathering: undefined,
      followed: new Map(),
      holdover: undefined,
      trusts: new Map(),
      completed: undefined,
      reported: undefined,
    }),

    timers: {
      // 1. Each period the coordinator polls every peer, several times.
      'berkeley.round': (state, now) => next(config, state, now),
      'berkeley.probe': (state) => probe(config, state),
      // 4. It averages the largest set of clocks that agree, and tells each node its difference from that average.
      'berkeley.gather': (state, now) => gathered(config, state, now),
      'berkeley.silence': (state) => uncorrected(state, 'berkeley.silence', config.voidAfter),
    },

    receive(state, from, message, departed, now) {
      switch (message.kind) {
        // 2. A peer reports what its clock shows.
        case 'berkeley.poll':
          return report(config, state, from, message, departed, now);
        // 3. The coordinator reads the peer's difference off the round trip.
        case 'berkeley.report':
          return take(config, state, from, message, departed, now);
        // 5. A peer moves its clock by the difference that it is told.
        case 'berkeley.adjust':
          return obey(config, state, from, message, now);
      }
    },

    led: (state, leader, now) => lead(config, state, leader, now),
    deposed: withdraw,
  });
