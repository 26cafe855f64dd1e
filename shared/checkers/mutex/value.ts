/**
 * Checks that the ledger loses no update. Each critical section stores the value that it read plus one, so the ledger's
 * value equals the number of sections. If a section overwrites a value that another section wrote in the meantime, the
 * other section's update is lost and the value is too low. Fencing tokens prevent this if the ledger checks them; locks
 * without tokens rely on mutual exclusion alone. An accepted write must also survive as long as the ledger's disk does.
 */

import type { NodeId } from '../../core/protocol.ts';
import { clause, type Text } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { EventOf } from '../../runtime/history.ts';
import type { Cause } from '../broken-assumptions.ts';
import type { Violation } from '../findings.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { maxReportDelay } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import type { ExclusionChecker } from './exclusion.ts';
import { sectionKey } from './run.ts';

export function checkLedgerValue(observer: Observer, causeOf: ExclusionChecker['causeOf']): InvariantChecker {
  const { cluster } = observer;
  const findings = observer.createFindings('ledger.value', ['fencing', 'stable-storage']);
  /**
   * The sections whose `close` write (the one that stores the new value) was accepted, and whose node has not received
   * the reply yet.
   */
  const unacknowledged = new Set<string>();
  /**
   * The sections that received a reply for a write that the ledger has not reported. The report may still come if the
   * ledger was unreachable.
   */
  const unreported = new Map<string, Violation>();
  /**
   * The nodes that were in the critical section when the ledger stopped. It may have accepted their writes without
   * reporting them.
   */
  let possiblyWritten = new Set<NodeId>();
  let last: EventOf<'ledger.accepted'> | undefined;
  let value = 0;
  let closed = 0;
  let acknowledged = 0;
  const recordLostUpdate = (
    event: EventOf<'ledger.accepted' | 'ledger.recovered' | 'mutex.written'>,
    description: Text,
    cause: Partial<Violation> = {},
  ): unknown => findings.recordEvent(event, 'wrong-value', description, { after: last, ...cause });

  function recordUnreported(at: TrueTime): void {
    for (const [section, violation] of unreported) {
      if (at - violation.at <= maxReportDelay) break;
      findings.record(violation);
      unreported.delete(section);
    }
  }

  function handleClose(event: EventOf<'ledger.accepted'>): void {
    recordUnreported(event.trueUs);
    if (last !== undefined && event.value !== value + 1) {
      const description = clause`${cluster.name(event.from)} wrote ${event.value} over the value ${value} from ${cluster.name(last.from)}`;
      // If either write has no fencing token, the ledger cannot refuse it. The update then depends on mutual exclusion,
      // and on each write arriving before its section ends.
      const isFenced = event.token !== null && last.token !== null;
      const or: Cause = {
        at: event.trueUs,
        since: last.trueUs,
        of: [event.from, last.from, event.node],
        assumptions: ['bounded-delay'],
      };
      recordLostUpdate(event, description, isFenced ? undefined : { ...causeOf(event.from, last.from), or });
    }
    closed += 1;
    value = event.value;
    last = event;
    const section = sectionKey(event);
    if (!unreported.delete(section)) unacknowledged.add(section);
  }

  return {
    on: {
      compareState: (_, node) => {
        if (node === cluster.ledger && !cluster.next.up.has(node)) possiblyWritten = new Set(cluster.inside.keys());
      },
      'mutex.entered': ({ node }) => possiblyWritten.delete(node),
      // A crash must not lose an acknowledged write. The ledger may not have reported its last writes, so the value may
      // be higher.
      'ledger.recovered': (event) => {
        const isValid = event.value >= value && event.value <= value + possiblyWritten.size;
        if (!isValid && closed > 0)
          recordLostUpdate(
            event,
            `the ledger restarted with the value ${event.value}, but its last value was ${value}`,
          );
        value = event.value;
        last = undefined;
      },
      'ledger.accepted': (event) => event.part === 'close' && handleClose(event),
      'mutex.written': (event) => {
        const { node } = event;
        const { ledger } = cluster;
        acknowledged += 1;
        recordUnreported(event.trueUs);
        // If the section began before the start of this history, the ledger's event may also be from before that start.
        // A ledger that seems to be down but replies is running, and only its events are missing. A reply before the
        // ledger's first event is from an earlier incarnation, whose events a console that started later cannot get.
        if (
          (ledger === undefined && closed === 0) ||
          unacknowledged.delete(sectionKey(event)) ||
          !cluster.inside.has(node) ||
          possiblyWritten.has(node) ||
          (ledger !== undefined && !cluster.up.has(ledger))
        )
          return;
        const cause: Partial<Cause> =
          ledger === undefined ? { assumptions: [] } : { assumptions: ['no-long-pause'], of: [ledger] };
        const description = clause`${cluster.name(node)} received an acknowledgement for a write that the ledger never accepted`;
        const proof = last === undefined ? [event] : [last, event];
        unreported.set(sectionKey(event), {
          kind: 'wrong-value',
          at: event.trueUs,
          since: (last ?? event).trueUs,
          description,
          proof,
          ...cause,
        });
      },
    },
    verdicts(at) {
      const count = findings.count + unreported.size;
      const lost = count === 0 ? 'no update was' : pluralise(count, 'update was', 'updates were');
      if (closed === 0) return [];
      const summary = `${lost} lost: the ledger's value is ${value} after ${pluralise(closed, 'addition')} (${acknowledged} acknowledged)`;
      const [pending] = unreported.values();
      if (pending === undefined) return [findings.verdict(at, summary)];
      // An unreported write is not recorded yet, but like every lost update it took only an instant.
      const lastUs = Math.max(pending.at, findings.verdict(at, summary).lastUs ?? 0);
      return [{ ...findings.verdict(at, summary, [pending]), ongoing: undefined, lastUs }];
    },
  };
}
