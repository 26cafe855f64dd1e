/** The subcommands of `npm run bench --`. Those for failover, locks and the simulator are defined here. */

import { randomInt } from 'node:crypto';
import { type Command, Option } from 'commander';
import { integerIn, parseSeedOption } from '../../../services/common/cli/options.ts';
import type { RealRuntime } from '../../../services/lab/runner/runtimes.ts';
import { etcdVersion } from '../etcd.ts';
import { type FailoverResult, runFailoverBench } from '../failover.ts';
import { timingSettings } from '../lockstep.ts';
import { formatLockTable, type LockResult, runMutexBench } from '../mutex.ts';
import { runSimulatorBench, type SimulatorFigures, warmUpClusters } from '../simulator.ts';
import { type LeaderFault, leaderFaults } from '../subject.ts';
import { formatFailoverTable } from '../summary.ts';
import { registerCheckBench } from './check.ts';
import { registerCheckoutBenches } from './checkout.ts';
import { registerClockBench } from './clock.ts';
import { registerClockRecoveryBench } from './clock-recovery.ts';
import { formatMachine } from './machine.ts';
import { registerPageBench } from './page.ts';
import { runBenchmark } from './run-benchmark.ts';
import { registerSoakBench } from './soak.ts';

const examples = `
Examples:
  npm run bench -- failover
  npm run bench -- failover --trials 3 --fault pause --with none
  npm run bench -- failover --on docker
  npm run bench -- mutex
  npm run bench -- clock
  npm run bench -- simulator
  npm run bench -- check bully -- python3 bully.py
  npm run bench -- startup --checkout ../before
  npm run -s bench -- failover --json
`;

interface Flags {
  readonly on: RealRuntime;
  readonly fault?: LeaderFault;
  readonly trials: number;
  readonly with: 'etcd' | 'none';
  readonly rest: number;
  readonly seed?: number;
  readonly json?: boolean;
}

const createBaselineOption = (): Option =>
  new Option('--with <system>', 'system to compare with, if it is installed').choices(['etcd', 'none']).default('etcd');

export function registerBench(bench: Command): void {
  bench.description('measure the speed, accuracy, CPU use or memory of Lockstep').addHelpText('before', examples);
  bench
    .command('failover')
    .description(
      'measure how long five members take to agree on a new leader after the old one is killed or paused; 10 trials take 9 minutes',
    )
    .addHelpText('before', examples)
    .addOption(
      new Option('--on <runtime>', 'where the nodes run; etcd always runs as processes')
        .choices(['processes', 'docker'])
        .default('processes'),
    )
    .addOption(
      new Option(
        '--fault <name>',
        'measure only this fault of the leader, which halves the time (default: both)',
      ).choices(leaderFaults),
    )
    .option('--trials <n>', 'trials per cluster and fault', integerIn(1, 100), 10)
    .addOption(createBaselineOption())
    .option(
      '--rest <seconds>',
      'time without elections before each trial; below 20, backoff delays the election that is measured',
      integerIn(0, 120),
      21,
    )
    .option('--seed <n>', 'random seed for the nodes (default: a new one each time)', parseSeedOption)
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchFailover);
  bench
    .command('mutex')
    .description('measure the entries per second and the handover time of five contenders for the critical section')
    .addHelpText('before', examples)
    .option('--entries <n>', 'entries per lock', integerIn(100, 20_000), 2_000)
    .addOption(createBaselineOption())
    .option('--seed <n>', 'random seed for the nodes (default: a new one each time)', parseSeedOption)
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchMutex);
  registerClockBench(bench);
  registerClockRecoveryBench(bench);
  registerCheckBench(bench);
  bench
    .command('simulator')
    .description('measure how many hours of random clusters are simulated and checked per CPU-minute')
    .addHelpText('before', examples)
    .option('--clusters <n>', 'number of random clusters; each is simulated for one minute', integerIn(1, 10_000), 60)
    .option(
      '--slower <n>',
      'slow the clusters down by this factor, and simulate this many minutes of each',
      integerIn(1, 240),
      1,
    )
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchSimulator);
  registerCheckoutBenches(bench);
  registerPageBench(bench);
  registerSoakBench(bench);
}

async function benchSimulator({
  clusters,
  slower,
  json,
}: {
  readonly clusters: number;
  readonly slower: number;
  readonly json?: boolean;
}): Promise<void> {
  await runBenchmark<SimulatorFigures | null>({
    json,
    empty: null,
    measure: (observer) => runSimulatorBench(clusters, slower, observer),
    toJson: (figures) => ({ clusters: 0, slower, ...figures }),
    toLines: (figures) =>
      figures === null
        ? ['No cluster was measured.']
        : formatSimulatorReport(figures, slower, Math.min(warmUpClusters, clusters)),
  });
}

