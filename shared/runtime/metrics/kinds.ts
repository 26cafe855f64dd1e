/**
 * The message kinds for which each member, device, ledger or console exports metrics. Kinds of algorithms that are not
 * running are left out, and so are background messages such as heartbeats.
 */
import { clockAlgorithms } from '../../algorithms/clocks/index.ts';
import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import { electionKinds } from '../../algorithms/elections/index.ts';
import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import { kindsOf } from '../../algorithms/locks/index.ts';
import type { ClockAlgorithmName } from '../node/node.ts';
import type { Exporter, LabelValues } from './metrics.ts';

/** The algorithms that a node runs, or that a console's nodes run. A switch can change them. */
export interface RunningAlgorithms {
  /** The clock algorithm. A device uses Cristian's or Marzullo's. */
  readonly clock: ClockAlgorithmName | 'marzullo';
  readonly election?: Pick<ElectionConfig, 'algorithm' | 'mode'> | undefined;
  readonly mutex?: MutexAlgorithm | undefined;
}

/** The label values that depend on the running algorithms. */
export type RunningLabels = Readonly<
  Record<Extract<LabelValues, 'kinds' | 'clock' | 'election' | 'mutex'>, readonly string[]>
>;

export function labelsOf(exporter: Exporter, { clock, election, mutex }: RunningAlgorithms): RunningLabels {
  const hasMemberLabels = exporter === 'member' || exporter === 'console';
  const elections = !hasMemberLabels || election === undefined ? [] : electionKinds(election.algorithm, election.mode);
  const locks = !hasMemberLabels || mutex === undefined ? [] : kindsOf(mutex);
  const { purposes } = clockAlgorithms[clock];
  const kinds: Readonly<Record<Exporter, readonly string[]>> = {
    // The leader answers devices with Cristian's messages, whichever algorithm the members use.
    member: [
      ...new Set([...Object.keys(purposes), ...clockAlgorithms.cristian.commands]),
      ...elections,
      ...locks,
      ...(mutex === undefined ? [] : ['ledger.write']),
    ],
    device: Object.entries(purposes).flatMap(([kind, purpose]) => (purpose === 'request' ? [kind] : [])),
    ledger: ['ledger.accepted', 'ledger.refused'],
    // The console exports the expected count of each election message kind.
    console: elections,
  };
  return {
    kinds: kinds[exporter],
    clock: [clock],
    election: hasMemberLabels && election !== undefined ? [election.algorithm] : [],
    mutex: hasMemberLabels && mutex !== undefined ? [mutex] : [],
  };
}
