/**
 * Checks that entries are well formed: a node enters only after a request, exits only after an entry, and earlier
 * incarnations emit no events.
 */

import { clause, type Text } from '../../core/text/clause.ts';
import { formatTimes } from '../../core/text/plural.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { LockRun } from './run.ts';

export function checkEntries({ observer, cluster, waitingOf }: LockRun): InvariantChecker {
  const findings = observer.createFindings('mutex.entries', []);
  let count = 0;

  function check(event: HistoryEvent, isValid: boolean, problem: Text): void {
    const { node, incarnation } = event;
    if (!isValid)
      findings.recordEvent(event, 'no-permission', clause`${cluster.name(node)} ${problem}`, { of: [node] });
    if (incarnation < (cluster.up.get(node) ?? 0))
      findings.recordEvent(
        event,
        'out-of-order',
        clause`an earlier incarnation of ${cluster.name(node)} emitted ${event.kind}`,
        {
          of: [node],
        },
      );
  }

  return {
    on: {
      'mutex.requested': (event) =>
        check(event, !cluster.inside.has(event.node), 'made a request while in the critical section'),
      'mutex.entered': (event) => {
        count += 1;
        check(
          event,
          waitingOf(event.node)?.request === event.request,
          'entered the critical section without a request',
        );
      },
      'mutex.exited': (event) =>
        check(
          event,
          cluster.inside.get(event.node)?.request === event.request,
          'exited the critical section without having entered it',
        ),
    },
    verdicts: (at) =>
      findings.verdicts(
        at,
        count,
        `nodes entered the critical section ${formatTimes(count)}${findings.ifNoViolation(', and never without a request')}`,
      ),
  };
}
