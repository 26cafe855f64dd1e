/**
 * A variant applies the actions of an election algorithm and decides what a win means. In the classic variant, defined
 * here, the winner becomes leader at once. The safe variant, in which the winner first needs the votes of a majority,
 * is in `shared/algorithms/elections/safe-bully/`.
 *
 * Every change of leader goes through `shared/algorithms/failure-detector/leadership.ts`.
 */

import {
  compareTerms,
  type Effect,
  type NodeId,
  type PersistentState,
  type Reading,
  type Term,
} from '../../core/protocol.ts';
import type { Reason } from '../../core/reasons.ts';
import type { ElectionEvent } from '../failure-detector/events.ts';
import {
  acceptLeader,
  handleClaim,
  type Leadership,
  type LeadershipStep,
  ownTerm,
  raiseHighest,
} from '../failure-detector/leadership.ts';
import type { Heartbeat, HeartbeatAck } from '../failure-detector/messages.ts';
import type { Algorithm, AlgorithmTypes, Move } from './algorithm.ts';
import { applyMutant, type ElectionOptions } from './options.ts';

interface Effects<W extends AlgorithmTypes> extends AlgorithmTypes {
  readonly message: W['message'] | HeartbeatAck;
  readonly timer: W['timer'];
  readonly command: never;
  readonly event: ElectionEvent;
}

/** The current leadership, and the algorithm's state (`progress`). */
export interface Context<W extends AlgorithmTypes> {
  readonly leadership: Leadership;
  readonly progress: W['state'];
}

export interface VariantStep<W extends AlgorithmTypes> extends Context<W> {
  readonly effects: readonly Effect<Effects<W>>[];
  /** The reason to start another election, if one is needed. */
  readonly startAgain?: Reason;
}

/**
 * A variant of one algorithm. The functions are declared as methods, because TypeScript then accepts this type as a
 * `Variant` of any algorithm. That is sound only because a variant gets just the messages and timers that its
 * algorithm's descriptor lists.
 */
export interface Variant<W extends AlgorithmTypes> {
  start(now: Reading, stored: PersistentState | undefined): W['state'];
  isBusy(progress: W['state']): boolean;
  startElection(context: Context<W>, reason: Reason, now: Reading): VariantStep<W>;
  receive(context: Context<W>, from: NodeId, message: W['message'], now: Reading): VariantStep<W>;
  expire(context: Context<W>, timer: W['timer'], now: Reading): VariantStep<W>;
  undelivered(context: Context<W>, to: NodeId, message: W['message']): VariantStep<W>;
  endElection(context: Context<W>): VariantStep<W>;
  /** Handles a second leader with a newer term. Without this method, the node follows the newer leader. */
  rival?(context: Context<W>): VariantStep<W>;
  /**
   * Handles a heartbeat or its acknowledgement. This runs after `election.ts` has handled the leader that the heartbeat
   * names.
   */
  handleHeartbeat?(context: Context<W>, from: NodeId, beat: Heartbeat | HeartbeatAck, now: Reading): VariantStep<W>;
  /** Handles a new suspicion, before the loss of a leader is handled. */
  suspect?(context: Context<W>, peer: NodeId): VariantStep<W>;
  /** Whether enough nodes are reachable to elect a leader. Always true without this method. */
  mayElect?(leadership: Leadership): boolean;
  /** Returns the lease timer if this leader's lease has expired and the timer has not fired yet. */
  expiredLeaseTimer?(context: Context<W>, now: Reading): W['timer'] | undefined;
  /** Reports the remaining lease when this leader resumes its term after a pause. */
  resume?(context: Context<W>, now: Reading): VariantStep<W>;
}

export const noEffects = <W extends AlgorithmTypes>(context: Context<W>): VariantStep<W> => ({
  ...context,
  effects: [],
});

/** Runs `next` on the result of `step`, and concatenates their effects. */
export function andThen<W extends AlgorithmTypes>(
  step: VariantStep<W>,
  next: (context: Context<W>) => VariantStep<W>,
): VariantStep<W> {
  const nextStep = next({ leadership: step.leadership, progress: step.progress });
  return { ...step, ...nextStep, effects: [...step.effects, ...nextStep.effects] };
}

/** Applies a leadership step. If it accepted a new term, this also ends the running election. */
export function applyLeadership<W extends AlgorithmTypes>(
  context: Context<W>,
  { leadership, effects, startAgain }: LeadershipStep,
  endElection: (context: Context<W>) => VariantStep<W>,
): VariantStep<W> {
  const step: VariantStep<W> = { ...context, leadership, effects, ...(startAgain === undefined ? {} : { startAgain }) };
  return leadership.term === context.leadership.term ? step : andThen(step, endElection);
}

