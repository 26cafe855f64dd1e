/**
 * The locks of Lamport and of Ricart and Agrawala let processes enter in the order of their requests: by Lamport time, and
 * by number where two times are equal. A process that starts again counts from zero, and one that is done without has no
 * place in the order.
 */
import type { TrueTime } from '../../time.ts';
import { linkFaults, restsOf } from '../rests.ts';
import type { Rule } from '../rule.ts';
import type { LockRun } from './run.ts';

export function order({ lock, observer, cluster, wanting }: LockRun): Rule {
  const findings = observer.findings('mutex.order', [...restsOf(lock).safety, 'no-restart']);
  let entries = 0;
  return {
    on: {
      'mutex.entered': (event) => {
        const { node } = event;
        const own = wanting.get(node);
        if (own === undefined) return;
        entries += 1;
        const earlier = [...wanting.values()].find((w) => w.timestamp < own.timestamp || (w.timestamp === own.timestamp && w.node < node));
        if (earlier === undefined) return;
        const says = `${cluster.name(node)} (${own.timestamp}) entered before ${cluster.name(earlier.node)} (${earlier.timestamp})`;
        const since = Math.min(own.trueUs, earlier.trueUs) as TrueTime;
        const or = linkFaults(lock, event.trueUs, ['no-loss', 'fifo']);
        findings.broke(event, says, { since, or, of: [node, earlier.node], proof: [earlier, own, event] });
      },
    },
    verdicts: (at) => findings.verdicts(at, entries, `entries out of order: ${findings.count} of ${entries}`),
  };
}
