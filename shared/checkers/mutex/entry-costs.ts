/**
 * Checks the message cost of each entry into the critical section. A request, release or announcement counts towards
 * the entry of its sender. Any other message counts towards the entry of its receiver.
 *
 * An entry is checked once all its messages have been sent and received, and only if there was no change
 * (`Calm.changes`) since the request.
 */

import type { Cost } from '../../algorithms/locks/descriptor.ts';
import { quorumsOf } from '../../algorithms/locks/maekawa/quorums.ts';
import type { LamportTime } from '../../algorithms/logical-clocks/lamport.ts';
import type { Purpose } from '../../core/descriptor.ts';
import { compareTerms, type NodeId, type Term } from '../../core/protocol.ts';
import { clause } from '../../core/text/clause.ts';
import { type Duration, seconds, type TrueTime } from '../../core/time.ts';
import type { Requested } from '../../runtime/cluster-state.ts';
import type { EventOf } from '../../runtime/history.ts';
import type { Findings, Violation } from '../findings.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { maxOpenEntries } from '../limits.ts';
import { trackHandshakes } from './handshakes.ts';
import type { LockRun } from './run.ts';
import type { TokenTracker } from './tokens.ts';

interface EntryCost {
  readonly requested: Requested;
  /** The number of changes at the time of the request. Undefined if the entry is not to be checked. */
  changes: number | undefined;
  /** The number of messages sent and not yet received. */
  inTransit: number;
  /** How many of those are requests. */
  requestsInTransit: number;
  delivered: number;
  /**
   * The number of request messages that may not have been sent, because the sessions to their receivers had not
   * started. The token can arrive without these requests.
   */
  readonly unsent: number;
  entered: boolean;
  /** Whether a request was sent from inside the critical section. The node does not wait for the reply to that. */
  askedAfterEntry: boolean;
  exited: boolean;
  /**
   * The time of the exit. Before the exit, it is the time of the request. If events between the request and the exit
   * are missing, the count can be wrong.
   */
  until: TrueTime;
}

interface Totals {
  entries: number;
  messages: number;
  least: number;
  most: number;
  skipped: number;
}

