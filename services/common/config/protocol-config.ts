/**
 * Reads the algorithms and their settings from the environment. The nodes run these algorithms. The console uses the
 * same settings for its checks, and records them in saved histories.
 */

import type { NodeConfig, Role } from '../../../shared/runtime/node/node.ts';
import { delaysOf, nodeConfig, tuneForDelays } from '../../../shared/runtime/tuning.ts';
import type { Cluster } from '../cluster.ts';
import { clockTuning } from './clocks.ts';
import { electionConfig } from './elections.ts';
import { mutexConfig } from './mutexes.ts';
import { networkOf } from './network.ts';
import type { VariableValues } from './variables.ts';

export function protocolConfig(values: VariableValues, role: Role, cluster: Cluster): NodeConfig {
  const tuning = tuneForDelays(delaysOf(networkOf(values)), clockTuning(values));
  const mutex = mutexConfig(values, cluster);
  return {
    ...nodeConfig(role, values.CLOCK ?? 'berkeley', tuning, electionConfig(values)),
    ...(mutex === undefined ? {} : { mutex }),
    ledger: { fencing: values.FENCING ?? true },
  };
}
