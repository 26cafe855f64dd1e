/**
 * Checks the message cost of each entry into the critical section. A request, release or announcement counts towards the entry of its sender. Any
 * other message counts towards the entry of its receiver.
 *
 * An entry is checked once all its messages have been sent and received, and only if there was no disturbance since the request. A disturbance is any
 * fault or change in the cluster, such as a start, a stop, a lost message, a suspicion or a new leader.
 */
import type { EventOf } from '../../history.ts';
import type { Cost } from '../../locks/descriptor.ts';
import { quorumsOf } from '../../locks/maekawa/quorums.ts';
import type { LamportTime } from '../../logical/lamport.ts';
import type { Purpose } from '../../model/descriptor.ts';
import { compareTerms, type NodeId, type Term } from '../../protocol.ts';
import { type Duration, seconds, type TrueTime } from '../../time.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import type { Findings } from '../verdict.ts';
import { trackHandshakes } from './handshakes.ts';
import type { LockRun, Requested } from './run.ts';
import type { TokenTracker } from './tokens.ts';

interface EntryCost {
  readonly requested: Requested;
  /** The disturbance count at the time of the request. Undefined if the entry is not to be checked. */
  disturbances: number | undefined;
  /** The number of messages sent and not yet received. */
  inTransit: number;
  delivered: number;
  /**
   * The number of request messages that may not have been sent, because the sessions (reliable channels) to their receivers had not started. The
   * token can arrive without these requests.
   */
  readonly unsent: number;
  exited: boolean;
  /**
   * The time of the exit. Before the exit, it is the time of the request. If events between the request and the exit are missing, the count can be
   * wrong.
   */
  until: TrueTime;
}

const chargedToSender: readonly Purpose[] = ['request', 'release', 'announcement'];
/** The maximum number of entries that wait to be checked. If there are more, the missing events of the oldest entries are assumed to be lost. */
const maxOpen = 500;
/**
 * The time to recover after a lost token was regenerated. Within it, repeated requests are answered even if they are forwarded, and every node learns
 * of the new token.
 */
const regenerationSettleTime: Duration = seconds(1);

