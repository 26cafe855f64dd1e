/**
 * Reads the mutual exclusion settings from the environment. The nodes and the console's checkers must use the same
 * settings.
 */

import type { MutexConfig } from '../../../shared/algorithms/locks/config.ts';
import { delaysOf, mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import { quorumsOf } from '../../../shared/runtime/wire/wire.ts';
import { type Cluster, ledgerOf, membersOf } from '../cluster.ts';
import { clockTuning } from './clocks.ts';
import { networkOf } from './network.ts';
import type { VariableValues } from './variables.ts';

/** Returns `undefined` for MUTEX=off. */
export function mutexConfig(values: VariableValues, cluster: Cluster): MutexConfig | undefined {
  const { workload, ...defaults } = mutexConfigOf({}, delaysOf(networkOf(values)), clockTuning(values));
  const { MUTEX: algorithm = defaults.algorithm, MUTEX_HOLD_MS: holdRange } = values;
  if (algorithm === 'off') return undefined;
  const ledger = ledgerOf(cluster);
  return {
    ...defaults,
    algorithm,
    workload: {
      think: values.MUTEX_THINK_MS ?? workload.think,
      shortest: holdRange?.[0] ?? workload.shortest,
      longest: holdRange?.[1] ?? workload.longest,
    },
    onCrash: values.MUTEX_ON_CRASH ?? defaults.onCrash,
    lease: values.MUTEX_LEASE_MS ?? defaults.lease,
    quorums: values.MUTEX_QUORUMS ?? defaults.quorums,
    yields: values.MUTEX_YIELDS ?? defaults.yields,
    tree: values.MUTEX_TREE ?? defaults.tree,
    ...(ledger === undefined ? {} : { ledger }),
  };
}

/**
 * The numbers of members for which Maekawa's quorums can be built from a projective plane. Each member is one point of
 * the plane.
 */
const planeSizes: readonly number[] = [7, 13];

/** Returns an error if MUTEX_QUORUMS does not fit the members of the cluster. */
export function validateQuorums({ MUTEX_QUORUMS }: VariableValues, cluster: Cluster | undefined): readonly string[] {
  const ids = membersOf(cluster ?? []);
  if (cluster !== undefined && typeof MUTEX_QUORUMS === 'object') {
    const fits = MUTEX_QUORUMS.length === ids.length && MUTEX_QUORUMS.flat().every((id) => ids.includes(id));
    const text = MUTEX_QUORUMS.map((quorum) => quorum.join()).join('/');
    if (!fits)
      return [
        `MUTEX_QUORUMS=${text} does not fit the members ${ids.join(', ')}: expected one quorum for each member, made of member ids`,
      ];
    try {
      quorumsOf(MUTEX_QUORUMS, ids);
      return [];
    } catch (error) {
      return [`MUTEX_QUORUMS=${text} is invalid: ${(error as Error).message}`];
    }
  }
  if (cluster === undefined || MUTEX_QUORUMS !== 'plane' || planeSizes.includes(ids.length)) return [];
  return [
    `MUTEX_QUORUMS=plane cannot be used with ${ids.length} members: plane needs ${planeSizes.join(' or ')} members; grid works with any number`,
  ];
}
