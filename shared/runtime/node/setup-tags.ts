/**
 * Tags a member's outgoing messages with the number of the setup (the running algorithms, see `shared/runtime/node/setup.ts`)
 * under which they were sent.
 */
import type { NodeStep } from './composition.ts';
import { switchedPartOf } from './routing.ts';
import type { Setup, Since } from './setup.ts';
import type { MemberState, Node } from './types.ts';

/** The newest setup that this member knows, whether running or pending. */
export const newestSetup = ({ setup, switchProgress: { due } }: MemberState): Setup => due ?? setup;

/**
 * A heartbeat gets the number of the newest setup. Any other message gets the number of the setup that last changed its
 * part (election, clock or lock).
 */
export function tagOutgoing(step: NodeStep<MemberState>): NodeStep<MemberState> {
  return newestSetup(step.state).number === 0 || step.effects.length === 0 ? step : tagEffects(step);
}

function tagEffects({ state, effects }: NodeStep<MemberState>): NodeStep<MemberState> {
  const { number, term } = newestSetup(state);
  const tag = (message: Node['message']): Node['message'] =>
    message.kind === 'heartbeat.beat'
      ? { ...message, setup: number, ...(term === null ? {} : { ordered: term }) }
      : tagMessage(message, state.setup.since);
  return { state, effects: effects.map((e) => (e.kind === 'send' ? { ...e, message: tag(e.message) } : e)) };
}

export function tagMessage(message: Node['message'], since: Since): Node['message'] {
  const part = switchedPartOf(message.kind);
  const setup = part === undefined ? 0 : since[part];
  return setup === 0 ? message : { ...message, setup };
}