export function trackEntryCosts(run: LockRun, findings: Findings, tokens: TokenTracker | undefined) {
  const { lock, descriptor, observer, cluster } = run;
  const { tree, quorums } = lock;
  const open = new Set<EntryCost>();
  /** The entry of each node's latest request. */
  const current = new Map<NodeId, EntryCost>();
  /** The entry that each message in transit serves, by sender and Lamport send time. */
  const inTransit = new Map<NodeId, Map<LamportTime, EntryCost>>();
  /** How many messages of one sender may be in `inTransit` before those that cannot matter are removed. */
  let pruneAbove = 256;
  const handshakes = trackHandshakes();
  /** For each node, the number (`count`) of the last lease that it asked to renew. The reply may arrive while the node waits for its next lease. */
  const renewing = new Map<NodeId, number>();
  /** The nodes that have had a lease from their current coordinator. A lease from an earlier coordinator is not renewed. */
  const granted = new Set<NodeId>();
  /** The size of each member's quorum, in id order. Empty for a lock without quorums. */
  let quorumSizes: readonly number[] = [];
  const totals = { entries: 0, messages: 0, least: 0, most: 0, skipped: 0 };

  /**
   * An epoch is the lifetime of one token: a regenerated token starts a new epoch. A token of a past epoch serves no request. A node that was paused
   * during a regeneration still passes the old token on, and the receiver refuses it.
   */
  const isPastEpoch = (epoch: Term): boolean => compareTerms(epoch, tokens?.newest()?.epoch ?? epoch) < 0;

  /** Checks the finished entries that have no message in transit, for one node or for all. Disturbed entries are skipped. */
  function settle(node?: NodeId): void {
    for (const entry of open) {
      if (node !== undefined && entry.requested.node !== node) continue;
      const isCheckable = entry.disturbances === observer.disturbances && open.size <= maxOpen;
      if (isCheckable && (!entry.exited || entry.inTransit > 0)) continue;
      open.delete(entry);
      if (isCheckable) checkEntry(entry);
      else if (entry.exited) totals.skipped += 1;
    }
  }

  function expectedCostOf(node: NodeId): Cost {
    const { ids } = cluster;
    if (descriptor.topology === 'quorums' && quorumSizes.length !== ids.length) quorumSizes = quorumsOf(quorums, ids).map(({ length }) => length);
    return descriptor.cost(ids.length, { tree, quorum: quorumSizes[ids.indexOf(node)] ?? 1, coordinator: cluster.isLeader(node) });
  }

  function checkEntry({ requested, delivered, unsent, until }: EntryCost): void {
    const { exactly, each, least, most } = expectedCostOf(requested.node);
    const fits = exactly?.includes(delivered) ?? (delivered >= least && delivered <= most);
    if (!fits && delivered < most && delivered + unsent >= most) {
      totals.skipped += 1;
      return;
    }
    totals.entries += 1;
    totals.messages += delivered;
    totals.least += least;
    totals.most += most;
    if (each && !fits) {
      const description = `the message cost of an entry by ${cluster.name(requested.node)} was ${delivered}, expected ${exactly?.join(' or ') ?? `${least} to ${most}`}`;
      findings.record({ at: until, since: requested.trueUs, description, proof: [requested] });
    }
  }

  /** Excludes the node's current request from the check. */
  function skipEntry(node: NodeId): void {
    const entry = current.get(node);
    if (entry !== undefined) entry.disturbances = undefined;
  }

  function handleRequest(event: Requested, node: NodeId, at: TrueTime): void {
    settle(node);
    const followsRegeneration = tokens?.wasRegenerated() === true && observer.lastDisturbanceAt > at - regenerationSettleTime;
    const disturbances = run.isHealthy() && !followsRegeneration ? observer.disturbances : undefined;
    const unsent = tokens === undefined ? 0 : handshakes.missing(node, at);
    const entry = { requested: event, disturbances, inTransit: 0, delivered: 0, unsent, exited: false, until: at };
    open.add(entry);
    current.set(node, entry);
  }

  /** Lease renewals are not part of the cost formula: neither the renewal request nor the grant that answers it. */
  function isRenewal(node: NodeId, to: NodeId, message: EventOf<'message.sent'>['message'], purpose: Purpose): boolean {
    if ((purpose !== 'renewal' && purpose !== 'lease') || !('count' in message)) return false;
    if (purpose === 'lease') granted.add(to);
    else if (granted.has(node)) renewing.set(node, message.count);
    return purpose === 'renewal' || renewing.get(to) === message.count;
  }

  /** Assigns the message to the current request of its receiver if it is a reply, and otherwise to that of its sender. */
  function handleSent(event: EventOf<'message.sent'>, node: NodeId): void {
    const { to, lamport, message } = event;
    const purpose = run.purposeOf(message.kind);
    if (purpose === undefined) return;
    if (tokens !== undefined) handshakes.confirm(node, to);
    if (isRenewal(node, to, message, purpose)) return;
    if (purpose === 'token' && 'epoch' in message && message.epoch !== null && isPastEpoch(message.epoch)) return;
    const entry = current.get(chargedToSender.includes(purpose) ? node : to);
    if (entry === undefined) return;
    const ofSender = inTransit.get(node) ?? new Map<LamportTime, EntryCost>();
    inTransit.set(node, ofSender.set(lamport, entry));
    entry.inTransit += 1;
    if (ofSender.size > pruneAbove) prune(ofSender);
  }

  /** Forgets the messages of entries that are no longer open. A lost message would otherwise be kept for ever. */
  function prune(messages: Map<LamportTime, EntryCost>): void {
    for (const [lamport, entry] of messages) if (!open.has(entry)) messages.delete(lamport);
    pruneAbove = Math.max(pruneAbove, 2 * messages.size);
  }

  function handleReceived({ from, sentLamport }: EventOf<'message.received'>): void {
    const ofSender = inTransit.get(from);
    const entry = ofSender?.get(sentLamport);
    if (entry === undefined) return;
    ofSender?.delete(sentLamport);
    entry.inTransit -= 1;
    entry.delivered += 1;
  }

  const on: EventHandlers = {
    ...handshakes.on,
    // A new coordinator numbers its grants from the beginning again.
    'election.elected': ({ node }) => {
      granted.delete(node);
      renewing.delete(node);
    },
    'mutex.requested': handleRequest,
    // Skip entries made with a token from a past epoch, because that token's transfer was not counted.
    'mutex.entered': ({ node, token }) => token !== null && isPastEpoch(token.term) && skipEntry(node),
    // A message that was lost much earlier can delay a grant. The node then discards that grant and requests another.
    'mutex.recovered': ({ node }) => skipEntry(node),
    'mutex.exited': ({ node, request, trueUs }) => {
      const entry = current.get(node);
      if (entry?.requested.request !== request) return;
      entry.exited = true;
      entry.until = trueUs;
      if (!open.has(entry)) totals.skipped += 1;
    },
    readsMessage: run.isCounted,
    'message.sent': handleSent,
    'message.received': handleReceived,
  };
  return {
    on,
    /** Totals of the checked entries. `least` and `most` are the means of the formula's limits, and `skipped` counts the unchecked entries. */
    sum() {
      settle();
      const n = Math.max(1, totals.entries);
      return { ...totals, least: totals.least / n, most: totals.most / n, requestsPerEntry: 1 };
    },
  };
}
