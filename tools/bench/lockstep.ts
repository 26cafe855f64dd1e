/**
 * Runs Lockstep for the failover benchmark: five members as processes or containers, with no added link delay. Times
 * come from the console's history. Nodes timestamp their events with the host's monotonic clock, so the time to collect
 * them is not measured.
 */

import { cannotStart, Failure } from '../../services/common/cli/failure.ts';
import { bootId, trueNow } from '../../services/common/clock.ts';
import { runDocker } from '../../services/common/docker/docker.ts';
import { type ConsoleEndpoint, fetchHistory, fetchState } from '../../services/lab/client/console-client.ts';
import { waitForResult } from '../../services/lab/client/wait.ts';
import { formatClusterVariable } from '../../services/lab/compose/compose-file.ts';
import { type RealCluster, startContainers, startProcesses } from '../../services/lab/runner/real-cluster.ts';
import type { RealRuntime } from '../../services/lab/runner/runtimes.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';
import type { Environment } from '../../services/launcher/environment.ts';
import { liveElectionTimeout } from '../../services/launcher/scaled-intervals.ts';
import type { NodeId, Term } from '../../shared/core/protocol.ts';
import { type HistoryEvent, isElectionEvent } from '../../shared/runtime/history.ts';
import { agreementChanges, findSuccessor } from './agreement.ts';
import type { BenchSubject, FailoverTrial, LeaderFault } from './subject.ts';

/**
 * The timing variables of each setting. An empty value overrides a value from the user's shell, and counts as unset.
 */
export const timingSettings = {
  default: { HEARTBEAT_MS: '', ELECTION_OK_MS: '' },
  fast: { HEARTBEAT_MS: '100', ELECTION_OK_MS: '50' },
} as const;

export interface BenchSetup {
  readonly on: RealRuntime;
  readonly mode: 'classic' | 'safe';
  readonly settings: keyof typeof timingSettings;
  readonly seed: number;
  /** How long the cluster must be free of elections before a trial. */
  readonly restMs: number;
}

const timeoutMs = 60_000;
const nodes = clusterOf().filter(({ role }) => role === 'member');
const memberIds = new Set(nodes.map(({ id }) => id as NodeId));
const nameOf = (id: NodeId): string => nodes.find((node) => node.id === id)?.name ?? `${id}`;
const undo = { kill: 'restart', pause: 'resume' } as const;

async function startCluster({ on, mode, settings: timing, seed }: BenchSetup): Promise<RealCluster> {
  const election = { ELECTION: 'bully', MODE: mode, ...liveElectionTimeout(nodes.length), ...timingSettings[timing] };
  const env = {
    ...election,
    MUTEX: 'off',
    LINK_DELAY: 'none',
    LINK_LOSS: '0',
    SEED: `${seed}`,
    DRIFTS: 'real',
    SETTLE_MS: '',
    CLOCK_PERIOD_MS: '',
  };
  return on === 'docker' ? startInContainers(`${mode}-${timing}`, env) : startProcesses({ nodes, seed, env });
}

/** Resolves when the console answers. `label` distinguishes the clusters of this process. */
async function startInContainers(label: string, env: Environment): Promise<RealCluster> {
  const environment = { ...env, CLUSTER: formatClusterVariable(nodes) };
  const services = Object.fromEntries([...nodes.map(({ name }) => name), 'console'].map((name) => [name, environment]));
  const cluster = await startContainers({ project: `lockstep-bench-${process.pid}-${label}`, services });

  // This process reads the start time of a measurement and a node reads the end time. Both need the same monotonic
  // clock, so they must run on one kernel.
  const consoleId = cluster.containers.find(({ service }) => service === 'console')?.id ?? '';
  const kernel = runDocker(['exec', consoleId, 'cat', '/proc/sys/kernel/random/boot_id']);
  if (!kernel.ok) throw cannotStart(`the console's container is not running: ${kernel.output.trim()}`);
  if (kernel.output.trim() !== bootId())
    throw cannotStart(
      "--on docker needs a Docker engine on this machine's own kernel; this one runs in a virtual machine or on another host",
    );

  await waitForResult(timeoutMs, 'the console did not answer', () =>
    fetchState(cluster.console).catch(() => undefined),
  );
  return cluster;
}

export async function startLockstep(setup: BenchSetup): Promise<BenchSubject> {
  const { mode, settings: timing, restMs } = setup;
  const cluster = await startCluster(setup);
  const fetchElections = createElectionFetcher(cluster.console);
  const highest = Math.max(...memberIds);

  /**
   * Returns the current term, once all members follow the member with the highest id and no election has started for
   * `restMs`.
   */
  const waitUntilStable = (): Promise<Term> =>
    waitForResult(restMs + timeoutMs, `the ${mode} cluster did not become stable`, async () => {
      const events = await fetchElections();
      const term = agreementChanges(events, memberIds).at(-1)?.term;
      const lastStartUs = Math.max(
        0,
        ...events.filter(({ kind }) => kind === 'election.started').map(({ trueUs }) => trueUs),
      );
      return term?.node === highest && trueNow() - lastStartUs >= restMs * 1_000 ? term : undefined;
    });

  async function control(command: 'kill' | 'pause' | 'restart' | 'resume', name: string): Promise<void> {
    const { ok, error } = await cluster.control(command, name);
    if (!ok) throw new Failure(`${command} ${name}: ${error ?? 'failed'}`);
  }

  async function trial(fault: LeaderFault): Promise<FailoverTrial> {
    const before = await waitUntilStable();
    const name = nameOf(before.node);
    const live = new Set([...memberIds].filter((id) => id !== before.node));
    const began = trueNow();
    await control(fault, name);
    const next = await waitForResult(timeoutMs, `no node replaced ${name}`, async () =>
      findSuccessor(await fetchElections(), live, before),
    );
    await control(undo[fault], name);
    await waitForResult(timeoutMs, `${name} did not lead again`, async () =>
      findSuccessor(await fetchElections(), memberIds, next.term),
    );
    // Recompute from the full history, because the events of different nodes can reach the console out of order.
    const { at, term } = findSuccessor(await fetchElections(), live, before) ?? next;
    return { ms: (at - began) / 1_000, before: name, after: nameOf(term.node) };
  }

  return { system: 'lockstep', mode, settings: timing, trial, stop: () => cluster.stop() };
}

/** Returns a function that fetches all election events so far. */
function createElectionFetcher(endpoint: ConsoleEndpoint): () => Promise<readonly HistoryEvent[]> {
  let newest = 0;
  let electionEvents: readonly HistoryEvent[] = [];
  return async () => {
    const events = await fetchHistory(endpoint, newest);
    newest = events.at(-1)?.seq ?? newest;
    electionEvents = [...electionEvents, ...events.filter(({ kind }) => isElectionEvent(kind))];
    return electionEvents;
  };
}
