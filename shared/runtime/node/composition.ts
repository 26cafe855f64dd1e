/**
 * Helpers that combine the parts of a node. Within one step the parts run one after the other, and each gets only its
 * own inputs.
 */
import {
  type Transition as AnyTransition,
  chainTransition,
  type Effect,
  type Input,
  joinTransitions,
  type NodeId,
  type Protocol,
  type Reading,
  unchanged,
} from '../../core/protocol.ts';
import type { Node, State } from './types.ts';

/** A step of a node in one of its roles. */
export type NodeStep<S extends State = State> = AnyTransition<S, Effect<Node>>;

export type RoleProtocol<S extends State> = Protocol<Omit<Node, 'state'> & { readonly state: S }>;
export type Message = Extract<Input<Node>, { kind: 'message' }>;

export const emitEvent = <S extends State>(state: S, event: Node['event']): NodeStep<S> => ({
  state,
  effects: [{ kind: 'emit', event }],
});
export const sendTo = <S extends State>(state: S, to: NodeId, message: Node['message']): NodeStep<S> => ({
  state,
  effects: [{ kind: 'send', to, message }],
});
const ignoreMessage = <S extends State>(state: S, { message: { kind: message }, from }: Message): NodeStep<S> =>
  emitEvent(state, { kind: 'node.ignored', message, from });

/** Handles an input for a part that this node does not run. A message is recorded as ignored. */
export const ignoreInput = <S extends State>(state: S, input: Input<Node>): NodeStep<S> =>
  input.kind === 'message' ? ignoreMessage(state, input) : unchanged(state);

export const andThen: <S extends State>(step: NodeStep<S>, next: (state: S) => NodeStep<S>) => NodeStep<S> =
  chainTransition;
export const joinSteps: <S extends State>(first: NodeStep<S>, second: NodeStep<S>) => NodeStep<S> = joinTransitions;

/** Passes each event that a part has emitted to `deliver`, so that the other parts see it in the same step. */
export function relayEvents<S extends State>(
  first: NodeStep<S>,
  now: Reading,
  deliver: (state: S, event: Node['event'], now: Reading) => NodeStep<S>,
): NodeStep<S> {
  let step = first;
  for (let i = 0; i < first.effects.length; i += 1) {
    const effect = first.effects[i] as Effect<Node>;
    if (effect.kind === 'emit') step = joinSteps(step, deliver(step.state, effect.event, now));
  }
  return step;
}