function formatSimulatorReport(figures: SimulatorFigures, slower: number, warmUp: number): readonly string[] {
  const { clusters, clusterHours, cpuSeconds, events, eventsPerSecond, clusterHoursPerCpuMinute } = figures;
  return [
    `${clusters} random clusters of 3 to 7 members under a nemesis, with all checkers${slower === 1 ? '' : `, ${slower} times slower than the default cluster`}`,
    `${clusterHours.toFixed(1)} cluster-hours in ${cpuSeconds.toFixed(1)} CPU-seconds: ${clusterHoursPerCpuMinute.toFixed(1)} per CPU-minute`,
    `${events} events, ${Math.round(eventsPerSecond)} per second`,
    `measured after ${warmUp} warm-up clusters, as in a swarm test that runs for minutes`,
  ];
}

function findEtcd(baseline: Flags['with']): { readonly version?: string; readonly note?: string } {
  if (baseline !== 'etcd') return {};
  const version = etcdVersion();
  return version === undefined ? { note: 'etcd is not installed here, so only Lockstep is measured' } : { version };
}

async function benchMutex({
  entries,
  with: baseline,
  seed: givenSeed,
  json,
}: Omit<Flags, 'on' | 'fault' | 'trials' | 'rest'> & { readonly entries: number }): Promise<void> {
  const runSeed = givenSeed ?? randomInt(2 ** 32);
  const { version, note } = findEtcd(baseline);
  const run = { entries, seed: runSeed, etcd: version ?? null, ...(note === undefined ? {} : { note }) };
  await runBenchmark<readonly LockResult[]>({
    json,
    empty: [],
    measure: (observer) => runMutexBench({ entries, seed: runSeed, etcd: version }, observer),
    toJson: (locks) => ({ contenders: 5, linkDelay: 'none', ...run, locks }),
    toLines: (locks) => formatLockReport(run, locks),
  });
}

function formatLockReport(
  run: { readonly entries: number; readonly seed: number; readonly etcd: string | null; readonly note?: string },
  locks: readonly LockResult[],
): readonly string[] {
  return [
    'Five contenders request the critical section continuously and leave it at once',
    `no added link delay, ${run.entries} entries each, seed ${run.seed}; ${formatMachine()}`,
    "Lockstep's locks write nothing to disk, and need the ledger's fencing to be safe under pauses. etcd replicates each grant, writes it to disk,",
    'and is called through its JSON gateway. The ratio therefore compares locks with different guarantees',
    ...(run.etcd === null ? [] : [`etcd ${run.etcd}, with its default settings`]),
    ...(run.note === undefined ? [] : [run.note]),
    '',
    ...formatLockTable(locks),
  ];
}

async function benchFailover({ on, fault, trials, with: baseline, rest, seed: givenSeed, json }: Flags): Promise<void> {
  const runSeed = givenSeed ?? randomInt(2 ** 32);
  const { version, note } = findEtcd(baseline);
  const plan = {
    on,
    faults: fault === undefined ? leaderFaults : [fault],
    trials,
    seed: runSeed,
    restMs: rest * 1_000,
    etcd: version,
  };
  const run = { on, trials, seed: runSeed, rest, version, note };
  await runBenchmark<FailoverResult>({
    json,
    empty: { cases: [], resolutionMs: null },
    measure: (observer) => runFailoverBench(plan, observer),
    toJson: (measured) => describeFailover(run, measured),
    toLines: (measured) => formatFailoverReport(run, measured),
  });
}

interface FailoverRun {
  readonly on: RealRuntime;
  readonly trials: number;
  readonly seed: number;
  readonly rest: number;
  readonly version: string | undefined;
  readonly note: string | undefined;
}

const describeFailover = (
  { on, trials, seed: runSeed, rest, version, note }: FailoverRun,
  { cases, resolutionMs }: FailoverResult,
): object => ({
  on,
  members: 5,
  linkDelay: 'none',
  trials,
  seed: runSeed,
  restSeconds: rest,
  settings: timingSettings,
  etcd: version === undefined ? null : { version, resolutionMs, on: 'processes' },
  ...(note === undefined ? {} : { note }),
  cases,
});

function formatFailoverReport(
  { on, seed: runSeed, version, note }: FailoverRun,
  { cases, resolutionMs }: FailoverResult,
): readonly string[] {
  const { HEARTBEAT_MS, ELECTION_OK_MS } = timingSettings.fast;
  return [
    'Time from the fault until the last live member follows a new leader',
    `5 members, no added link delay, seed ${runSeed}; ${formatMachine()}`,
    on === 'docker'
      ? 'lockstep: containers of docker-compose.yml, timed from the start of `docker kill` or `docker pause`, so the time of that command is included'
      : `lockstep: processes on loopback, timed from SIGKILL or SIGSTOP; fast is HEARTBEAT_MS=${HEARTBEAT_MS} ELECTION_OK_MS=${ELECTION_OK_MS}`,
    ...(version === undefined
      ? []
      : [
          `etcd ${version}: processes on loopback with its default settings, timed from SIGKILL or SIGSTOP`,
          `etcd is polled; the gap between two polls, up to ${(resolutionMs ?? 0).toFixed(1)} ms, is counted in its favour`,
        ]),
    ...(note === undefined ? [] : [note]),
    '',
    ...formatFailoverTable(cases),
  ];
}
