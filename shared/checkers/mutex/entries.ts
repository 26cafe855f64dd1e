/** A process that enters has asked to, one that leaves was inside, and nobody speaks for an earlier start of a process. */
import type { HistoryEvent } from '../../history.ts';
import type { Rule } from '../rule.ts';
import type { LockRun } from './run.ts';

export function entries({ observer, cluster, wanting }: LockRun): Rule {
  const findings = observer.findings('mutex.entries', []);
  const { inside } = cluster;
  let count = 0;

  function judge(event: HistoryEvent, isSound: boolean, otherwise: string): void {
    const { node, incarnation, kind } = event;
    const name = cluster.name(node);
    if (!isSound) findings.broke(event, `${name} ${otherwise}`, { of: [node] });
    if (incarnation < (cluster.up.get(node) ?? 0)) findings.broke(event, `an earlier start of ${name} speaks (${kind})`, { of: [node] });
  }

  return {
    on: {
      'mutex.requested': (event) => judge(event, !inside.has(event.node), 'asked while it was inside'),
      'mutex.entered': (event) => {
        count += 1;
        judge(event, wanting.get(event.node)?.request === event.request, 'entered and had not asked for that');
      },
      'mutex.exited': (event) => judge(event, inside.get(event.node)?.request === event.request, 'left and was not inside'),
    },
    verdicts: (at) => findings.verdicts(at, count, `entries: ${count}${findings.unless(', each asked for')}`),
  };
}
