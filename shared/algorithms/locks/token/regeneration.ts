/**
 * Token regeneration for all token locks. A token is lost when its holder crashes. Whenever a node may have crashed,
 * the leader starts a search: it asks every node about the token, and creates a new token if the old one is lost. (An
 * alternative is Misra's pair of tokens, each of which detects the loss of the other.)
 *
 * An epoch is the lifetime of one token. A new token starts a higher epoch: the lock restarts, and all tokens of
 * earlier epochs are refused. So a holder that was only paused resumes with an invalid token. That holder may even
 * still be in the critical section, but the ledger refuses its late write, because the epoch is part of the fencing
 * token.
 */
import { compareTerms, type NodeId, type Term } from '../../../core/protocol.ts';
import { type Duration, sum } from '../../../core/time.ts';
import { type Epochs, type WithEpoch, withEpochs } from '../epochs.ts';
import { type Context, type Lock, type LockEffect, type Move, mapMessages, withState } from '../lock.ts';
import type { Report, Upkeep } from './messages.ts';
import { compareReports, evaluateReports } from './token-loss.ts';

interface Message {
  readonly kind: string;
}
interface Transfer {
  readonly hop: number;
  readonly count: number;
}
type Renewed = Extract<Upkeep, { kind: 'mutex.renewed' }>;
type TokenLockMessage<M> = WithEpoch<M> | Upkeep;

/**
 * The last known location of this epoch's token: the node, and the hop (the number of times that the token had been
 * passed on).
 */
interface TokenLocation extends Transfer {
  readonly at: NodeId | undefined;
  /**
   * True if the token cannot be in transit from this node to `at`. Either this node did not send it there, or the
   * session that carried it has ended.
   */
  readonly ended: boolean;
  /** Present if this node sent the token to `at` and has answered no search since. */
  readonly isUnreported?: boolean;
}
export interface RegenerationState<S, M> {
  readonly epochState: Epochs<S, M>;
  readonly location: TokenLocation;
  /** The latest transfer that this node has accepted in this epoch, and how many copies of it. */
  readonly accepted: { readonly hop: number; readonly copies: number };
  /**
   * The number of searches started. `reports` holds the replies to the current search, and is undefined if none is
   * running.
   */
  readonly searches: number;
  readonly reports: ReadonlyMap<NodeId, Report> | undefined;
  readonly suspectedLoss: string | undefined;
}

const noTransfer = { hop: 0, copies: 0 };
/**
 * A node accepts a duplicate of the token, as in the papers, so fair-loss links can break mutual exclusion. But it
 * refuses further copies, and those of earlier transfers. Otherwise the links would duplicate each copy again, and the
 * tokens would multiply without limit.
 */
const maxCopies = 2;
/** Searches are numbered from 1. A report with this number asks the leader to start one. */
const noSearch = 0;

