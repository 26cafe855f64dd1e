/**
 * Cristian's probabilistic clock synchronisation (Cristian 1989, Distributed Computing 3(3):146-158): the client.
 *
 * Every period the client asks the leader for its time, k times, and keeps what the estimator makes of the round trips, or the line through
 * them and those of the last minute. It then sets its own target to the server's, and claims how far it may still be from it. The
 * request is part of the round trip, from where it truly departed, the samples are taken on the raw clock, and the correction really
 * is applied.
 */
import { inTurn, type Protocol, type Reading, type Step, unchanged } from '../../protocol.ts';
import type { Duration } from '../../time.ts';
import { clockRule, type Paper, uncorrected } from '../rule.ts';
import { finish } from './adjust.ts';
import { withAdoption } from './adopt.ts';
import { follow, withdraw } from './leader-change.ts';
import { recordReply, refuse } from './samples.ts';
import { type Config, type Cristian, defaults, initialState, type State } from './vocabulary.ts';

export { type Config, type Cristian, defaults } from './vocabulary.ts';

/** Exchanges of a clock that was read before are spread evenly over the period, for the sake of its line; a new one is read at once. */
const isEven = ({ track }: State): boolean => track !== undefined && (track.line !== undefined || track.doubts > 0);

export function cristian(config: Config = defaults): Protocol<Cristian> {
  const isEnough = ({ exchanges }: State): boolean =>
    exchanges === undefined || exchanges.samples.length >= config.samples || exchanges.attempts >= config.attempts;

  /** Every period a reading begins. Some answer of the last may still be missing: what was heard until now counts. */
  function read(state: State, now: Reading): Step<Cristian> {
    const before = config.discipline !== 'offset' && state.exchanges !== undefined ? finish(config, state, state.exchanges, now) : unchanged(state);
    const asked = ask({ ...before.state, exchanges: { attempts: 0, awaited: undefined, samples: [], newest: undefined } });
    const again = { kind: 'set-timer', timer: 'cristian.reading', after: config.period } as const;
    return { state: asked.state, effects: [...before.effects, again, ...asked.effects] };
  }

  /** An attempt to read the server's clock (section 4): a numbered request, whose reply is waited for only so long. */
  function ask(state: State): Step<Cristian> {
    const { exchanges, sync } = state;
    if (exchanges === undefined || sync.leader === undefined) return unchanged(state);
    const attempt = state.attempt + 1;
    return {
      state: { ...state, attempt, exchanges: { ...exchanges, awaited: attempt, attempts: exchanges.attempts + 1 } },
      effects: [
        { kind: 'send', to: sync.leader, message: { kind: 'cristian.request', attempt, incarnation: state.member.incarnation } },
        { kind: 'set-timer', timer: 'cristian.attempt', after: isEven(state) ? ((config.period / config.samples) as Duration) : config.answerWithin },
      ],
    };
  }

  /** An attempt is over, answered or not: the next one, or after k of them the correction, which is amortised (section 5). */
  function next(state: State, now: Reading): Step<Cristian> {
    if (state.exchanges === undefined) return unchanged(state);
    return isEnough(state) ? finish(config, state, state.exchanges, now) : ask(state);
  }

  const client: Paper<Cristian> = {
    initial: (member) => initialState(config, member),
    timers: {
      'cristian.reading': read,
      'cristian.attempt': next,
      'cristian.silence': (state) => uncorrected(state, 'cristian.silence', config.voidAfter),
    },

    // The server's clock lay within the round trip of a reply; one that took longer than 2U is discarded.
    receive(state, from, message, departed, now) {
      if (message.kind !== 'cristian.reply') return unchanged(state);
      const goOn = (taken: State): Step<Cristian> => (isEven(state) && !isEnough(taken) ? unchanged(taken) : next(taken, now));
      return refuse(config, state, from, message, now) ?? inTurn(recordReply(config, state, from, message, departed, now), goOn);
    },

    led: (state, leader, now) => follow(config, state, leader, now),
    deposed: withdraw,
  };
  return clockRule(withAdoption(config, client));
}