export const isSameTerm = (a: Term | undefined, b: Term): boolean => a !== undefined && compareTerms(a, b) === 0;

/**
 * Applies the actions of a move (the result of one step of the algorithm) in order. `wins` handles the action of that
 * name.
 */
export function applyMove<W extends AlgorithmTypes>(
  algorithm: Algorithm<W>,
  leadership: Leadership,
  [progress, ...actions]: Move<W>,
  wins: (context: Context<W>, number: number) => VariantStep<W>,
): VariantStep<W> {
  const endElection = (context: Context<W>): VariantStep<W> =>
    applyMove(algorithm, context.leadership, algorithm.endElection(context.progress), wins);
  const effects: VariantStep<W>['effects'][number][] = [];
  let context: Context<W> = { leadership, progress };
  let startAgain: Reason | undefined;
  const append = (step: VariantStep<W>): void => {
    effects.push(...step.effects);
    context = { leadership: step.leadership, progress: step.progress };
    startAgain = step.startAgain ?? startAgain;
  };
  for (const action of actions) {
    if ('to' in action) effects.push({ kind: 'send', to: action.to, message: action.message });
    else if ('setTimer' in action) effects.push({ kind: 'set-timer', timer: action.setTimer, after: action.after });
    else if ('clearTimer' in action) effects.push({ kind: 'clear-timer', timer: action.clearTimer });
    else if ('emit' in action) effects.push({ kind: 'emit', event: action.emit });
    else if ('startAgain' in action) startAgain = action.startAgain;
    else if ('wins' in action) append(wins(context, action.wins));
    else if ('claims' in action)
      append(applyLeadership(context, handleClaim(context.leadership, action.claims, action.by), endElection));
    // Another initiator may have announced the same result already.
    else if (context.leadership.leader !== action.elects.node || !isSameTerm(context.leadership.term, action.elects))
      append(applyLeadership(context, acceptLeader(context.leadership, action.elects), endElection));
  }
  return { ...context, effects, ...(startAgain === undefined ? {} : { startAgain }) };
}

/** Raises the highest known term number if the message carries a higher one. */
export const learnHighestTerm = (leadership: Leadership, message: AlgorithmTypes['message']): Leadership =>
  'highest' in message && typeof message.highest === 'number' ? raiseHighest(leadership, message.highest) : leadership;

/** The `variant` of a descriptor whose algorithm addresses its messages itself. A ring uses `ringElection`. */
export const directElection =
  <W extends AlgorithmTypes>(create: (options: ElectionOptions) => Algorithm<W>) =>
  (options: ElectionOptions): Variant<W> =>
    classic(options, create(options), (algorithm) => algorithm);

/**
 * The classic variant: the winner becomes leader and announces itself. A mutant changes `original`, before `route` adds
 * the routing of its messages.
 */
export function classic<A, W extends AlgorithmTypes>(
  options: ElectionOptions,
  original: A,
  route: (algorithm: A) => Algorithm<W>,
): Variant<W> {
  const algorithm = route(applyMutant(options, original));
  const run = (leadership: Leadership, move: Move<W>): VariantStep<W> => applyMove(algorithm, leadership, move, wins);
  const endElection = ({ leadership, progress }: Context<W>): VariantStep<W> =>
    run(leadership, algorithm.endElection(progress));
  const rival = algorithm.rival?.bind(algorithm);
  const wins = (context: Context<W>, number: number): VariantStep<W> => {
    const term = ownTerm(context.leadership, number);
    const accepted = applyLeadership(context, acceptLeader(context.leadership, term), endElection);
    return andThen(accepted, ({ leadership, progress }) =>
      run(leadership, algorithm.announce?.(progress, term, leadership) ?? [progress]),
    );
  };
  return {
    start: () => algorithm.initial,
    isBusy: (progress) => algorithm.isBusy(progress),
    startElection: ({ leadership, progress }, reason, { random }) =>
      run(leadership, algorithm.startElection(progress, leadership, reason, random)),
    receive(context, from, message) {
      const leadership = learnHighestTerm(context.leadership, message);
      return run(leadership, algorithm.receive(context.progress, from, message, leadership));
    },
    expire: ({ leadership, progress }, timer) => run(leadership, algorithm.expire(progress, timer, leadership)),
    undelivered: ({ leadership, progress }, to, message) =>
      run(leadership, algorithm.undelivered?.(progress, to, message, leadership) ?? [progress]),
    suspect: ({ leadership, progress }, peer) =>
      run(leadership, algorithm.suspect?.(progress, peer, leadership) ?? [progress]),
    endElection,
    ...(rival && { rival: ({ leadership, progress }) => run(leadership, rival(progress, leadership)) }),
  };
}
