/** Beside the paper: the server is the leader, and what a client knows of its clock ends with its term. */
import type { NodeId, Reading, Step, Term } from '../../protocol.ts';
import { none } from '../../time.ts';
import { unsteered } from '../correction.ts';
import type { Leader } from '../rule.ts';
import { isNewer, ledBy, reference, settling, statusChange, unled } from '../sync-state.ts';
import { failed } from './adjust.ts';
import type { Reply } from './messages.ts';
import type { Config, Cristian, State } from './vocabulary.ts';

export function follow(config: Config, state: State, { leader, term }: Leader, now: Reading): Step<Cristian> {
  const led = ledBy(state.sync, leader, term, state.member.self);
  // A clock that is corrected by it is in step with its clock, and so is that itself.
  const sync = led.leading ? { ...reference(led), corrected: { error: none, asOf: now.raw, in: { term, round: 0 } } } : led;
  return {
    state: { ...state, sync, exchanges: undefined, track: undefined },
    effects: [
      { kind: 'clear-timer', timer: 'cristian.attempt' },
      ...unsteered(config.discipline, now),
      led.leading
        ? { kind: 'clear-timer', timer: 'cristian.reading' }
        : { kind: 'set-timer', timer: 'cristian.reading', after: settling(led, config.settle) },
      ...statusChange(state.sync, sync),
    ],
  };
}

export function withdraw(state: State): Step<Cristian> {
  const sync = unled(state.sync);
  return { state: { ...state, sync, exchanges: undefined, track: undefined }, effects: statusChange(state.sync, sync) };
}

/** What was claimed of a leader that has started anew since is withdrawn, though nothing can be claimed of the new one yet. */
export function unsynchronized(state: State, from: NodeId, { term }: Reply): Step<Cristian> {
  const followed = led(state, from, term);
  const after = failed({ ...followed, exchanges: undefined }, 'server-not-synchronized', from);
  return { state: after.state, effects: [...after.effects, ...statusChange(state.sync, followed.sync)] };
}

/** What is known of the clock belongs to one term of its leader. */
export function led(state: State, from: NodeId, term: Term): State {
  return isNewer(state.sync, term) ? { ...state, sync: ledBy(state.sync, from, term, state.member.self), track: undefined } : state;
}
