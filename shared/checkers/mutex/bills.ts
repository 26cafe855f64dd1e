/**
 * What each entry costs. A message belongs to the request that it serves: a grant, a reply or a token to its receiver, everything
 * else to its sender. An entry is judged once each of its messages has been seen to leave and to arrive, and only if
 * nothing happened to the cluster from its request on.
 */
import type { EventOf } from '../../history.ts';
import { quorumsOf } from '../../locks/maekawa/quorums.ts';
import type { Purpose } from '../../model/descriptor.ts';
import { compareTerms, type NodeId, type Term } from '../../protocol.ts';
import { type Duration, seconds } from '../../time.ts';
import type { Fold } from '../rule.ts';
import type { Findings } from '../verdict.ts';
import { greetings } from './greetings.ts';
import type { LockRun, Requested } from './run.ts';
import type { Tokens } from './tokens.ts';

interface Bill {
  readonly asked: Requested;
  /** How often anything had happened to the cluster by then; nothing where it is not to be judged. */
  disturbances: number | undefined;
  /** How many messages have left and not arrived. */
  onTheWay: number;
  delivered: number;
  /** So many requests may not have been sent, since their sessions had not begun. A token comes all the same. */
  readonly unsent: number;
  over: boolean;
}

const ofSender: readonly Purpose[] = ['request', 'release', 'announcement'];
/** Of more entries than this, what has not arrived of the first will not be told any more. */
const mostOpen = 500;
/** By then, a process that was asked again has answered, though the question was passed on, and everyone has heard of a new token. */
const answeredWithin: Duration = seconds(1);

export function bills(run: LockRun, findings: Findings, tokens: Tokens | undefined) {
  const { lock, about, observer, cluster } = run;
  const { tree, quorums } = lock;
  const open = new Set<Bill>();
  /** Of the last request of each process. */
  const current = new Map<NodeId, Bill>();
  /** By sender and the Lamport time of sending, whose entry each message on its way serves. */
  const onTheWay = new Map<string, Bill>();
  const sessions = greetings(run);
  /** By process, the count of the last lease that it asked to have renewed. The answer may come when it waits for the next one. */
  const renewing = new Map<NodeId, number>();
  /** Processes to which their present coordinator has granted a lease: one of the coordinator before is not renewed. */
  const granted = new Set<NodeId>();
  const sum = { entries: 0, messages: 0, least: 0, most: 0, spared: 0 };

  /** One of an epoch that is over serves nobody: a process that slept while the token was replaced hands it over, and it is refused. */
  const isPast = (epoch: Term): boolean => compareTerms(epoch, tokens?.newest()?.epoch ?? epoch) < 0;

  /** Judges what is over, of this process or of all, and of which no message is on its way any more; what was disturbed is not judged. */
  function settle(node?: NodeId): void {
    for (const bill of open) {
      if (node !== undefined && bill.asked.node !== node) continue;
      const isFair = bill.disturbances === observer.disturbances && open.size <= mostOpen;
      if (isFair && (!bill.over || bill.onTheWay > 0)) continue;
      open.delete(bill);
      if (isFair) judge(bill);
      else if (bill.over) sum.spared += 1;
    }
  }

  function judge({ asked, delivered, unsent }: Bill): void {
    const { ids } = cluster;
    const quorum = about.topology === 'quorums' ? (quorumsOf(quorums, ids)[ids.indexOf(asked.node)]?.length ?? 1) : 1;
    const { exactly, each, least, most } = about.cost(ids.length, { tree, quorum, coordinator: cluster.leaders.includes(asked.node) });
    const fits = exactly?.includes(delivered) ?? (delivered >= least && delivered <= most);
    if (!fits && delivered < most && delivered + unsent >= most) {
      sum.spared += 1;
      return;
    }
    sum.entries += 1;
    sum.messages += delivered;
    sum.least += least;
    sum.most += most;
    const says = `an entry of ${cluster.name(asked.node)} took ${delivered}, expected ${exactly?.join(' or ') ?? `${least} to ${most}`}`;
    if (each && !fits) findings.violated({ at: asked.trueUs, since: asked.trueUs, says, proof: [asked] });
  }

  /** What this process pays for its present request is not judged. */
  function spare(node: NodeId): void {
    const bill = current.get(node);
    if (bill !== undefined) bill.disturbances = undefined;
  }

  function ask(event: Requested): void {
    const { node, trueUs: at } = event;
    settle(node);
    const isAskedAnew = tokens?.isRenewed() === true && observer.disturbed > at - answeredWithin;
    const disturbances = run.isWhole() && !isAskedAnew ? observer.disturbances : undefined;
    const unsent = tokens === undefined ? 0 : sessions.missing(node, at);
    const bill = { asked: event, disturbances, onTheWay: 0, delivered: 0, unsent, over: false };
    open.add(bill);
    current.set(node, bill);
  }

  /** What renews a lease is no part of the forms: neither the question, nor the grant that answers it. */
  function isRenewal({ node, to, message }: EventOf<'message.sent'>, purpose: Purpose): boolean {
    if ((purpose !== 'renewal' && purpose !== 'lease') || !('count' in message)) return false;
    if (purpose === 'lease') granted.add(to);
    else if (granted.has(node)) renewing.set(node, message.count);
    return purpose === 'renewal' || renewing.get(to) === message.count;
  }

  /** A message serves the present request of the process that it goes to, where it is an answer, or else of its sender. */
  function send(event: EventOf<'message.sent'>): void {
    const { node, to, lamport, message } = event;
    sessions.on['message.sent'](event);
    const purpose = run.purposeOf(message.kind);
    if (purpose === undefined || isRenewal(event, purpose)) return;
    if (purpose === 'token' && 'epoch' in message && message.epoch !== null && isPast(message.epoch)) return;
    const bill = current.get(ofSender.includes(purpose) ? node : to);
    if (bill === undefined) return;
    onTheWay.set(`${node}/${lamport}`, bill);
    bill.onTheWay += 1;
  }

  function receive({ from, sentLamport }: EventOf<'message.received'>): void {
    const name = `${from}/${sentLamport}`;
    const bill = onTheWay.get(name);
    if (bill === undefined) return;
    onTheWay.delete(name);
    bill.onTheWay -= 1;
    bill.delivered += 1;
  }

  const on: Fold = {
    ...sessions.on,
    // The next coordinator counts its grants anew.
    'election.elected': ({ node }) => {
      granted.delete(node);
      renewing.delete(node);
    },
    'mutex.requested': ask,
    // Of a token that is worth nothing the way to its holder is not counted.
    'mutex.entered': ({ node, token }) => token !== null && isPast(token.term) && spare(node),
    // What was lost long before may hold up an answer, so that it is worth nothing, and another is asked for.
    'mutex.recovered': ({ node }) => spare(node),
    'mutex.exited': ({ node, request }) => {
      const bill = current.get(node);
      if (bill?.asked.request !== request) return;
      bill.over = true;
      if (!open.has(bill)) sum.spared += 1;
    },
    'message.sent': send,
    'message.received': receive,
  };
  return {
    on,
    /** What was paid, as far as it is judged: `least` and `most` are means of the closed forms, and `spared` entries are not judged. */
    sum() {
      settle();
      const n = Math.max(1, sum.entries);
      return { ...sum, least: sum.least / n, most: sum.most / n, begun: 1 };
    },
  };
}
