/** Tells a user who steps a clock whether its repair will take minutes, or will be refused. Times are in microseconds. */

import { panicLimit } from '../../core/correction-policy.ts';
import { describeAge, describeDuration } from '../../core/text/duration.ts';
import type { ClusterClocks } from '../clock-agreement.ts';
import { foreseeStep } from '../step-forecast.ts';
import { describeRemedy, outlookOf } from './clock-agreement.ts';

const longRepairUs = 60e6;

/** Takes the cluster as it was before the step. Returns `undefined` if the repair is short, or is up to a user's program. */
export function describeRepair(cluster: ClusterClocks, name: string, byUs: number): string | undefined {
  const next = foreseeStep(cluster, name, byUs);
  if (next?.kind === 'may-step') return `${name} has just started, so it may correct this at once, with a step.`;
  if (next?.kind === 'may-spread')
    return Math.abs(byUs) < (longRepairUs * cluster.clockLimits.slewPpm) / 1e6
      ? undefined
      : 'Now no majority of the clocks agrees, so this jump may move the other clocks too.';
  if (next?.kind === 'stuck') {
    if (next.reason !== 'refuses' && next.reason !== 'refused') return `${outlookOf(next)?.toString()}.`;
    const refusing = next.reason === 'refused' ? 'The other nodes' : next.node;
    return `${refusing} will refuse a correction of more than ${describeDuration(panicLimit)}. To repair it, ${describeRemedy(next)}.`;
  }
  if (next?.kind !== 'converging' || next.neededUs < longRepairUs) return undefined;
  const time = describeAge(next.neededUs);
  if (next.node === name)
    return `${name} will need about ${time} to correct this. It is quicker to kill ${name}, and then restart it.`;
  // The slowest clock may still be busy with an earlier jump of its own.
  const isFollowed = next.from === name && 2 * Math.abs(byUs) > next.distanceUs;
  return isFollowed ? `The other nodes will need about ${time} to follow.` : `${outlookOf(next)?.toString()}.`;
}
