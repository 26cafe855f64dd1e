/**
 * That there is one token, whichever lock it belongs to. A token disappears with the process that has it. One authority, the leader, asks
 * everyone for it whenever a process may have crashed, and makes the next one where it is lost (Misra's two tokens, each of which notices the
 * loss of the other, are the alternative). The next one is of a higher epoch, in which the lock begins anew, and every token of an earlier one
 * is refused: so a process that was merely paused while it was given up comes back with a token that is worth nothing. It may even be inside,
 * and stays there; its late write is refused by the ledger, since the epoch is part of the fencing token.
 */
import { compareTerms, type NodeId, type Term } from '../../protocol.ts';
import { type Duration, sum } from '../../time.ts';
import { type Dated, type Epochs, inEpochs } from '../epochs.ts';
import type { Context, Lock, LockEffect, Move } from '../lock.ts';
import type { Report, Upkeep } from './messages.ts';
import { compareReports, findingOf } from './token-loss.ts';

interface Message {
  readonly kind: string;
}
interface Transfer {
  readonly hop: number;
  readonly count: number;
}
type Renewed = Extract<Upkeep, { kind: 'mutex.renewed' }>;
type Said<M> = Dated<M> | Upkeep;

/** The last that is known of the token of this epoch: at which hop it was at whom. */
interface Place extends Transfer {
  readonly at: NodeId | undefined;
  /** This process did not hand it over there, or the session in which it did has ended: it is not on its way. */
  readonly ended: boolean;
}
export interface HandOver<S, M> {
  readonly runs: Epochs<S, M>;
  readonly place: Place;
  /** How many searches were begun; and what was answered to the last, where it is not over. */
  readonly searches: number;
  readonly reports: ReadonlyMap<NodeId, Report> | undefined;
  readonly doubt: string | undefined;
}

