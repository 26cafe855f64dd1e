/**
 * A client of several time servers. It asks every member for the leader's time, and uses the interval on which a
 * majority agrees (Marzullo 1984).
 *
 * A follower knows the leader's clock to within its own error bound. So each reply, widened by its round trip, is an
 * interval that contains the leader's clock, unless the server lies or is faulty. The other replies reveal such a
 * server.
 */
import { chainTransition, type Protocol, peers, type Reading, type Step, unchanged } from '../../../core/protocol.ts';
import { resetFrequency } from '../correction.ts';
import { createClockProtocol, handleSilenceTimer, type Leader } from '../handlers.ts';
import { asReference, initialSyncState, settleDelay, statusChange, withLeader } from '../sync-state.ts';
import { completeSurvey } from './adjust.ts';
import { recordReply } from './answers.ts';
import { type Config, defaults, type Marzullo, type State } from './types.ts';

export { type Config, defaults, type Marzullo } from './types.ts';

export function marzullo(config: Config = defaults): Protocol<Marzullo> {
  /** 1. Each period the client queries all servers at once. This is called a survey. */
  function startSurvey(state: State, now: Reading): Step<Marzullo> {
    const attempt = state.attempt + 1;
    const { incarnation } = state.member;
    return {
      state: { ...state, attempt, survey: { sent: now.raw, answers: new Map() } },
      effects: [
        ...peers(state.member).map(
          (to) => ({ kind: 'send', to, message: { kind: 'cristian.request', attempt, incarnation } }) as const,
        ),
        { kind: 'set-timer', timer: 'marzullo.gather', after: config.gather },
        { kind: 'set-timer', timer: 'marzullo.survey', after: config.period },
      ],
    };
  }

  /** Not in the paper: a survey measures one leader's clock, so a change of leader cancels it. */
  function handleLeader(state: State, { leader, term }: Leader, now: Reading): Step<Marzullo> {
    const underLeader = withLeader(state.sync, leader, term, state.member.self);
    const sync = underLeader.leading ? asReference(underLeader) : underLeader;
    const next = underLeader.leading
      ? ({ kind: 'clear-timer', timer: 'marzullo.survey' } as const)
      : ({ kind: 'set-timer', timer: 'marzullo.survey', after: settleDelay(underLeader, config.settle) } as const);
    return {
      state: { ...state, sync, survey: undefined },
      effects: [next, ...resetFrequency(now), ...statusChange(state.sync, sync)],
    };
  }

  return createClockProtocol<Marzullo>({
    initial: (member) => ({ member, sync: initialSyncState, attempt: 0, survey: undefined }),

    // 2. Each reply is an interval: the server's time, widened by its own error and by the round trip.
    receive(state, from, message, _, now) {
      if (message.kind !== 'cristian.reply') return unchanged(state);
      const recorded = recordReply(config, state, from, message, now);
      const isComplete = (recorded.state.survey?.answers.size ?? 0) >= peers(state.member).length;
      return isComplete ? chainTransition(recorded, (next) => completeSurvey(config, next, now)) : recorded;
    },

    timers: {
      'marzullo.survey': startSurvey,
      // 3. After all replies or a timeout, the clock is corrected to the midpoint of the best overlap
      //    (`shared/algorithms/clocks/marzullo/selection.ts`).
      'marzullo.gather': (state, now) => completeSurvey(config, state, now),
      'marzullo.silence': (state) => handleSilenceTimer(state, 'marzullo.silence', config.voidAfter),
    },

    onLeader: handleLeader,
  });
}
