/** Who sends which kinds of messages. A kind that is switched off is not exported, and what keeps the cluster together is not counted. */
import { clockRules } from '../clocks/index.ts';
import type { ElectionConfig } from '../elections/config.ts';
import { electionKinds } from '../elections/index.ts';
import type { MutexAlgorithm } from '../locks/config.ts';
import { kindsOf } from '../locks/index.ts';
import type { Exporter, LabelValues } from '../metrics.ts';
import type { ClockRule } from '../node.ts';

/** What a node runs, or what the nodes run that a console watches. It may be switched. */
export interface Running {
  /** Its clock rule: a device's is Cristian's, or Marzullo's. */
  readonly clock: ClockRule | 'marzullo';
  readonly election?: Pick<ElectionConfig, 'algorithm' | 'mode'> | undefined;
  readonly mutex?: MutexAlgorithm | undefined;
}

/** What the running parts fill the open label lists with. */
export type RunningLabels = Readonly<Record<Extract<LabelValues, 'kinds' | 'clock' | 'election' | 'mutex'>, readonly string[]>>;

export function labelsOf(exporter: Exporter, { clock, election, mutex }: Running): RunningLabels {
  const votes = exporter === 'member' || exporter === 'console';
  const elections = !votes || election === undefined ? [] : electionKinds(election.algorithm, election.mode);
  const locks = !votes || mutex === undefined ? [] : kindsOf(mutex);
  const { purposes } = clockRules[clock];
  const kinds: Readonly<Record<Exporter, readonly string[]>> = {
    // The leader answers devices, whatever the members' own rule.
    member: [
      ...new Set([...Object.keys(purposes), ...clockRules.cristian.commands]),
      ...elections,
      ...locks,
      ...(mutex === undefined ? [] : ['ledger.write']),
    ],
    device: Object.entries(purposes).flatMap(([kind, purpose]) => (purpose === 'request' ? [kind] : [])),
    ledger: ['ledger.accepted', 'ledger.refused'],
    // Of which it knows a closed form for each kind.
    console: elections,
  };
  return {
    kinds: kinds[exporter],
    clock: [clock],
    election: votes && election !== undefined ? [election.algorithm] : [],
    mutex: votes && mutex !== undefined ? [mutex] : [],
  };
}
