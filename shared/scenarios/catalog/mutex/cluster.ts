/** Nodes, workloads and expectations that the mutual exclusion scenarios share. */

import type { MutexConfig, Workload } from '../../../algorithms/locks/config.ts';
import { nodeId } from '../../../core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../../core/time.ts';
import type { Expectation, Run, ScenarioNode, TimelineEntry } from '../../scenario.ts';
import { runEventsOfKind } from '../expectations.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

/**
 * `size` members and the ledger. The last member is the leader. All clocks are exact, because these scenarios do not
 * depend on them.
 */
export const mutexNodes = (size = names.length): readonly ScenarioNode[] => [
  ...names.slice(0, size).map((name, i) => ({ ...exactClock, id: nodeId(i + 1), name, role: 'member' as const })),
  { ...exactClock, id: nodeId(103), name: 'ledger', role: 'ledger' },
];

const exactClock = { offset: milliseconds(0), drift: ppm(0) };

/** Nodes request the critical section only on an `enter` command, and stay inside for `ms` milliseconds. */
const manualWorkload = (ms: number): Workload => ({
  think: 'off',
  shortest: milliseconds(ms),
  longest: milliseconds(ms),
});

export const manualMutex = (algorithm: MutexConfig['algorithm'], ms = 100): Partial<MutexConfig> => ({
  algorithm,
  workload: manualWorkload(ms),
});

/** The named nodes request the critical section at the same time. */
export const requestsAt = (atSeconds: number, ...nodes: readonly string[]): readonly TimelineEntry[] =>
  nodes.map((node) => ({ at: seconds(atSeconds), verb: 'enter', node }));

export const memberNames: readonly string[] = names;

/** The names of the nodes that entered, in order of entry. */
export const entryOrder = (run: Run): readonly string[] =>
  runEventsOfKind(run, 'mutex.entered').map(
    ({ node }) => run.scenario.nodes.find(({ id }) => id === node)?.name ?? `${node}`,
  );

export const expectEntries = (times: number): Expectation => ({
  says: `${times} critical sections are entered and left`,
  instead: (run) =>
    `${runEventsOfKind(run, 'mutex.entered').length} are entered and ${runEventsOfKind(run, 'mutex.exited').length} are left`,
  met: (run) =>
    runEventsOfKind(run, 'mutex.entered').length === times && runEventsOfKind(run, 'mutex.exited').length === times,
});

/** Expects `value` both in the register and as the number of acknowledged writes. */
export const expectRegister = (value: number): Expectation => ({
  says: `the ledger's counter ends at ${value}`,
  instead: (run) =>
    `it ends at ${runEventsOfKind(run, 'ledger.accepted').at(-1)?.value ?? 0}, and ${runEventsOfKind(run, 'mutex.written').length} writes are acknowledged`,
  met: (run) =>
    runEventsOfKind(run, 'ledger.accepted').at(-1)?.value === value &&
    runEventsOfKind(run, 'mutex.written').length === value,
});
