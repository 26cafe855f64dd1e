/**
 * One token in each epoch, held or on its way, however often its transfer is sent; no transfer is taken twice; and a new
 * one is made only where the old one is believed lost.
 *
 * A token of which the history does not tell how it was made is believed to be where it is seen first. One that arrives
 * counts as taken unless the receiver says in the same step that it refuses it. Only where the sender has crashed since nobody can tell: the token
 * may have come before its turn, and what was to come first is lost.
 */
import type { EventOf, HistoryEvent } from '../../history.ts';
import { compareTerms, formatTerm, type NodeId, type Term } from '../../protocol.ts';
import { later, type TrueTime } from '../../time.ts';
import type { Cause } from '../breaches.ts';
import { linkFaults, restsOf } from '../rests.ts';
import type { Rule } from '../rule.ts';
import { type LockRun, recoveryTime } from './run.ts';

interface Made {
  readonly event: EventOf<'mutex.regenerated'>;
  /** Whom its maker heard then. */
  readonly heard: ReadonlySet<NodeId>;
}
interface Place {
  readonly epoch: Term;
  readonly hop: number;
  /** Who has it; nobody while it is on its way, or where it was lost. */
  readonly holder: NodeId | undefined;
  readonly sender: NodeId;
  /** Which start of its sender handed it over; none once its holder has used it. */
  readonly start: number | undefined;
  /** When it came there, or was handed over. */
  readonly since: TrueTime;
  /** How this token came to be, as far as that was told. */
  readonly made: Made | undefined;
}
type Arrived = EventOf<'message.received' | 'mutex.recovered'>;

export interface Tokens extends Rule {
  /** Where the token of the newest epoch is. */
  readonly newest: () => Place | undefined;
  /** Whether one was made after the first. */
  readonly isRenewed: () => boolean;
  /**
   * Where there are two at once, their lines part somewhere, each token being made in the place of one that was taken for lost: of the line of
   * `a`, the first that is not of the line of `b`.
   */
  readonly apart: (a: Term | undefined, b: Term | undefined) => Made | undefined;
}

const mostTold = 3;

/**
 * What may have hidden from the maker of a token that `holder` had one since `since`: what befell the two. Right after it had come there, the process that
 * had it before may have been the one that was hidden.
 */
export function hiding({ event: { node, trueUs: at }, heard }: Made, holder: NodeId, since: TrueTime): Cause {
  const isKnown = later(since, recoveryTime) < at && heard.has(holder);
  return { at, since: at, ...(isKnown ? { of: [holder, node] } : { about: [node] }) };
}

