/**
 * Measures the message cost of simulated elections and compares it with the algorithm's formula. Some nodes are down
 * from the start, and the initiators start an election at time zero.
 */

import {
  type Algorithm,
  type ElectionConfig,
  fixedLeaderConfig,
  type Mode,
} from '../../algorithms/elections/config.ts';
import { electionKinds } from '../../algorithms/elections/index.ts';
import type { BrokenAssumption } from '../../checkers/broken-assumptions.ts';
import {
  addToSeries,
  type CountedSeries,
  checkElectionCounts,
  type ExpectedCounts,
  exemption,
  expectedCountsOf,
  explainMissingMajority,
  joinSeries,
  verdictOnSeries,
} from '../../checkers/election/counts.ts';
import { ElectionChecker, settlingTimeOf } from '../../checkers/election/election.ts';
import type { FaultPlan } from '../../checkers/faults.ts';
import type { Findings } from '../../checkers/findings.ts';
import { RunChecker } from '../../checkers/run-checker.ts';
import type { Verdict } from '../../checkers/verdict.ts';
import { type NodeId, nodeId, type Protocol } from '../../core/protocol.ts';
import { type Duration, milliseconds, none, ppm, type TrueTime } from '../../core/time.ts';
import type { PlannedEntry } from '../../runtime/faults/intervals.ts';
import { type HistoryEvent, type MessageCount, zeroCount } from '../../runtime/history.ts';
import { type Node, node } from '../../runtime/node/node.ts';
import { electionConfigOf, nodeConfig, withoutClockSync } from '../../runtime/tuning.ts';
import { baseLinkRulesOf } from '../../scenarios/scenario.ts';
import {
  addMessages,
  type Batch,
  type BatchResult,
  type Experiment,
  type Measured,
  mostSevereOf,
  runEachSeed,
  sumOf,
  totalMessagesOf,
} from './batches.ts';
import { findNewestLeader } from './newest-leader.ts';
import { Simulator } from './simulator.ts';
import { runInSlices, type Sliced, withVerdictsSoFar } from './slices.ts';

export interface ElectionExperiment extends Experiment {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
  readonly down: readonly number[];
  readonly initiators: readonly number[];
  /** The length of each run. Default: long enough for an election to finish. */
  readonly span: Duration | undefined;
  /** Overrides of the default settings, such as a timeout that is too short. */
  readonly config?: Partial<ElectionConfig>;
  /** Replaces the protocol of a node, for example by one with a bug. */
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
}

export interface MeasuredElection extends Measured {
  /** The predicted message counts of one run. */
  readonly expected: ExpectedCounts;
  /** Set if a run was shorter than an election may take, and its running members had not yet agreed on one of them. */
  readonly endedEarly?: { readonly runs: number; readonly neededUs: Duration };
}

export interface ElectionBatch extends BatchResult, Pick<MeasuredElection, 'leader' | 'messages' | 'verdicts'> {
  /** The elections of all its runs. A run can have none, or several. */
  readonly series: CountedSeries | undefined;
  /** The number of runs that ended too early for the members to agree. */
  readonly earlyEnds: number;
}

/**
 * Returns `undefined` if it is stopped before the first election can have finished, because the counts would then
 * contradict the formula.
 */
