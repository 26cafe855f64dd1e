/** Beside the paper: what a node keeps and gives up when another one leads, or when it leads no more. */
import type { Reading, Step } from '../../protocol.ts';
import { elapsed } from '../../time.ts';
import { unsteered } from '../correction.ts';
import { holdoverOf } from '../holdover.ts';
import type { Leader } from '../rule.ts';
import { isNewer, reference, type SyncState, settling, statusChange, unled } from '../sync-state.ts';
import { follow, inStepSince } from './eligible.ts';
import type { Berkeley, Config, State } from './vocabulary.ts';

export function lead(config: Config, state: State, { leader, term }: Leader, now: Reading): Step<Berkeley> {
  const led = follow(config, state, leader, term, now);
  const sync = led.leading && led.updates > 0 ? takeOffice(config, state, led, now) : led;
  // A leader that was lost and is heard again in the same term goes on with its round: when that was first reported in still counts.
  const isLater = isNewer(state.sync, term);
  const reported = isLater ? undefined : state.reported;
  // And where it was this process that stood still, its next round is a later one than all that its peers have heard of.
  const round = isLater ? 0 : state.round;
  const since = inStepSince(config, led);
  const own = holdoverOf(led, { period: config.period, perPeriod: config.probes }, now);
  const holdover = led.leading ? { began: now.raw, own: own && since && { ...own, since } } : undefined;
  return {
    state: { ...state, sync, round, gathering: undefined, followed: new Map(), holdover, trusts: new Map(), completed: undefined, reported },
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

/** A clock that was not corrected for so many periods has lost touch with its group. */
const periodsUntilStale = 3;

/**
 * A new leader whose clock was corrected recently serves it at once. Any other first takes the group's time in its first round: until it serves, no
 * bound depends on its clock, so it can move quickly. Within one term a leader never stops serving, because peers may still hold bounds from it.
 */
function takeOffice({ period }: Config, before: State, led: SyncState, now: Reading): SyncState {
  const isRecent = led.corrected !== undefined && elapsed(led.corrected.asOf, now.raw) <= periodsUntilStale * period;
  if (isRecent || led.term === undefined || !isNewer(before.sync, led.term)) return reference(led);
  return { ...led, status: 'free-running', why: "it leads, and first reads the group's time" };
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
