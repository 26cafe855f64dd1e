/** How parts are put together: one after the other in a step, and each hears only what bears its name. */
import { type Effect, type Input, inTurn, type NodeId, type Reading, type Turn as TurnOf, unchanged } from '../protocol.ts';
import type { Node, State } from './words.ts';

/** A step of a node in one of its roles. */
export type Turn<S extends State = State> = TurnOf<S, Effect<Node>>;

export type Message = Extract<Input<Node>, { kind: 'message' }>;

export const said = <S extends State>(state: S, event: Node['event']): Turn<S> => ({ state, effects: [{ kind: 'emit', event }] });
export const replying = <S extends State>(state: S, to: NodeId, message: Node['message']): Turn<S> => ({
  state,
  effects: [{ kind: 'send', to, message }],
});
const ignored = <S extends State>(state: S, { message: { kind: message }, from }: Message): Turn<S> =>
  said(state, { kind: 'node.ignored', message, from });

/** An input for a part that this node does not run. */
export const foreign = <S extends State>(state: S, input: Input<Node>): Turn<S> =>
  input.kind === 'message' ? ignored(state, input) : unchanged(state);

export const andThen: <S extends State>(turn: Turn<S>, next: (state: S) => Turn<S>) => Turn<S> = inTurn;

/** What one part says, `tell` lets the others hear in the same step. */
export function relayEvents<S extends State>(first: Turn<S>, now: Reading, tell: (state: S, event: Node['event'], now: Reading) => Turn<S>): Turn<S> {
  let turn = first;
  for (const effect of first.effects) if (effect.kind === 'emit') turn = andThen(turn, (next) => tell(next, effect.event, now));
  return turn;
}
