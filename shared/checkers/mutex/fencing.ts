/**
 * Checks fencing: the ledger never accepts a lower fencing token than before, and no token serves two critical
 * sections. This is the only guarantee that still holds if the lock's holder is paused beyond the end of its lease. It
 * assumes only that the ledger compares tokens and persists the highest.
 *
 * A refused write is fencing at work. Even the last node to enter can be refused, because the ledger may know a higher
 * token from a second leader or from before a crash. The lock then restarts, and issues higher tokens. If the refusals
 * continue in a calm cluster, no node can use the lock, which violates `mutex.progress`.
 */

import { compareTokens, describeToken, type FencingToken, type NodeId } from '../../core/protocol.ts';
import { clause } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { Entered } from '../../runtime/cluster-state.ts';
import type { EventOf } from '../../runtime/history.ts';
import type { Findings, Violation } from '../findings.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { maxRefusalsWithLoss } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import type { Verdict } from '../verdict.ts';
import { isWriteOf } from './run.ts';

interface AcceptedWrite {
  readonly generation: number;
  readonly token: FencingToken;
  readonly event: EventOf<'ledger.accepted'>;
}

const isSameSection = (a: EventOf<'ledger.accepted'>, b: EventOf<'ledger.accepted'>): boolean =>
  a.from === b.from && a.start === b.start && a.request === b.request;

/** `progress` receives the refusals that do not end in time. */
export function checkFencing(observer: Observer, progress: Findings) {
  const { cluster, calm, faults, limits } = observer;
  const findings = observer.createFindings('mutex.fencing', ['fencing', 'stable-storage']);
  /** Each node's latest entry. `last` is the latest entry of any node. */
  const entered = new Map<NodeId, Entered>();
  let last: Entered | undefined;
  let highest: AcceptedWrite | undefined;
  /** The latest refusal of the last node to enter. */
  let refusal: EventOf<'ledger.refused'> | undefined;
  /** The entries that were refused in a row in a calm cluster, and the time of the first refusal. */
  let refusing: { readonly since: TrueTime; count: number; violation?: Violation } | undefined;
  let accepted = 0;
  let refused = 0;

  function handleAccepted(event: EventOf<'ledger.accepted'>, token: FencingToken): void {
    accepted += 1;
    const entry = entered.get(event.from);
    const isOwn = entry !== undefined && isWriteOf(event, entry);
    const generation = isOwn ? entry.generation : (highest?.generation ?? 0);
    const order = highest === undefined ? 1 : generation - highest.generation || compareTokens(token, highest.token);
    const isShared = order === 0 && highest !== undefined && !isSameSection(highest.event, event);
    if (order < 0 || event.stale) recordViolation(event, token, 'stale');
    else if (isShared) recordViolation(event, token, 'shared');
    if (order > 0) highest = { generation, token, event };
  }

  /** Records a write whose token is stale, or has served another critical section. */
  function recordViolation(event: EventOf<'ledger.accepted'>, token: FencingToken, problem: 'stale' | 'shared'): void {
    const name = cluster.name(event.from);
    const before = highest === undefined ? 'a higher one' : describeToken(highest.token);
    const description =
      problem === 'stale' || highest === undefined
        ? clause`the ledger accepted fencing token ${describeToken(token)} from ${name} after ${before}`
        : clause`fencing token ${before} was used by both ${cluster.name(highest.event.from)} and ${name}`;
    findings.recordEvent(event, problem === 'stale' ? 'out-of-order' : 'conflict', description, {
      after: highest?.event,
    });
  }

  function handleRefused(event: EventOf<'ledger.refused'>): void {
    refused += 1;
    if (last === undefined || !isWriteOf(event, last) || (refusal !== undefined && isWriteOf(refusal, last))) return;
    refusal = event;
    const { trueUs: at } = event;
    // A leader restarts the lock only if a majority is up.
    const canRestart = (since: TrueTime): boolean =>
      cluster.live.length * 2 > cluster.members.size && calm.findDisturbance('led', { since, at }) === undefined;
    if (refusing === undefined || !canRestart(refusing.since)) refusing = { since: at, count: 0 };
    refusing.count += 1;
    const { since, count } = refusing;
    if (at - since <= limits.aftermath || (faults.findLoss({ since, at }) && count <= maxRefusalsWithLoss)) return;
    const seen = event.highest === null ? 'a higher one' : describeToken(event.highest);
    const description = `the ledger keeps refusing the fencing token of the last node to enter, because it has seen ${seen}`;
    refusing.violation = { kind: 'late', at, since, calm: 'led', description, proof: [last, event] };
    progress.record(refusing.violation);
  }

  const on: EventHandlers = {
    'mutex.entered': (event) => {
      entered.set(event.node, event);
      last = event;
    },
    'ledger.refused': handleRefused,
    'ledger.accepted': (event) => {
      refusing = undefined;
      if (event.token !== null) handleAccepted(event, event.token);
    },
  };
  return {
    on,
    verdicts(at: TrueTime): readonly Verdict[] {
      if (accepted + refused === 0) return [];
      const summary = `the ledger accepted ${pluralise(accepted, 'write')} with a fencing token, and refused ${refused} as stale`;
      const verdict = findings.verdict(at, summary);
      if (verdict.isViolated || refusal === undefined) return [verdict];
      // A scenario that expects this refusal as a violation finds it in the evidence.
      const { node, incarnation, seq, kind, trueUs } = refusal;
      const evidence = [...(verdict.evidence ?? []), { node, incarnation, seq, kind, trueUs }];
      return [{ ...verdict, evidence: evidence.toSorted((a, b) => a.trueUs - b.trueUs) }];
    },
    endlessRefusal: (): readonly Violation[] => (refusing?.violation ? [refusing.violation] : []),
  };
}
