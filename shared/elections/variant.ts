/**
 * A variant applies the actions of an election algorithm and decides what a win means. In the classic variant, defined here, the winner becomes
 * leader at once. The safe variant is in `shared/elections/safe-bully/`.
 *
 * Every change of leader goes through `shared/detector/leadership.ts`.
 */

import type { ElectionEvent } from '../detector/events.ts';
import { accept, claimed, type Leadership, type LeadershipStep, ownTerm, raised } from '../detector/leadership.ts';
import type { Beat, BeatAck } from '../detector/messages.ts';
import { compareTerms, type Effect, type NodeId, type PersistentState, type Reading, type Term } from '../protocol.ts';
import type { Algorithm, Move, Words } from './algorithm.ts';

interface Effects<W extends Words> extends Words {
  readonly message: W['message'] | BeatAck;
  readonly timer: W['timer'];
  readonly command: never;
  readonly event: ElectionEvent;
}

/** The current leadership, and the algorithm's state (`progress`). */
export interface Context<W extends Words> {
  readonly leadership: Leadership;
  readonly progress: W['state'];
}

export interface Turn<W extends Words> extends Context<W> {
  readonly effects: readonly Effect<Effects<W>>[];
  /** The reason to start another election, if one is needed. */
  readonly call?: string;
}

/**
 * The members are methods so that a variant of one algorithm is assignable to the type of any. Its descriptor ensures that it gets only its own
 * messages and timers.
 */
export interface Variant<W extends Words> {
  start(now: Reading, stored: PersistentState | undefined): W['state'];
  isBusy(progress: W['state']): boolean;
  startElection(context: Context<W>, why: string, now: Reading): Turn<W>;
  receive(context: Context<W>, from: NodeId, message: W['message'], now: Reading): Turn<W>;
  expire(context: Context<W>, timer: W['timer'], now: Reading): Turn<W>;
  undelivered(context: Context<W>, to: NodeId, message: W['message']): Turn<W>;
  endElection(context: Context<W>): Turn<W>;
  /** Handles a second leader with a newer term. Without this method, the node follows the newer leader. */
  rival?(context: Context<W>): Turn<W>;
  /** Handles a heartbeat or its acknowledgement, in addition to the common handling of the sender's leader. */
  handleHeartbeat?(context: Context<W>, from: NodeId, beat: Beat | BeatAck, now: Reading): Turn<W>;
  /** Whether enough nodes are reachable to elect a leader. Always true without this method. */
  mayElect?(leadership: Leadership): boolean;
  /** Returns the lease timer if this leader's lease has expired and the timer has not fired yet. */
  expiredLeaseTimer?(context: Context<W>, now: Reading): W['timer'] | undefined;
  /** Reports the remaining lease when this leader resumes its term after a pause. */
  resume?(context: Context<W>, now: Reading): Turn<W>;
}

export const still = <W extends Words>(context: Context<W>): Turn<W> => ({ ...context, effects: [] });

/** Runs `next` on the result of `turn`, and concatenates their effects. */
export function andThen<W extends Words>(turn: Turn<W>, next: (context: Context<W>) => Turn<W>): Turn<W> {
  const after = next({ leadership: turn.leadership, progress: turn.progress });
  return { ...turn, ...after, effects: [...turn.effects, ...after.effects] };
}

/** Applies a leadership step. If it accepted a new term, this also ends the running election. */
export function following<W extends Words>(
  context: Context<W>,
  { leadership, effects, call }: LeadershipStep,
  endElection: (context: Context<W>) => Turn<W>,
): Turn<W> {
  const turn: Turn<W> = { ...context, leadership, effects, ...(call === undefined ? {} : { call }) };
  return leadership.term === context.leadership.term ? turn : andThen(turn, endElection);
}

export const isSame = (a: Term | undefined, b: Term): boolean => a !== undefined && compareTerms(a, b) === 0;

/** Applies the actions of a move in order. `wins` handles the action of that name. */
export function carryOut<W extends Words>(
  algorithm: Algorithm<W>,
  leadership: Leadership,
  [progress, ...acts]: Move<W>,
  wins: (context: Context<W>, number: number) => Turn<W>,
): Turn<W> {
  const endElection = (context: Context<W>): Turn<W> => carryOut(algorithm, context.leadership, algorithm.endElection(context.progress), wins);
  const effects: Turn<W>['effects'][number][] = [];
  let context: Context<W> = { leadership, progress };
  let call: string | undefined;
  const append = (turn: Turn<W>): void => {
    effects.push(...turn.effects);
    context = { leadership: turn.leadership, progress: turn.progress };
    call = turn.call ?? call;
  };
  for (const act of acts) {
    if ('to' in act) effects.push({ kind: 'send', to: act.to, message: act.message });
    else if ('set' in act) effects.push({ kind: 'set-timer', timer: act.set, after: act.after });
    else if ('clear' in act) effects.push({ kind: 'clear-timer', timer: act.clear });
    else if ('says' in act) effects.push({ kind: 'emit', event: act.says });
    else if ('calls' in act) call = act.calls;
    else if ('wins' in act) append(wins(context, act.wins));
    else if ('claims' in act) append(following(context, claimed(context.leadership, act.claims, act.by), endElection));
    // Another initiator may have announced the same result already.
    else if (context.leadership.leader !== act.elects.node || !isSame(context.leadership.term, act.elects))
      append(following(context, accept(context.leadership, act.elects), endElection));
  }
  return { ...context, effects, ...(call === undefined ? {} : { call }) };
}

/** Raises the highest known term number if the message carries a higher one. */
export const informed = (leadership: Leadership, message: Words['message']): Leadership =>
  'highest' in message && typeof message.highest === 'number' ? raised(leadership, message.highest) : leadership;

/** The classic variant: the winner becomes leader and announces itself. */
export function classic<W extends Words>(algorithm: Algorithm<W>): Variant<W> {
  const run = (leadership: Leadership, move: Move<W>): Turn<W> => carryOut(algorithm, leadership, move, wins);
  const endElection = ({ leadership, progress }: Context<W>): Turn<W> => run(leadership, algorithm.endElection(progress));
  const rival = algorithm.rival?.bind(algorithm);
  const wins = (context: Context<W>, number: number): Turn<W> => {
    const term = ownTerm(context.leadership, number);
    const accepted = following(context, accept(context.leadership, term), endElection);
    return andThen(accepted, ({ leadership, progress }) => run(leadership, algorithm.announce?.(progress, term, leadership) ?? [progress]));
  };
  return {
    start: () => algorithm.initial,
    isBusy: (progress) => algorithm.isBusy(progress),
    startElection: ({ leadership, progress }, why, { random }) => run(leadership, algorithm.startElection(progress, leadership, why, random)),
    receive(context, from, message) {
      const leadership = informed(context.leadership, message);
      return run(leadership, algorithm.receive(context.progress, from, message, leadership));
    },
    expire: ({ leadership, progress }, timer) => run(leadership, algorithm.expire(progress, timer, leadership)),
    undelivered: ({ leadership, progress }, to, message) => run(leadership, algorithm.undelivered?.(progress, to, message, leadership) ?? [progress]),
    endElection,
    ...(rival && { rival: ({ leadership, progress }) => run(leadership, rival(progress, leadership)) }),
  };
}