export function* runElectionBatch(
  experiment: ElectionExperiment,
  batch: Batch,
  observe: (event: HistoryEvent) => void = () => undefined,
): Sliced<ElectionBatch | undefined> {
  const { algorithm, mode, down } = experiment;
  const config = configOf(experiment);
  const faults = planOf(experiment);
  const expected = expectedOf(experiment);
  const messages: Record<string, MessageCount> = Object.fromEntries(
    electionKinds(algorithm, mode).map((kind) => [kind, zeroCount]),
  );
  const findings = createCountFindings();
  let verdicts: readonly Verdict[] = [];
  let series: CountedSeries | undefined;
  let isSettled = false;
  let earlyEnds = 0;
  let leader: NodeId | null = null;
  const runs = yield* runEachSeed(batch, function* (seed) {
    const checker = new RunChecker({ election: config, faults });
    // A member that never starts leaves no event, so the checker would take the running members for a majority.
    if (minorityOf(experiment) !== undefined) for (const id of down) checker.cluster.members.add(nodeId(id));
    const sim = startElection(experiment, seed, (event) => {
      checker.observe(event);
      observe(event);
    });
    const isFinished = yield* withVerdictsSoFar(runInSlices(sim, spanOf(experiment)), (at) => checker.verdicts(at));
    isSettled = hasSettled(experiment, sim);
    addMessages(messages, sim.counts);
    leader = findNewestLeader(sim.processes)?.id ?? null;
    if (isFinished && !isSettled && minorityOf(experiment) === undefined && !followOneLeader(sim, leader))
      earlyEnds += 1;
    verdicts = mostSevereOf([...verdicts, ...checker.verdicts(sim.now())]);
    const measured = Object.fromEntries(sim.counts);
    const verdict = checkElectionCounts(findings, {
      expected,
      measured,
      runs: 1,
      broken: findBrokenAssumption(experiment),
    });
    const whole = addToSeries(undefined, { verdict, delivered: totalMessagesOf([{ messages: measured }]).delivered });
    series = joinAll([
      series,
      verdict.verdict === 'bug' && isFinished ? yield* splitRun(experiment, seed, whole) : whole,
    ]);
    return isFinished;
  });
  return runs > 0 || isSettled ? { runs, leader, messages, verdicts, series, earlyEnds } : undefined;
}

const nodesOf = (experiment: ElectionExperiment): FaultPlan['nodes'] =>
  idsOf(experiment).map((id) => ({ id, name: `p${id}` }));

/** All that is done to the cluster: each initiator calls an election at time zero. */
const timelineOf = ({ initiators }: ElectionExperiment): readonly (PlannedEntry & { readonly id: NodeId })[] =>
  initiators.map((id) => ({ at: none, verb: 'elect', id: nodeId(id) }));

/** Tells the checker what `startElection` sets up. */
const planOf = (experiment: ElectionExperiment): FaultPlan => ({
  nodes: nodesOf(experiment),
  delay: experiment.delay,
  loss: experiment.loss,
  timeline: timelineOf(experiment),
  isComplete: true,
  isUnderWay: true,
});

function startElection(
  experiment: ElectionExperiment,
  seed: number,
  observe: (event: HistoryEvent) => void,
): Simulator {
  const protocol = node(nodeConfig('member', 'cristian', withoutClockSync, configOf(experiment)));
  const processes = nodesOf(experiment).map(({ id, name }) => ({
    id,
    name,
    role: 'member',
    protocol: experiment.mutate?.(protocol) ?? protocol,
    offset: milliseconds(0),
    drift: ppm(0),
    down: experiment.down.includes(id),
  }));
  const sim = new Simulator({ seed, processes, rules: baseLinkRulesOf(experiment), observe });
  for (const { id } of timelineOf(experiment))
    sim.process(id).deliver({ kind: 'command', command: { kind: 'election.call' } });
  return sim;
}

/**
 * The messages of a `whole` run can differ from the formula because it did not have exactly one complete election. So
 * the run is repeated for the checker that tells elections apart, which would make every run much slower.
 */
function* splitRun(
  experiment: ElectionExperiment,
  seed: number,
  whole: CountedSeries,
): Sliced<CountedSeries | undefined> {
  const checker = new ElectionChecker(configOf(experiment), {
    equalDelays: hasEqualDelays(experiment),
    members: idsOf(experiment),
  });
  // A start at the instant of an election would explain any count.
  const sim = startElection(experiment, seed, (event) =>
    checker.observe(event.kind === 'node.started' ? { ...event, trueUs: beforeTheRun } : event),
  );
  if (!(yield* runInSlices(sim, spanOf(experiment), { progress: () => 1 }))) return undefined;
  const found = checker.series(sim.now());
  const isOneElection =
    found?.elections === 1 && found.delivered[0] === whole.delivered[0] && hasSettled(experiment, sim);
  // The experiment's formula is the stricter one, because it knows that the initiators start at the same time.
  return isOneElection && found.worst.verdict === 'holds' ? whole : found;
}

