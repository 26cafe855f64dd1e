/**
 * What comes of an election, apart from the way it is held: the classic variant, in which the winner leads. The safe one is in
 * `safe-bully/`.
 *
 * Here the acts of an algorithm are carried out. What it says of leaders goes through the one gate for that (`detector/leadership.ts`).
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

/** Who leads, and how far this process is with the election that may change it. */
export interface Context<W extends Words> {
  readonly leadership: Leadership;
  readonly progress: W['state'];
}

export interface Turn<W extends Words> extends Context<W> {
  readonly effects: readonly Effect<Effects<W>>[];
  /** Why this process should call for another election; none where it need not. */
  readonly call?: string;
}

/** Methods, so that a variant that knows only its own words stands for any: messages and timers reach it by its descriptor. */
export interface Variant<W extends Words> {
  start(now: Reading, stored: PersistentState | undefined): W['state'];
  isBusy(progress: W['state']): boolean;
  call(context: Context<W>, why: string, now: Reading): Turn<W>;
  receive(context: Context<W>, from: NodeId, message: W['message'], now: Reading): Turn<W>;
  expire(context: Context<W>, timer: W['timer'], now: Reading): Turn<W>;
  undelivered(context: Context<W>, to: NodeId, message: W['message']): Turn<W>;
  decided(context: Context<W>): Turn<W>;
  /** Another leads in a newer term as well; where nothing is said of that, the newer one is followed. */
  rival?(context: Context<W>): Turn<W>;
  /** A sign of life, beside what it tells of the sender's leader. */
  heard?(context: Context<W>, from: NodeId, beat: Beat | BeatAck, now: Reading): Turn<W>;
  /** Whether enough are there to elect anybody; always, where nothing else is said. */
  mayElect?(leadership: Leadership): boolean;
  /** Where this process, which leads, may not act any more: the timer that is to tell it so, and has not fired yet. */
  lapsed?(context: Context<W>, now: Reading): W['timer'] | undefined;
  /** This process stood still, and goes on in its term: what lets it act, and for how long. */
  resumed?(context: Context<W>, now: Reading): Turn<W>;
}

export const still = <W extends Words>(context: Context<W>): Turn<W> => ({ ...context, effects: [] });

/** One thing after another: what `next` makes of where `turn` leads. */
export function andThen<W extends Words>(turn: Turn<W>, next: (context: Context<W>) => Turn<W>): Turn<W> {
  const after = next({ leadership: turn.leadership, progress: turn.progress });
  return { ...turn, ...after, effects: [...turn.effects, ...after.effects] };
}

/** Where another leader was accepted, whatever this process waited for is over. */
export function following<W extends Words>(
  context: Context<W>,
  { leadership, effects, call }: LeadershipStep,
  decided: (context: Context<W>) => Turn<W>,
): Turn<W> {
  const turn: Turn<W> = { ...context, leadership, effects, ...(call === undefined ? {} : { call }) };
  return leadership.term === context.leadership.term ? turn : andThen(turn, decided);
}

export const isSame = (a: Term | undefined, b: Term): boolean => a !== undefined && compareTerms(a, b) === 0;

/** Carries out the acts of a move, one after the other; `wins` says what it means to win. */
export function carryOut<W extends Words>(
  algorithm: Algorithm<W>,
  leadership: Leadership,
  [progress, ...acts]: Move<W>,
  wins: (context: Context<W>, number: number) => Turn<W>,
): Turn<W> {
  const decided = (context: Context<W>): Turn<W> => carryOut(algorithm, context.leadership, algorithm.decided(context.progress), wins);
  const effects: Turn<W>['effects'][number][] = [];
  let context: Context<W> = { leadership, progress };
  let call: string | undefined;
  const goOn = (turn: Turn<W>): void => {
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
    else if ('wins' in act) goOn(wins(context, act.wins));
    else if ('claims' in act) goOn(following(context, claimed(context.leadership, act.claims, act.by), decided));
    // Another initiator may have told the same outcome already.
    else if (context.leadership.leader !== act.elects.node || !isSame(context.leadership.term, act.elects))
      goOn(following(context, accept(context.leadership, act.elects), decided));
  }
  return { ...context, effects, ...(call === undefined ? {} : { call }) };
}

/** Somebody who answers may have heard of a later term than this process has. */
export const informed = (leadership: Leadership, message: Words['message']): Leadership =>
  'highest' in message && typeof message.highest === 'number' ? raised(leadership, message.highest) : leadership;

/** The winner leads, and tells the others. */
export function classic<W extends Words>(algorithm: Algorithm<W>): Variant<W> {
  const run = (leadership: Leadership, move: Move<W>): Turn<W> => carryOut(algorithm, leadership, move, wins);
  const decided = ({ leadership, progress }: Context<W>): Turn<W> => run(leadership, algorithm.decided(progress));
  const rival = algorithm.rival?.bind(algorithm);
  const wins = (context: Context<W>, number: number): Turn<W> => {
    const term = ownTerm(context.leadership, number);
    const accepted = following(context, accept(context.leadership, term), decided);
    return andThen(accepted, ({ leadership, progress }) => run(leadership, algorithm.announce?.(progress, term, leadership) ?? [progress]));
  };
  return {
    start: () => algorithm.initial,
    isBusy: (progress) => algorithm.isBusy(progress),
    call: ({ leadership, progress }, why, { chance }) => run(leadership, algorithm.call(progress, leadership, why, chance)),
    receive(context, from, message) {
      const leadership = informed(context.leadership, message);
      return run(leadership, algorithm.receive(context.progress, from, message, leadership));
    },
    expire: ({ leadership, progress }, timer) => run(leadership, algorithm.expire(progress, timer, leadership)),
    undelivered: ({ leadership, progress }, to, message) => run(leadership, algorithm.undelivered?.(progress, to, message, leadership) ?? [progress]),
    decided,
    ...(rival && { rival: ({ leadership, progress }) => run(leadership, rival(progress, leadership)) }),
  };
}