const chargedToSender: readonly Purpose[] = ['request', 'release', 'announcement'];
/**
 * The time to recover after a lost token was regenerated. Within it, repeated requests are answered even if they are
 * forwarded, and every node learns of the new token.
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
  /**
   * For each node, the number (`count`) of the last lease that it asked to renew. The reply may arrive while the node
   * waits for its next lease.
   */
  const renewing = new Map<NodeId, number>();
  /**
   * The nodes that have had a lease from their current coordinator. A lease from an earlier coordinator is not renewed.
   */
  const granted = new Set<NodeId>();
  /** The size of each member's quorum with the member itself, in id order. Empty for a lock without quorums. */
  let quorumSizes: readonly number[] = [];
  const totals: Totals = { entries: 0, messages: 0, least: 0, most: 0, skipped: 0 };

  /**
   * An epoch is the lifetime of one token: a regenerated token starts a new epoch. A token of a past epoch serves no
   * request. A node that was paused during a regeneration still passes the old token on, and the receiver refuses it.
   */
  const isPastEpoch = (epoch: Term): boolean => compareTerms(epoch, tokens?.newest()?.epoch ?? epoch) < 0;

  /**
   * Adds the entry to `sums` and its violation to `violations`, if it is finished or disturbed. Returns whether it was.
   */
  function settle(entry: EntryCost, sums: Totals, violations: Violation[]): boolean {
    const isCheckable = entry.changes === observer.calm.changes && open.size <= maxOpenEntries;
    if (isCheckable && (!entry.exited || entry.inTransit > 0)) return false;
    if (isCheckable) checkEntry(entry, sums, violations);
    else if (entry.exited) sums.skipped += 1;
    return true;
  }

  function settleEntriesOf(node: NodeId): void {
    const violations: Violation[] = [];
    for (const entry of open)
      if (entry.requested.node === node && settle(entry, totals, violations)) open.delete(entry);
    for (const violation of violations) findings.record(violation);
  }

  function expectedCostOf(node: NodeId): Cost {
    const { ids } = cluster;
    if (descriptor.topology === 'quorums' && quorumSizes.length !== ids.length)
      quorumSizes = quorumsOf(quorums, ids).map((quorum, i) => new Set([ids[i], ...quorum]).size);
    return descriptor.cost(ids.length, {
      tree,
      quorum: quorumSizes[ids.indexOf(node)] ?? 1,
      coordinator: cluster.isLeader(node),
    });
  }

  function checkEntry({ requested, delivered, unsent, until }: EntryCost, sums: Totals, violations: Violation[]): void {
    const { exactly, each, least, most } = expectedCostOf(requested.node);
    const fits = exactly?.includes(delivered) ?? (delivered >= least && delivered <= most);
    if (!fits && delivered < most && delivered + unsent >= most) {
      sums.skipped += 1;
      return;
    }
    sums.entries += 1;
    sums.messages += delivered;
    sums.least += least;
    sums.most += most;
    if (each && !fits) {
      const description = clause`the message cost of an entry by ${cluster.name(requested.node)} was ${delivered}, expected ${exactly?.join(' or ') ?? `${least} to ${most}`}`;
      violations.push({ kind: 'wrong-count', at: until, since: requested.trueUs, description, proof: [requested] });
    }
  }

  /** Excludes the node's current request from the check. */
  function skipEntry(node: NodeId): void {
    const entry = current.get(node);
    if (entry !== undefined) entry.changes = undefined;
  }

  function handleRequest(event: Requested, node: NodeId, at: TrueTime): void {
    settleEntriesOf(node);
    const followsRegeneration =
      tokens?.wasRegenerated() === true && observer.calm.lastChangeAt > at - regenerationSettleTime;
    // A reply that the previous entry may still get would be counted for the wrong entry.
    const previous = tokens === undefined ? current.get(node) : undefined;
    const overtakes = previous !== undefined && (previous.requestsInTransit > 0 || previous.askedAfterEntry);
    if (overtakes) skipEntry(node);
    const changes = run.isHealthy() && !followsRegeneration && !overtakes ? observer.calm.changes : undefined;
    const unsent = tokens === undefined ? 0 : handshakes.missing(node, at);
    const entry = {
      requested: event,
      changes,
      inTransit: 0,
      requestsInTransit: 0,
      delivered: 0,
      unsent,
      entered: false,
      askedAfterEntry: false,
      exited: false,
      until: at,
    };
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

  /**
   * Assigns the message to the current request of its receiver if it is a reply, and otherwise to that of its sender.
   */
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
    if (purpose === 'request') {
      entry.requestsInTransit += 1;
      entry.askedAfterEntry = entry.entered;
    }
    if (ofSender.size > pruneAbove) prune(ofSender);
  }

  /** Forgets the messages of entries that are no longer open. A lost message would otherwise be kept for ever. */
  function prune(messages: Map<LamportTime, EntryCost>): void {
    for (const [lamport, entry] of messages) if (!open.has(entry)) messages.delete(lamport);
    pruneAbove = Math.max(pruneAbove, 2 * messages.size);
  }

  function handleReceived({ from, sentLamport, message }: EventOf<'message.received'>): void {
    const ofSender = inTransit.get(from);
    const entry = ofSender?.get(sentLamport);
    if (entry === undefined) return;
    ofSender?.delete(sentLamport);
    entry.inTransit -= 1;
    if (run.purposeOf(message.kind) === 'request') entry.requestsInTransit -= 1;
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
    'mutex.entered': ({ node, token }) => {
      const entry = current.get(node);
      if (entry !== undefined) entry.entered = true;
      // The transfer of a token from a past epoch was not counted.
      if (token !== null && isPastEpoch(token.term)) skipEntry(node);
    },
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
    /**
     * Totals of the checked entries. `least` and `most` are the means of the formula's limits, and `skipped` counts the
     * unchecked entries.
     */
    sum() {
      const sums = { ...totals };
      const ongoing: Violation[] = [];
      for (const entry of open) settle(entry, sums, ongoing);
      const n = Math.max(1, sums.entries);
      return { ...sums, least: sums.least / n, most: sums.most / n, requestsPerEntry: 1, ongoing };
    },
  };
}
