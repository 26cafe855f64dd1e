/**
 * Checks that nodes enter in request order, as the locks of Lamport and of Ricart and Agrawala guarantee: by Lamport
 * time, with ties broken by node id. The order can break if a node restarts and its Lamport clock begins at zero again,
 * or if a suspected node is skipped.
 */

import { clause } from '../../core/text/clause.ts';
import { formatPartWithVerb } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import { assumptionsOf } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { LockRun } from './run.ts';

export function checkRequestOrder({ lock, observer, cluster, waitingOf, listWaiting }: LockRun): InvariantChecker {
  const findings = observer.createFindings('mutex.order', [...assumptionsOf(lock).safety, 'no-restart']);
  let entries = 0;
  return {
    on: {
      'mutex.entered': (event) => {
        const { node } = event;
        const own = waitingOf(node);
        if (own === undefined) return;
        entries += 1;
        const earlier = listWaiting().find(
          (request) =>
            request.timestamp < own.timestamp || (request.timestamp === own.timestamp && request.node < node),
        );
        if (earlier === undefined) return;
        const description = clause`${cluster.name(node)} (timestamp ${own.timestamp}) entered before ${cluster.name(earlier.node)} (timestamp ${earlier.timestamp})`;
        const since = Math.min(own.trueUs, earlier.trueUs) as TrueTime;
        findings.recordEvent(event, 'out-of-order', description, {
          since,
          of: [node, earlier.node],
          proof: [earlier, own, event],
        });
      },
    },
    verdicts: (at) =>
      findings.verdicts(
        at,
        entries,
        `${formatPartWithVerb(findings.count, entries, 'entry', 'entries')} out of request order`,
      ),
  };
}
