/** Beside the paper: the server is the leader, and what a client knows of its clock ends with its term. */
import { inTurn, type NodeId, peers, type Reading, type Step, type Term } from '../../protocol.ts';
import { unsteered } from '../correction.ts';
import { holdoverOf } from '../holdover.ts';
import type { Leader } from '../rule.ts';
import { isNewer, ledBy, settling, statusChange, unled } from '../sync-state.ts';
import { failed } from './adjust.ts';
import { beginAdoption } from './adopt.ts';
import type { Reply } from './messages.ts';
import { serving } from './time-server.ts';
import type { Config, Cristian, State } from './vocabulary.ts';

export function follow(config: Config, state: State, { leader, term }: Leader, now: Reading): Step<Cristian> {
  const led = ledBy(state.sync, leader, term, state.member.self);
  // In the first term there was no earlier leader, so no member has a better time.
  const adopts = led.leading && led.corrected === undefined && term.number > 1 && peers(state.member).length > 0;
  const sync = led.leading && !adopts ? serving(led, now) : led;
  const next: State = { ...state, sync, exchanges: undefined, track: undefined, adoption: undefined, holdover: heldOver(config, state, now) };
  const effects: Step<Cristian>['effects'] = [
    { kind: 'clear-timer', timer: 'cristian.attempt' },
    ...unsteered(config.discipline, now),
    led.leading
      ? { kind: 'clear-timer', timer: 'cristian.reading' }
      : { kind: 'set-timer', timer: 'cristian.reading', after: settling(led, config.settle) },
    ...statusChange(state.sync, sync),
  ];
  return adopts ? inTurn({ state: next, effects }, (leading) => beginAdoption(config, leading)) : { state: next, effects };
}

const heldOver = ({ period, samples }: Config, { sync }: State, now: Reading): State['holdover'] =>
  holdoverOf(sync, { period, perPeriod: samples }, now);

export function withdraw(state: State): Step<Cristian> {
  const sync = unled(state.sync);
  return { state: { ...state, sync, exchanges: undefined, track: undefined, adoption: undefined }, effects: statusChange(state.sync, sync) };
}

/** What was claimed of a leader that has started anew since is withdrawn, though nothing can be claimed of the new one yet. */
export function unsynchronized(config: Config, state: State, from: NodeId, { term }: Reply, now: Reading): Step<Cristian> {
  const followed = led(config, state, from, term, now);
  const after = failed({ ...followed, exchanges: undefined }, 'server-not-synchronized', from);
  return { state: after.state, effects: [...after.effects, ...statusChange(state.sync, followed.sync)] };
}

/** What is known of the clock belongs to one term of its leader. */
export function led(config: Config, state: State, from: NodeId, term: Term, now: Reading): State {
  if (!isNewer(state.sync, term)) return state;
  return { ...state, sync: ledBy(state.sync, from, term, state.member.self), track: undefined, holdover: heldOver(config, state, now) };
}
