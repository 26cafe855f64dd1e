/** Beside the paper: what a node keeps and gives up when another one leads, or when it leads no more. */
import type { Reading, Step } from '../../protocol.ts';
import { unsteered } from '../correction.ts';
import type { Leader } from '../rule.ts';
import { isNewer, reference, settling, statusChange, unled } from '../sync-state.ts';
import { follow } from './eligible.ts';
import type { Berkeley, Config, State } from './vocabulary.ts';

export function lead(config: Config, state: State, { leader, term }: Leader, now: Reading): Step<Berkeley> {
  const led = follow(config, state, leader, term, now);
  // A clock that was synchronized before it was elected goes on serving, so that no clock jumps when the leader changes.
  const sync = led.leading && led.updates > 0 ? reference(led) : led;
  // A leader that was lost and is heard again in the same term goes on with its round: when that was first reported in still counts.
  const isLater = isNewer(state.sync, term);
  const reported = isLater ? undefined : state.reported;
  // And where it was this process that stood still, its next round is a later one than all that its peers have heard of.
  const round = isLater ? 0 : state.round;
  return {
    state: { ...state, sync, round, gathering: undefined, followed: new Map(), trusts: new Map(), completed: undefined, reported },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      { kind: 'clear-timer', timer: 'berkeley.probe' },
      ...unsteered(config.discipline, now),
      led.leading
        ? { kind: 'set-timer', timer: 'berkeley.round', after: settling(led, config.settle) }
        : { kind: 'clear-timer', timer: 'berkeley.round' },
      ...statusChange(state.sync, sync),
    ],
  };
}

export function withdraw(state: State): Step<Berkeley> {
  const sync = unled(state.sync);
  return {
    state: { ...state, sync, gathering: undefined },
    effects: [
      { kind: 'clear-timer', timer: 'berkeley.round' },
      { kind: 'clear-timer', timer: 'berkeley.gather' },
      { kind: 'clear-timer', timer: 'berkeley.probe' },
      ...statusChange(state.sync, sync),
    ],
  };
}