/** `transfer` is the kind of the message that hands the token over; a search that is not over is repeated after `again`. */
export function oneToken<S, M extends Message, T extends string>(
  lock: Lock<S, M, T>,
  transfer: M['kind'],
  again: Duration,
): Lock<HandOver<S, M>, Said<M>, T | 'mutex.locate'> {
  type State = HandOver<S, M>;
  type Next = Move<State, Said<M>, T | 'mutex.locate'>;
  type Effects = readonly LockEffect<Said<M>, T | 'mutex.locate'>[];
  const epochs = inEpochs(lock);
  const selfOf = ({ runs }: State): NodeId => runs.self;
  const isTransfer = (message: Said<M>): message is Dated<M> & Transfer => message.kind === transfer;
  const earlyTransfer = ({ runs }: State, epoch: Term) =>
    runs.early.findLast(({ message }) => isTransfer(message) && compareTerms(message.epoch, epoch) === 0);

  return {
    init: (self, others, root) => ({
      runs: epochs.init(self, others, root),
      place: { hop: 0, count: 0, at: undefined, ended: false },
      searches: 0,
      reports: undefined,
      doubt: undefined,
    }),
    request: (s, time, here) => handed(s, epochs.request(s.runs, time, here)),
    receive,
    release: (s, here) => handed(s, epochs.release(s.runs, here)),
    awaits(s, here) {
      const of = epochs.awaits(s.runs, here);
      // A process that waits for the token wherever it is waits for the one that has it.
      return of.length > 1 && s.place.at !== undefined && s.place.at !== selfOf(s) ? [s.place.at] : of;
    },
    enter(s, here) {
      const { epoch } = s.runs;
      if (epoch === undefined || epochs.enter?.(s.runs, here) === undefined) return undefined;
      const count = s.place.count + 1;
      return [
        { ...s, place: { ...s.place, count } },
        { term: epoch, count },
      ];
    },
    // While a search is not over, there may be a token of a later epoch.
    term: ({ runs, reports }) => (reports === undefined ? runs.epoch : undefined),
    expire: (s, timer, here) => (timer === 'mutex.locate' ? repeat(s, here) : handed(s, epochs.expire?.(s.runs, timer as T, here) ?? [s.runs])),
    met(s, peer, how, here) {
      const place = s.place.at === peer ? { ...s.place, ended: true } : s.place;
      return and(handed({ ...s, place }, epochs.met(s.runs, peer, how, here)), (next) => take(next, here));
    },
    led: take,
    judged: (s, peer, here) => and(handed(s, epochs.judged?.(s.runs, peer, here) ?? [s.runs]), (next) => take(next, here)),
  };

  function receive(s: State, from: NodeId, message: Said<M>, here: Context): Next {
    switch (message.kind) {
      case 'mutex.locate':
        return answer(s, from, message as Extract<Upkeep, { kind: 'mutex.locate' }>, here);
      case 'mutex.report': {
        const report = message as Report;
        if (s.reports === undefined || report.number !== s.searches) return [s];
        return conclude({ ...s, reports: new Map(s.reports).set(from, report) }, here);
      }
      case 'mutex.renewed':
        return learnPlace(s, message as Renewed, here);
      default:
        return handed(arrived(s, message as Dated<M>), epochs.receive(s.runs, from, message as Dated<M>, here));
    }
  }

  /** A token of this epoch has come. */
  function arrived(s: State, message: Dated<M>): State {
    if (!isTransfer(message) || s.runs.epoch === undefined || compareTerms(message.epoch, s.runs.epoch) !== 0) return s;
    const { hop, count } = message;
    return { ...s, place: { hop, count, at: selfOf(s), ended: false } };
  }

  /** What the lock does; where it hands the token over, that is one more hop. */
  function handed(s: State, [runs, ...effects]: Move<Epochs<S, M>, Dated<M>, T>): Next {
    let { place } = s;
    const said = effects.map((effect) => {
      if (!('to' in effect) || effect.message.kind !== transfer) return effect;
      place = { hop: place.hop + 1, count: place.count, at: effect.to, ended: false };
      return { to: effect.to, message: { ...effect.message, hop: place.hop, count: place.count } };
    });
    return [{ ...s, runs, place }, ...said];
  }

  /** A process that is told that the token was handed to itself begins only if it has come: it may have gone to an earlier start. */
  function learnPlace(s: State, { epoch, hop, at }: Renewed, here: Context): Next {
    const root = at === selfOf(s) ? earlyTransfer(s, epoch)?.from : at;
    return root === undefined ? [s] : begin(s, epoch, { hop, at: root, count: 0, ended: true }, here);
  }

  /** The lock begins anew with the token of a later epoch, which may have come before the news of it. */
  function begin(s: State, epoch: Term, place: Place, here: Context): Next {
    const runs = epochs.begin(s.runs, epoch, place.at ?? epoch.node, here);
    if (runs[0] === s.runs) return [s];
    const came = earlyTransfer(s, epoch);
    const next: State = { ...s, runs: { ...s.runs, epoch }, place };
    return handed(came === undefined ? next : arrived(next, came.message), runs);
  }

  /** A process that follows a later leader has nothing to say to an earlier one, which might make a token of it. */
  function answer(s: State, to: NodeId, { term, number }: Extract<Upkeep, { kind: 'mutex.locate' }>, { leader }: Context): Next {
    const isPast = leader !== undefined && compareTerms(term, leader.term) < 0;
    return isPast ? [s] : [s, { to, message: reportOf(s, number) }];
  }

  /** The leader asks everyone who is not suspected. */
  function take(s: State, here: Context): Next {
    const { leader, suspects } = here;
    if (leader?.id !== selfOf(s)) return [{ ...s, reports: undefined }];
    const number = s.searches + 1;
    const message = { kind: 'mutex.locate', term: leader.term, number } as const;
    const asked: Effects = s.runs.others.filter((id) => !suspects.has(id)).map((to) => ({ to, message }));
    const [next, ...effects] = conclude({ ...s, searches: number, reports: new Map() }, here);
    return [next, ...asked, ...(next.reports === undefined ? [] : ([{ set: 'mutex.locate', after: again }] as const)), ...effects];
  }

  /** Answers that are late count all the same: a search that began anew each time would never end over links that lose much. */
  function repeat(s: State, here: Context): Next {
    const { leader, suspects } = here;
    const missing = s.runs.others.filter((id) => !suspects.has(id) && s.reports?.has(id) === false);
    if (leader?.id !== selfOf(s) || missing.length === 0) return take(s, here);
    const message = { kind: 'mutex.locate', term: leader.term, number: s.searches } as const;
    return [s, ...missing.map((to) => ({ to, message })), { set: 'mutex.locate', after: sum(again, again, again, again) }];
  }

  /** Once everyone has answered: what this process itself knows counts as of now. */
  function conclude(s: State, here: Context): Next {
    const { reports } = s;
    const { leader, suspects } = here;
    if (reports === undefined || leader === undefined || s.runs.others.some((id) => !suspects.has(id) && !reports.has(id))) return [s];
    const all = new Map(reports).set(selfOf(s), reportOf(s, s.searches));
    const { kind, last, by, doubt } = findingOf(all, suspects, s.doubt);
    const open = kind === 'open';
    const concluded: Next = open ? [{ ...s, doubt }] : [{ ...s, reports: undefined, doubt: undefined }, { clear: 'mutex.locate' }];
    if (kind === 'lost' || last === undefined || by === undefined)
      return and(concluded, (next) => regenerate(next, last?.epoch ?? null, leader.term, here));
    if (doubt !== undefined) return concluded;
    return and(concluded, (next) => announce(next, last, by, all, here));
  }

  function regenerate(s: State, instead: Term | null, { incarnation }: Term, here: Context): Next {
    const at = selfOf(s);
    const epoch: Term = { number: (instead?.number ?? 0) + 1, node: at, incarnation };
    const news: Effects = s.runs.others.map((to) => ({ to, message: { kind: 'mutex.renewed', epoch, hop: 0, at } }));
    const made = { tell: { kind: 'mutex.regenerated', term: epoch, instead } } as const;
    return and([s, made, ...news], (next) => begin(next, epoch, { hop: 0, count: 0, at, ended: false }, here));
  }

  /**
   * Those who know of no token, or of an earlier one, are told where it is; one that is on its way was with its sender one hop before. Where it was
   * handed to one of them, only that one is told: an earlier start of it may have passed the token on, and pointers to the sender would form a circle.
   */
  function announce(s: State, last: Report, by: NodeId, all: ReadonlyMap<NodeId, Report>, here: Context): Next {
    const { epoch, hop, at } = last;
    if (epoch === null || at === null) return [s];
    const behind = [...all].filter(([, report]) => compareReports({ ...report, hop: 0 }, { ...last, hop: 0 }) < 0).map(([id]) => id);
    const isUnsure = behind.includes(at);
    const message: Renewed = { kind: 'mutex.renewed', epoch, ...(isUnsure || at === by ? { hop, at } : { hop: hop - 1, at: by }) };
    const told = isUnsure ? [at] : behind;
    const news: Effects = told.filter((id) => id !== selfOf(s)).map((to) => ({ to, message }));
    return and([s, ...news], (next) => (told.includes(selfOf(s)) ? learnPlace(next, message, here) : [next]));
  }

  function and([s, ...effects]: Next, next: (s: State) => Next): Next {
    const [after, ...more] = next(s);
    return [after, ...effects, ...more];
  }
}

const reportOf = <S, M>({ runs: { epoch }, place: { hop, at, ended } }: HandOver<S, M>, number: number): Report => ({
  kind: 'mutex.report',
  number,
  epoch: epoch ?? null,
  hop,
  at: at ?? null,
  ended,
});