/** `transfer` is the message kind that carries the token. An unfinished search is repeated after `retryAfter`. */
export function withTokenRegeneration<S, M extends Message, T extends string>(
  lock: Lock<S, M, T>,
  transfer: M['kind'],
  retryAfter: Duration,
): Lock<RegenerationState<S, M>, TokenLockMessage<M>, T | 'mutex.locate'> {
  type State = RegenerationState<S, M>;
  type Next = Move<State, TokenLockMessage<M>, T | 'mutex.locate'>;
  type Effects = readonly LockEffect<TokenLockMessage<M>, T | 'mutex.locate'>[];
  const epochs = withEpochs(lock);
  const longWait = { setTimer: 'mutex.locate', after: sum(retryAfter, retryAfter, retryAfter, retryAfter) } as const;
  const selfOf = ({ epochState }: State): NodeId => epochState.self;
  const isTransfer = (message: TokenLockMessage<M>): message is WithEpoch<M> & Transfer => message.kind === transfer;
  const isCurrentToken = (
    { epochState: { epoch } }: State,
    message: WithEpoch<M>,
  ): message is WithEpoch<M> & Transfer =>
    isTransfer(message) && epoch !== undefined && compareTerms(message.epoch, epoch) === 0;
  const findEarlyTransfer = ({ epochState }: State, epoch: Term) =>
    epochState.early.findLast(({ message }) => isTransfer(message) && compareTerms(message.epoch, epoch) === 0);

  return {
    init: (self, others, root) => ({
      epochState: epochs.init(self, others, root),
      location: { hop: 0, count: 0, at: undefined, ended: false },
      accepted: noTransfer,
      searches: 0,
      reports: undefined,
      suspectedLoss: undefined,
    }),
    request: (s, time, context) => applyMove(s, epochs.request(s.epochState, time, context)),
    receive,
    release: (s, context) => applyMove(s, epochs.release(s.epochState, context)),
    waitingFor(s, context) {
      const peers = epochs.waitingFor(s.epochState, context);
      // If any peer could send the token, the node is shown as waiting only for the last known holder.
      return peers.length > 1 && s.location.at !== undefined && s.location.at !== selfOf(s) ? [s.location.at] : peers;
    },
    enter(s, context) {
      const { epoch } = s.epochState;
      if (epoch === undefined || epochs.enter?.(s.epochState, context) === undefined) return undefined;
      const count = s.location.count + 1;
      return [
        { ...s, location: { ...s.location, count } },
        { term: epoch, count },
      ];
    },
    // While a search is running, a token of a later epoch may exist.
    term: ({ epochState, reports }) => (reports === undefined ? epochState.epoch : undefined),
    expire(s, timer, context) {
      if (timer !== 'mutex.locate')
        return applyMove(s, epochs.expire?.(s.epochState, timer as T, context) ?? [s.epochState]);
      return s.reports === undefined ? askForSearch(s, context) : repeatSearch(s, context);
    },
    onSessionStart(s, peer, how, context) {
      const location = s.location.at === peer ? { ...s.location, ended: true } : s.location;
      const started = applyMove({ ...s, location }, epochs.onSessionStart(s.epochState, peer, how, context));
      return andThen(started, (next) => searchOrWait(next, context));
    },
    onLeaderChange: startSearch,
    onSuspicionChange: (s, peer, context) =>
      andThen(applyMove(s, epochs.onSuspicionChange?.(s.epochState, peer, context) ?? [s.epochState]), (next) =>
        searchOrWait(next, context),
      ),
  };

  function receive(s: State, from: NodeId, message: TokenLockMessage<M>, context: Context): Next {
    switch (message.kind) {
      case 'mutex.locate':
        return handleLocate(s, from, message as Extract<Upkeep, { kind: 'mutex.locate' }>, context);
      case 'mutex.report': {
        const report = message as Report;
        if (report.number === noSearch) return startSearch(s, context);
        if (s.reports === undefined || report.number !== s.searches) return [s];
        return concludeSearch({ ...s, reports: new Map(s.reports).set(from, report) }, context);
      }
      case 'mutex.renewed':
        return handleRenewed(s, message as Renewed, context);
      default:
        if (isSurplusCopy(s, message as WithEpoch<M>))
          return [s, { emit: { kind: 'mutex.refused', message: message.kind, from, why: 'duplicate' } }];
        return applyMove(
          recordArrival(s, message as WithEpoch<M>),
          epochs.receive(s.epochState, from, message as WithEpoch<M>, context),
        );
    }
  }

  /** Records the arrival of this epoch's token. Ignores any other message. */
  function recordArrival(s: State, message: WithEpoch<M>): State {
    if (!isCurrentToken(s, message)) return s;
    const { hop, count } = message;
    const accepted = { hop, copies: hop === s.accepted.hop ? s.accepted.copies + 1 : 1 };
    return { ...s, location: { hop, count, at: selfOf(s), ended: false }, accepted };
  }

  function isSurplusCopy(s: State, message: WithEpoch<M>): boolean {
    const { hop, copies } = s.accepted;
    return isCurrentToken(s, message) && (message.hop < hop || (message.hop === hop && copies >= maxCopies));
  }

  /** Applies a step of the lock. Each transfer of the token adds one hop. */
  function applyMove(s: State, move: Move<Epochs<S, M>, WithEpoch<M>, T>): Next {
    let { location } = s;
    const stamped = mapMessages(move, ({ to, message }) => {
      if (message.kind !== transfer) return message;
      location = { hop: location.hop + 1, count: location.count, at: to, ended: false, isUnreported: true };
      return { ...message, hop: location.hop, count: location.count };
    });
    return withState(stamped, { ...s, epochState: move[0], location });
  }

  /**
   * Handles the announcement of an epoch. If the announcement says that the token was sent to this node, the epoch
   * starts only once the token has arrived. The token may have gone to an earlier incarnation of this node.
   */
  function handleRenewed(s: State, { epoch, hop, at }: Renewed, context: Context): Next {
    const root = at === selfOf(s) ? findEarlyTransfer(s, epoch)?.from : at;
    return root === undefined ? [s] : begin(s, epoch, { hop, at: root, count: 0, ended: true }, context);
  }

  /** Restarts the lock in a later epoch. The token may have arrived before the announcement of its epoch. */
  function begin(s: State, epoch: Term, location: TokenLocation, context: Context): Next {
    const move = epochs.begin(s.epochState, epoch, location.at ?? epoch.node, context);
    if (move[0] === s.epochState) return [s];
    const earlyToken = findEarlyTransfer(s, epoch);
    const next: State = { ...s, epochState: { ...s.epochState, epoch }, location, accepted: noTransfer };
    return applyMove(earlyToken === undefined ? next : recordArrival(next, earlyToken.message), move);
  }

  /**
   * A node that follows a later leader does not answer an earlier leader. With the answer, the earlier leader might
   * regenerate the token.
   */
  function handleLocate(
    s: State,
    to: NodeId,
    { term, number }: Extract<Upkeep, { kind: 'mutex.locate' }>,
    { leader }: Context,
  ): Next {
    const isStale = leader !== undefined && compareTerms(term, leader.term) < 0;
    return isStale
      ? [s]
      : [
          { ...s, location: { ...s.location, isUnreported: false } },
          { to, message: reportOf(s, number) },
        ];
  }

  /**
   * The leader searches when its own view of a peer changes. A follower may notice the same crash or restart later, and
   * meanwhile send the token to that peer. If no search follows, that follower asks for one.
   */
  function searchOrWait(s: State, context: Context): Next {
    return context.leader?.id !== selfOf(s) && mayBeLostUnnoticed(s, context) ? [s, longWait] : startSearch(s, context);
  }

  function askForSearch(s: State, context: Context): Next {
    const { leader, isReachable } = context;
    if (leader?.id === selfOf(s) || !mayBeLostUnnoticed(s, context)) return [s];
    return leader !== undefined && isReachable(leader.id)
      ? [s, longWait, { to: leader.id, message: reportOf(s, noSearch) }]
      : [s, longWait];
  }

  /** The leader sends `mutex.locate` to every node that it does not suspect. */
  function startSearch(s: State, context: Context): Next {
    const { leader, suspects } = context;
    if (leader?.id !== selfOf(s)) return [{ ...s, reports: undefined }];
    const number = s.searches + 1;
    const message = { kind: 'mutex.locate', term: leader.term, number } as const;
    const queries: Effects = s.epochState.others.filter((id) => !suspects.has(id)).map((to) => ({ to, message }));
    const [next, ...effects] = concludeSearch({ ...s, searches: number, reports: new Map() }, context);
    return [
      next,
      ...queries,
      ...(next.reports === undefined ? [] : ([{ setTimer: 'mutex.locate', after: retryAfter }] as const)),
      ...effects,
    ];
  }

  /**
   * Repeats the question to the nodes that have not replied. Late replies still count: over lossy links, a search that
   * restarted each time would never finish.
   */
  function repeatSearch(s: State, context: Context): Next {
    const { leader, suspects } = context;
    const missing = s.epochState.others.filter((id) => !suspects.has(id) && s.reports?.has(id) === false);
    if (leader?.id !== selfOf(s) || missing.length === 0) return startSearch(s, context);
    const message = { kind: 'mutex.locate', term: leader.term, number: s.searches } as const;
    return [s, ...missing.map((to) => ({ to, message })), longWait];
  }

  /** Evaluates the search once all unsuspected nodes have replied, together with this node's own current knowledge. */
  function concludeSearch(s: State, context: Context): Next {
    const { reports } = s;
    const { leader, suspects } = context;
    if (
      reports === undefined ||
      leader === undefined ||
      s.epochState.others.some((id) => !suspects.has(id) && !reports.has(id))
    )
      return [s];
    const all = new Map(reports).set(selfOf(s), reportOf(s, s.searches));
    const { kind, last, reporter, suspectedLoss } = evaluateReports(all, suspects, s.suspectedLoss);
    const open = kind === 'open';
    const concluded: Next = open
      ? [{ ...s, suspectedLoss }]
      : [{ ...s, reports: undefined, suspectedLoss: undefined }, { clearTimer: 'mutex.locate' }];
    if (kind === 'lost' || last === undefined || reporter === undefined)
      return andThen(concluded, (next) => regenerate(next, last?.epoch ?? null, leader.term, context));
    if (suspectedLoss !== undefined) return concluded;
    return andThen(concluded, (next) => announce(next, last, reporter, all, context));
  }

  function regenerate(s: State, lostEpoch: Term | null, { incarnation }: Term, context: Context): Next {
    const at = selfOf(s);
    const epoch: Term = { number: (lostEpoch?.number ?? 0) + 1, node: at, incarnation };
    const announcements: Effects = s.epochState.others.map((to) => ({
      to,
      message: { kind: 'mutex.renewed', epoch, hop: 0, at },
    }));
    const event: Effects[number] = { emit: { kind: 'mutex.regenerated', term: epoch, instead: lostEpoch } };
    return andThen([s, event, ...announcements], (next) =>
      begin(next, epoch, { hop: 0, count: 0, at, ended: false }, context),
    );
  }

  /**
   * Announces the token's location to the nodes that are behind: they know no token, or only one of an earlier epoch.
   * For a token in transit, the announcement names the token's sender and the previous hop.
   *
   * If the token was sent to a node that is behind, only that node is notified. Its earlier incarnation may have passed
   * the token on. If other nodes then pointed to the sender as the holder, their pointers would form a cycle.
   */
  function announce(
    s: State,
    last: Report,
    reporter: NodeId,
    all: ReadonlyMap<NodeId, Report>,
    context: Context,
  ): Next {
    const { epoch, hop, at } = last;
    if (epoch === null || at === null) return [s];
    const behind = [...all]
      .filter(([, report]) => compareReports({ ...report, hop: 0 }, { ...last, hop: 0 }) < 0)
      .map(([id]) => id);
    const isReceiverBehind = behind.includes(at);
    const message: Renewed = {
      kind: 'mutex.renewed',
      epoch,
      ...(isReceiverBehind || at === reporter ? { hop, at } : { hop: hop - 1, at: reporter }),
    };
    const recipients = isReceiverBehind ? [at] : behind;
    const announcements: Effects = recipients.filter((id) => id !== selfOf(s)).map((to) => ({ to, message }));
    return andThen([s, ...announcements], (next) =>
      recipients.includes(selfOf(s)) ? handleRenewed(next, message, context) : [next],
    );
  }

  function andThen([s, ...effects]: Next, next: (s: State) => Next): Next {
    const [after, ...more] = next(s);
    return [after, ...effects, ...more];
  }
}

const mayBeLostUnnoticed = <S, M>(
  { location: { at, ended, isUnreported } }: RegenerationState<S, M>,
  { suspects }: Context,
): boolean => isUnreported === true && (ended || (at !== undefined && suspects.has(at)));

const reportOf = <S, M>(
  { epochState: { epoch }, location: { hop, at, ended } }: RegenerationState<S, M>,
  number: number,
): Report => ({
  kind: 'mutex.report',
  number,
  epoch: epoch ?? null,
  hop,
  at: at ?? null,
  ended,
});
