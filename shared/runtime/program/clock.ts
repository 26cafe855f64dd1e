/** A user's program as the clock algorithm. Lockstep's election names the leader, and each `adjust` steps the clock. */
import type { ProgramClock } from '../../algorithms/clocks/program.ts';
import {
  asReference,
  initialSyncState,
  maxRelativeDrift,
  type SyncState,
  statusChange,
  withLeader,
  withoutLeader,
} from '../../algorithms/clocks/sync-state.ts';
import { type Effect, type Protocol, type Reading, type Step, unchanged } from '../../core/protocol.ts';
import { type Duration, none, type Ppm } from '../../core/time.ts';
import type { AdapterAction, Conversation } from './conversation.ts';

type State = ProgramClock['state'];

/**
 * An error bound that the program reports grows at twice `rho` (the assumed maximum drift), as the bounds of the
 * built-in algorithms do.
 */
export function programClock(current: () => Conversation<'clock'>, rho: Ppm): Protocol<ProgramClock> {
  function afterAdjustment(sync: SyncState, bound: Duration | null, now: Reading): SyncState {
    const counted = { ...sync, updates: sync.updates + 1 };
    if (sync.leading) return counted;
    const errorBound =
      bound === null ? undefined : { leaderPending: none, error: bound, asOf: now.raw, growth: maxRelativeDrift(rho) };
    return { ...counted, status: 'synchronized', why: 'the program has corrected the clock', errorBound };
  }

  function apply(
    state: State,
    first: SyncState,
    actions: readonly AdapterAction<'clock'>[],
    now: Reading,
  ): Step<ProgramClock> {
    let sync = first;
    const effects: Effect<ProgramClock>[] = [];
    for (const action of actions) {
      if (action.type === 'send') effects.push({ kind: 'send', to: action.to, message: action.message });
      if (action.type !== 'adjust') continue;
      const by = action.by as Duration;
      const bound = (action.bound ?? null) as Duration | null;
      sync = afterAdjustment(sync, bound, now);
      effects.push(
        { kind: 'adjust-clock', adjustment: { how: 'step', by } },
        { kind: 'emit', event: { kind: 'program.adjusted', by, how: 'step', bound } },
      );
    }
    return { state: { ...state, sync }, effects: [...effects, ...statusChange(state.sync, sync)] };
  }

  return {
    start: (member, now) => apply({ member, sync: initialSyncState }, initialSyncState, current().initialise(), now),

    step(state, input, now) {
      const { member, sync } = state;
      switch (input.kind) {
        case 'timer':
          return apply(state, sync, current().deliverDue(), now);
        case 'message':
          return apply(state, sync, current().deliver('message', input.from, input.message), now);
        case 'deposed':
          return apply(state, withoutLeader(sync), current().ask({ type: 'leader', id: null }), now);
        case 'leader': {
          const led = withLeader(sync, input.leader, input.term, member.self);
          // The program knows nothing about terms, so it is not told when the same leader starts a new term.
          const actions = input.leader === sync.leader ? [] : current().ask({ type: 'leader', id: input.leader });
          return apply(state, led.leading ? asReference(led) : led, actions, now);
        }
        default:
          return unchanged(state);
      }
    },
  };
}
