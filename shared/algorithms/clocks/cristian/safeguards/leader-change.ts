/**
 * Handles a change of leader, which the paper does not cover. The leader is the time server, and a client's
 * measurements are valid for one term.
 */
import { chainTransition, type NodeId, peers, type Reading, type Step, type Term } from '../../../../core/protocol.ts';
import type { Leader } from '../../handlers.ts';
import { hastenSlew } from '../../leader-slew.ts';
import { isNewer, settleDelay, statusChange, withLeader, withoutLeader } from '../../sync-state.ts';
import type { Reply } from '../messages.ts';
import type { ConfigWithMethod } from '../method.ts';
import type { Cristian, State } from '../types.ts';
import { failReading } from './adjust.ts';
import { beginAdoption } from './adopt.ts';
import { startServing } from './time-server.ts';

export function handleLeader(
  config: ConfigWithMethod,
  state: State,
  { leader, term }: Leader,
  now: Reading,
): Step<Cristian> {
  const underLeader = withLeader(state.sync, leader, term, state.member.self);
  // In the first term there was no earlier leader, so no member has a better time.
  const adopts =
    underLeader.leading && underLeader.corrected === undefined && term.number > 1 && peers(state.member).length > 0;
  const sync = underLeader.leading && !adopts ? startServing(underLeader, now) : underLeader;
  const next: State = {
    ...state,
    sync,
    exchanges: undefined,
    track: undefined,
    adoption: undefined,
    holdover: config.method.holdoverOf(state, now),
  };
  const effects: Step<Cristian>['effects'] = [
    { kind: 'clear-timer', timer: 'cristian.attempt' },
    // A switch from Berkeley's algorithm may come before the round that would have begun the leader's fast slew.
    ...hastenSlew(config, state.sync.slewLimit, now),
    ...config.method.beginTerm(now),
    underLeader.leading
      ? { kind: 'clear-timer', timer: 'cristian.reading' }
      : { kind: 'set-timer', timer: 'cristian.reading', after: settleDelay(underLeader, config.settle) },
    ...statusChange(state.sync, sync),
  ];
  return adopts
    ? chainTransition({ state: next, effects }, (leading) => beginAdoption(config, leading))
    : { state: next, effects };
}

export function handleDeposed(state: State): Step<Cristian> {
  const sync = withoutLeader(state.sync);
  return {
    state: { ...state, sync, exchanges: undefined, track: undefined, adoption: undefined },
    effects: statusChange(state.sync, sync),
  };
}

/**
 * Handles a reply from a leader that is not synchronised yet. If the leader has restarted, this client drops the error
 * bound from the leader's old term.
 */
export function handleUnsynchronisedReply(
  config: ConfigWithMethod,
  state: State,
  from: NodeId,
  { term }: Reply,
  now: Reading,
): Step<Cristian> {
  const next = applyTerm(config, state, from, term, now);
  const after = failReading({ ...next, exchanges: undefined }, 'server-not-synchronized', from);
  const { retryAfter: wait } = config;
  const retry = wait === undefined ? [] : [{ kind: 'set-timer', timer: 'cristian.reading', after: wait } as const];
  return { state: after.state, effects: [...after.effects, ...retry, ...statusChange(state.sync, next.sync)] };
}

/** Resets the measurements if `term` is newer than the current one. */
export function applyTerm(config: ConfigWithMethod, state: State, from: NodeId, term: Term, now: Reading): State {
  if (!isNewer(state.sync, term)) return state;
  return {
    ...state,
    sync: withLeader(state.sync, from, term, state.member.self),
    track: undefined,
    holdover: config.method.holdoverOf(state, now),
  };
}
