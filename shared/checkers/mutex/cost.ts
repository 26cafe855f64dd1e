/**
 * Compares the message cost of entries into the critical section with the formula in the lock's descriptor. Delivered
 * messages count, except copies and those from a node to itself. Entries are checked one by one
 * (`shared/checkers/mutex/entry-costs.ts`), or together if one message can serve several requests. An entry is not
 * checked if a change (`Calm.changes`) affected it.
 */

import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import type { Cost, CostOptions } from '../../algorithms/locks/descriptor.ts';
import { locks } from '../../algorithms/locks/index.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import { Copies } from '../copies.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { trackEntryCosts } from './entry-costs.ts';
import type { LockRun } from './run.ts';
import type { TokenTracker } from './tokens.ts';

export { quorumSize } from '../../algorithms/locks/maekawa/quorums.ts';

interface CostQuery extends Partial<CostOptions> {
  readonly algorithm: MutexAlgorithm;
  readonly n: number;
}

export const costOf = ({ algorithm, n, ...options }: CostQuery): Cost =>
  locks[algorithm].cost(n, { tree: 'binary', quorum: 1, ...options });

export function checkMessageCost(run: LockRun, tokens: TokenTracker | undefined) {
  const { lock, descriptor, cluster, observer } = run;
  const { algorithm, tree } = lock;
  const findings = observer.createFindings('mutex.counts', []);
  const formula = (): Cost => costOf({ algorithm, n: cluster.members.size, tree });
  const { on, sum } = descriptor.pooled ? trackPooledCost(run, formula) : trackEntryCosts(run, findings, tokens);
  return {
    on,
    verdicts(at: TrueTime) {
      const { entries, messages, least, most, requestsPerEntry, skipped, ongoing } = sum();
      if (entries === 0) return [];
      const mean = messages / entries;
      const { each, exactly } = formula();
      const limits = formatRange(least, most);
      const isOutside = !each && (mean < least || mean > most * requestsPerEntry);
      const description = `the mean message cost is ${round(mean)}, expected ${limits}`;
      function describeExpected(): string {
        if (descriptor.basis === 'coordinator' && exactly?.[0] === 0)
          return `expected ${exactly.at(-1)}, or 0 if the coordinator itself enters`;
        return `expected ${exactly?.join(' or ') ?? limits} ${each ? 'each' : 'on average'}`;
      }
      const range = Number.isFinite(most) ? describeExpected() : 'no upper limit';
      const expected = `${descriptor.topology === 'tree' ? `${tree} tree, ` : ''}${range}`;
      const skippedNote =
        skipped === 0
          ? ''
          : `; ${pluralise(skipped, 'entry was', 'entries were')} not checked, because of a fault, an election or missing events`;
      const summary = `${mean.toFixed(2)} messages per entry on average, in ${pluralise(entries, 'entry', 'entries')} (${expected})${skippedNote}`;
      return [
        findings.verdict(
          at,
          summary,
          isOutside ? [{ kind: 'wrong-count', at, since: at, description, proof: [] }] : ongoing,
        ),
      ];
    },
    sum,
  };
}

/**
 * Counts the messages of all entries together, in windows. Each change starts a new window, and windows without an
 * entry are ignored.
 */
function trackPooledCost({ observer, cluster, listWaiting, isCounted }: LockRun, formula: () => Cost) {
  const copies = new Copies();
  const closed = { messages: 0, entries: 0, requests: 0 };
  /**
   * The current window. `requests` counts the requests that its messages may have served. Messages are counted only
   * after the window's first request.
   */
  let current = { changes: 0, hasRequest: false, messages: 0, entries: 0, requests: 0 };

  function closeWindow(): void {
    if (current.entries > 0) {
      closed.messages += current.messages;
      closed.entries += current.entries;
      closed.requests += current.requests;
    }
    current = {
      changes: observer.calm.changes,
      hasRequest: false,
      messages: 0,
      entries: 0,
      requests: listWaiting().length + cluster.inside.size,
    };
  }

  const on: EventHandlers = {
    each: () => {
      if (current.changes !== observer.calm.changes) closeWindow();
    },
    'mutex.requested': () => {
      current.hasRequest = true;
      current.requests += 1;
    },
    'mutex.exited': () => {
      current.entries += 1;
    },
    readsMessage: isCounted,
    'node.started': (event) => copies.observe(event),
    'message.received': (event) => {
      if (!copies.observe(event) && current.hasRequest) current.messages += 1;
    },
  };
  return {
    on,
    sum() {
      const { least, most } = formula();
      const entries = closed.entries + current.entries;
      /** Requests that are still waiting have also cost messages, so the upper limit is scaled by this ratio. */
      const requestsPerEntry = Math.max(1, (closed.requests + current.requests) / entries);
      return {
        entries,
        messages: closed.messages + current.messages,
        least,
        most,
        requestsPerEntry,
        skipped: 0,
        ongoing: [],
      };
    },
  };
}

const round = (n: number): number => Math.round(n * 100) / 100;
const formatRange = (least: number, most: number): string =>
  Number.isFinite(most) ? `${round(least)} to ${round(most)}` : 'any number';
