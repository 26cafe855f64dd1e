/**
 * A user's program as a logical clock. It takes the place of the clock algorithm, so its messages use the same links
 * and have the same kind in a history. It never adjusts the physical clock.
 */
import type { ProgramClock } from '../../algorithms/clocks/program.ts';
import { initialSyncState } from '../../algorithms/clocks/sync-state.ts';
import { type Protocol, type Step, unchanged } from '../../core/protocol.ts';
import type { AdapterAction, Conversation } from './conversation.ts';

const apply = (state: ProgramClock['state'], actions: readonly AdapterAction<'clock'>[]): Step<ProgramClock> => ({
  state,
  effects: actions.flatMap((action) =>
    action.type === 'send' ? [{ kind: 'send', to: action.to, message: action.message } as const] : [],
  ),
});

export function programLogicalClock(current: () => Conversation<'clock'>): Protocol<ProgramClock> {
  let hadLocalEvent = false;
  return {
    start(member) {
      hadLocalEvent = false;
      return apply({ member, sync: initialSyncState }, current().initialise());
    },

    step(state, input) {
      if (input.kind === 'timer') return apply(state, current().deliverDue());
      if (input.kind === 'message') return apply(state, current().deliver('message', input.from, input.message));
      if (input.kind !== 'command') return unchanged(state);
      const { request } = input.command;
      hadLocalEvent ||= request.type === 'local';
      // Shrinking a failure may remove the local event that a `recall` asks about.
      return request.type === 'recall' && !hadLocalEvent ? unchanged(state) : apply(state, current().ask(request));
    },
  };
}