const hasSettled = (experiment: ElectionExperiment, sim: Simulator): boolean =>
  sim.now() >= settlingTimeOf(configOf(experiment), experiment.nodes);

const followOneLeader = ({ processes }: Simulator, leader: NodeId | null): boolean =>
  leader !== null &&
  processes.every(({ state }) => state?.role !== 'member' || state.election.leadership.leader === leader);

const beforeTheRun = -1 as TrueTime;

export function combineElectionBatches(
  experiment: ElectionExperiment,
  batches: readonly ElectionBatch[],
): MeasuredElection {
  const { messages, delivered } = totalMessagesOf(batches);
  const runs = sumOf(batches, (batch) => Math.max(1, batch.runs));
  const expected = expectedOf(experiment);
  const series = joinAll(batches.map((batch) => batch.series));
  const broken = findBrokenAssumption(experiment);
  const totals = checkElectionCounts(createCountFindings(), { expected, measured: messages, runs, broken });
  // A sum says nothing about a single election, unless all are right or the formula applies to none.
  const isSumEnough =
    broken !== undefined || (series?.elections === runs && series.worst.verdict === 'holds' && !totals.isViolated);
  const counts = isSumEnough ? totals : series && verdictOnSeries(series);
  const earlyEnds = sumOf(batches, (batch) => batch.earlyEnds);
  const neededUs = settlingTimeOf(configOf(experiment), experiment.nodes);
  return {
    seed: experiment.seed,
    leader: batches.at(-1)?.leader ?? null,
    messages,
    delivered,
    expected,
    ...(earlyEnds > 0 && { endedEarly: { runs: earlyEnds, neededUs } }),
    verdicts: [...mostSevereOf(batches.flatMap(({ verdicts }) => verdicts)), ...(counts === undefined ? [] : [counts])],
  };
}

const idsOf = ({ nodes }: ElectionExperiment): readonly NodeId[] =>
  Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
const hasEqualDelays = ({ delay }: ElectionExperiment): boolean => delay.distribution === 'constant';
const spanOf = (experiment: ElectionExperiment): Duration =>
  experiment.span ?? settlingTimeOf(configOf(experiment), experiment.nodes);

function expectedOf(experiment: ElectionExperiment): ExpectedCounts {
  const { algorithm, mode, down, initiators } = experiment;
  return expectedCountsOf({
    algorithm,
    mode,
    ids: idsOf(experiment),
    down,
    initiators,
    equalDelays: hasEqualDelays(experiment),
  });
}

/** The experiment knows its assumptions, so this observer needs no event. */
const createCountFindings = (): Findings => new ElectionChecker().observer.createFindings('election.counts', []);

const joinAll = (all: readonly (CountedSeries | undefined)[]): CountedSeries | undefined =>
  all.filter((series) => series !== undefined).reduce<CountedSeries | undefined>(joinSeries, undefined);

const minorityOf = ({ mode, nodes, down }: ElectionExperiment): BrokenAssumption | undefined =>
  explainMissingMajority(mode, nodes, new Set(down).size);

/** Why the formula for the message counts does not apply, if it does not. */
function findBrokenAssumption(experiment: ElectionExperiment): BrokenAssumption | undefined {
  const { loss, delay } = experiment;
  if (loss > 0) return exemption('no-loss', 'frames are lost');
  return delay.distribution === 'normal' || delay.distribution === 'exponential'
    ? exemption('bounded-delay', 'delays are unbounded')
    : minorityOf(experiment);
}

function configOf({ algorithm, mode, delay, loss, span, config }: ElectionExperiment): ElectionConfig {
  const derived = electionConfigOf({ election: { algorithm, mode, begins: 'manual' }, delay });
  // Without message loss or leases to renew, no failure detection is needed.
  const { detector } = loss > 0 || mode === 'safe' || span !== undefined ? derived : fixedLeaderConfig;
  return { ...derived, detector, ...config };
}
