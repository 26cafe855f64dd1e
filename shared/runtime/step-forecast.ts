import { largestSubset } from '../algorithms/clocks/berkeley/averaging-rules.ts';
import { defaults as berkeleyDefaults } from '../algorithms/clocks/berkeley/types.ts';
import { planCorrection } from '../algorithms/clocks/correction.ts';
import { defaultPolicy } from '../core/correction-policy.ts';
import { type Duration, longest } from '../core/time.ts';
import {
  type Agreement,
  type ClusterClocks,
  errorOf,
  findGroupTime,
  judgeClocks,
  listRunning,
  targetOf,
} from './clock-agreement.ts';

/** Of two clocks, the leader's always decides. */
const lacksMajority = (targetsUs: readonly number[], inSyncUs: number): boolean =>
  targetsUs.length > 2 &&
  2 * largestSubset(targetsUs as Duration[], longest(berkeleyDefaults.gamma, (inSyncUs / 2) as Duration)).length <=
    targetsUs.length;

/**
 * The answer after the clock of `name` has jumped by `byUs`, and the next correction has come. It is `may-step` if that
 * correction can be a step, which depends on when the clock is read. It is `may-spread` if Berkeley's next round
 * may find no majority that outvotes the clock. It is `undefined` under a user's program, and
 * while the synchronisation is stopped.
 */
export function foreseeStep(
  cluster: ClusterClocks,
  name: string,
  byUs: number,
): Agreement | { readonly kind: 'may-step' | 'may-spread' } | undefined {
  const algorithm = cluster.setup?.clock ?? 'program';
  const { inSyncUs, slewPpm } = cluster.clockLimits;
  const before = listRunning(cluster);
  if (cluster.setup?.sync === 'off') return undefined;
  if (algorithm === 'program' || before.length < 2 || before.every((node) => node.name !== name)) return undefined;
  const jumped = before.map((node) =>
    node.name === name ? { ...node, clock: { ...node.clock, errorUs: errorOf(node) + byUs } } : node,
  );
  // A clock that refuses its correction does not count in a round.
  const members = jumped.filter(({ role, clock }) => role === 'member' && !clock.isRefusing);
  const isAveraged = algorithm === 'berkeley' && members.some((node) => node.name === name);
  if (isAveraged && lacksMajority(members.map(targetOf), inSyncUs)) return { kind: 'may-spread' };
  const leader = jumped.find((node) => node.name === cluster.leader);
  const groupUs = findGroupTime(jumped, leader, algorithm === 'berkeley', inSyncUs);
  let mayStep = false;
  const corrected = jumped.map((node) => {
    const { earlyCorrections = defaultPolicy.stepsWithin, status } = node.clock;
    const sync = {
      updates: earlyCorrections,
      leading: node === leader,
      status: status === 'unknown' ? status : 'synchronized',
    } as const;
    const how = planCorrection(sync, (groupUs - targetOf(node)) as Duration, defaultPolicy)?.how;
    mayStep ||= how === 'step' && node.name === name && Math.abs(groupUs - targetOf(node)) > inSyncUs;
    const slew = { pendingUs: groupUs - errorOf(node), ratePpm: slewPpm };
    const change =
      how === undefined
        ? ({ isRefusing: true } as const)
        : how === 'step'
          ? { errorUs: groupUs, slew: undefined }
          : { slew };
    return { ...node, clock: { ...node.clock, isRefusing: undefined, ...change } };
  });
  const absent = cluster.nodes.filter((node) => before.every((running) => running !== node));
  const agreement = judgeClocks({ ...cluster, nodes: [...corrected, ...absent] });
  return mayStep && agreement.kind !== 'stuck' ? { kind: 'may-step' } : agreement;
}