export function trackTokens({ lock, observer, cluster, purposeOf }: LockRun): Tokens {
  const findings = observer.findings('mutex.census', []);
  const places = new Map<string, Place>();
  const renewals: string[] = [];
  /** By receiver, what came last and has not been refused yet. */
  const arrived = new Map<NodeId, Arrived>();
  let transfers = 0;

  const placeOf = (epoch: Term): Place | undefined => places.get(formatTerm(epoch));
  const put = (place: Place): void => void places.set(formatTerm(place.epoch), place);
  const newest = (): Place | undefined => [...places.values()].toSorted((a, b) => compareTerms(b.epoch, a.epoch))[0];
  const where = ({ holder, sender }: Place): string =>
    holder === undefined ? `on its way from ${cluster.name(sender)}` : `with ${cluster.name(holder)}`;
  const broke = (event: HistoryEvent, what: string): boolean =>
    findings.broke(event, `${cluster.name(event.node)} ${what}`, { or: linkFaults(lock, event.trueUs) });
  /** One of the lock before may still be on its way. */
  const tokenIn = ({ message }: Arrived | EventOf<'message.sent'>): Pick<Place, 'epoch' | 'hop'> | undefined => {
    const isOwn = purposeOf(message.kind) === 'token';
    return isOwn && 'hop' in message && 'epoch' in message && message.epoch !== null ? { epoch: message.epoch, hop: message.hop } : undefined;
  };

  /** What arrived was taken, unless the very next thing that its receiver says is that it refuses it. */
  function settle(event: HistoryEvent): void {
    for (const [node, arrival] of arrived) {
      if (node !== event.node && arrival.trueUs === event.trueUs) continue;
      arrived.delete(node);
      const isRefused =
        event.kind === 'mutex.refused' && event.node === node && event.from === arrival.from && event.message === arrival.message.kind;
      if (!isRefused) take(arrival);
    }
  }

  function take(event: Arrived): void {
    const token = tokenIn(event);
    if (token === undefined) return;
    const { node, from: sender, trueUs: since } = event;
    const { hop } = token;
    const place = placeOf(token.epoch);
    transfers += 1;
    if (place !== undefined && (hop < place.hop || (hop === place.hop && place.holder !== undefined)))
      broke(event, `took transfer ${hop} of token ${formatTerm(token.epoch)} again, which is ${where(place)}`);
    else put({ ...token, holder: node, sender, start: place?.hop === hop ? place.start : cluster.up.get(sender), since, made: place?.made });
  }

  /** Sent for the first time by its holder, and then again until it is acknowledged. */
  function send(event: EventOf<'message.sent'>): void {
    const token = tokenIn(event);
    if (token === undefined) return;
    const { node: sender, incarnation: start, trueUs: since } = event;
    const place = placeOf(token.epoch);
    if (place !== undefined && place.hop >= token.hop && (place.sender === sender || place.hop > token.hop)) return;
    if (place !== undefined && (place.holder !== sender || token.hop !== place.hop + 1))
      broke(event, `handed over token ${formatTerm(token.epoch)}, which is ${where(place)}`);
    put({ ...token, holder: undefined, sender, start, since, made: place?.made });
  }

  /** A token that is in the hands of somebody who lives is lost only to those who are wrong about that. */
  function make(event: EventOf<'mutex.regenerated'>): void {
    const { node, term: epoch, instead, trueUs: since } = event;
    if (placeOf(epoch) !== undefined) broke(event, `made a second token of epoch ${formatTerm(epoch)}`);
    const made = { event, heard: new Set([...cluster.opinionsOf(node)].flatMap(([id, opinion]) => (opinion === 'trusted' ? [id] : []))) };
    const last = newest();
    // Of a later one that is made up for, which was made where nobody was heard, we do not know who had it.
    const isLast = last !== undefined && (instead === null || compareTerms(instead, last.epoch) <= 0);
    if (isLast && last.holder !== undefined && !isUnsure(last)) {
      const hidden = observer.breaches.before(restsOf(lock).safety, hiding(made, last.holder, last.since));
      if (hidden === undefined) broke(event, `made a token although ${cluster.name(last.holder)} has one, and nobody suspects it`);
    }
    if (instead !== null && renewals.length < mostTold)
      renewals.push(`regenerated by ${cluster.name(node)}, term ${formatTerm(instead)} -> ${formatTerm(epoch)}`);
    put({ epoch, hop: 0, holder: node, sender: node, start: undefined, since, made });
  }

  /** Nothing shows that its holder has taken it, and the process that handed it over has crashed since. */
  const isUnsure = ({ start, sender }: Place): boolean => start !== undefined && cluster.up.get(sender) !== start;

  /** How a token was made, and each of those in whose place it is, the last first. */
  function lineOf(epoch: Term | null): readonly Made[] {
    const line: Made[] = [];
    for (let next = epoch; next !== null; ) {
      const made = placeOf(next)?.made;
      if (made === undefined || line.includes(made)) break;
      line.push(made);
      next = made.event.instead;
    }
    return line;
  }

  const leave = ({ node }: HistoryEvent): void => {
    for (const place of places.values()) if (place.holder === node) put({ ...place, holder: undefined });
  };
  const arrive = (event: Arrived): void => {
    if (tokenIn(event) !== undefined) arrived.set(event.node, event);
  };

  return {
    on: {
      each: settle,
      'node.started': leave,
      'node.stopped': leave,
      'message.sent': send,
      'message.received': arrive,
      'mutex.recovered': arrive,
      'mutex.regenerated': make,
      'mutex.entered': (event) => {
        const place = event.token === null ? undefined : placeOf(event.token.term);
        if (place !== undefined && place.holder !== event.node) broke(event, `entered without the token, which is ${where(place)}`);
        else if (place !== undefined) put({ ...place, start: undefined });
      },
    },
    verdicts(at) {
      const told = `tokens: one in each of ${places.size} epochs, handed over ${transfers} times${findings.unless(', never taken twice')}`;
      return findings.verdicts(at, places.size, [told, ...renewals].join('; '));
    },
    newest,
    isRenewed: () => places.size > 1,
    apart(a, b) {
      const others = lineOf(b ?? null);
      return lineOf(a ?? null).findLast((made) => !others.includes(made));
    },
  };
}
