/**
 * Wrappers that add a deliberate bug to a node. They change its inputs, its state or its effects (the actions that it
 * requests, such as sending a message).
 */

import type { Effect, Input, Protocol, Reading } from '../../shared/core/protocol.ts';
import type { Node } from '../../shared/runtime/node/node.ts';

export type State = Node['state'];
export type Mutation = (protocol: Protocol<Node>) => Protocol<Node>;
type MemberState = Extract<State, { role: 'member' }>;
type MessageInput = Extract<Input<Node>, { kind: 'message' }>;

/** Replaces each input, or drops it if `change` returns `undefined`. */
export const mutateInputs =
  (change: (input: Input<Node>, state: State) => Input<Node> | undefined): Mutation =>
  (protocol) => ({
    ...protocol,
    step(state, input, now) {
      const changed = change(input, state);
      return changed === undefined ? { state, effects: [] } : protocol.step(state, changed, now);
    },
  });

/** Overwrites fields of each received message. */
export const mutateMessages = (change: (message: Node['message']) => object): Mutation =>
  mutateInputs((input) =>
    input.kind === 'message'
      ? { ...input, message: { ...input.message, ...change(input.message) } as Node['message'] }
      : input,
  );

/** Changes the state before each input is handled. */
export const mutateState =
  (change: (state: State, input: Input<Node>, now: Reading) => State): Mutation =>
  (protocol) => ({ ...protocol, step: (state, input, now) => protocol.step(change(state, input, now), input, now) });

export const updateMemberState = (state: State, change: (state: MemberState) => Partial<MemberState>): State =>
  state.role === 'member' ? { ...state, ...change(state) } : state;

/** Replaces each effect, or drops it if `change` returns `undefined`. */
export const mutateEffects = (change: (effect: Effect<Node>) => Effect<Node> | undefined): Mutation => {
  const mapEffects = (effects: readonly Effect<Node>[]): readonly Effect<Node>[] =>
    effects.map(change).filter((effect) => effect !== undefined);
  return ({ start, step }) => ({
    start(...args) {
      const { state, effects } = start(...args);
      return { state, effects: mapEffects(effects) };
    },
    step(...args) {
      const { state, effects } = step(...args);
      return { state, effects: mapEffects(effects) };
    },
  });
};

export const isHeartbeatInput = (
  input: Input<Node>,
): input is MessageInput & { readonly message: { readonly kind: 'heartbeat.beat' } } =>
  input.kind === 'message' && input.message.kind === 'heartbeat.beat';
export const isTimer = (input: Input<Node>, timer: Node['timer']): boolean =>
  input.kind === 'timer' && input.timer === timer;
