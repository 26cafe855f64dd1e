/**
 * Measures the message cost of simulated elections and compares it with the algorithm's formula. Some nodes are down
 * from the start, and the initiators start an election at time zero.
 */

import { defaults as berkeleyDefaults } from '../../algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristianDefaults } from '../../algorithms/clocks/cristian/cristian.ts';
import {
  type Algorithm,
  type ElectionConfig,
  electionDefaults,
  fixedLeaderConfig,
  type Mode,
} from '../../algorithms/elections/config.ts';
import { electionKinds } from '../../algorithms/elections/index.ts';
import type { BrokenAssumption } from '../../checkers/broken-assumptions.ts';
import {
  checkElectionCounts,
  type ExpectedCounts,
  exemption,
  expectedCountsOf,
  explainMissingMajority,
} from '../../checkers/election/counts.ts';
import { ElectionChecker, settlingTimeOf } from '../../checkers/election.ts';
import { RunChecker } from '../../checkers/run-checker.ts';
import type { Verdict } from '../../checkers/verdict.ts';
import { compareTerms, type NodeId, nodeId, type Protocol, type Term } from '../../core/protocol.ts';
import { type Duration, microseconds, milliseconds, ppm, seconds } from '../../core/time.ts';
import { type Delay, maxDelayOf } from '../../runtime/faults/delay.ts';
import { type HistoryEvent, type MessageCount, zeroCount } from '../../runtime/history.ts';
import { type Node, node } from '../../runtime/node/node.ts';
import { baseLinkRulesOf } from '../scenario/scenario.ts';
import {
  addMessages,
  type Batch,
  type BatchResult,
  mostSevereOf,
  runEachSeed,
  sumOf,
  totalMessagesOf,
  wholeBatchOf,
} from './batches.ts';
import { Simulator } from './simulator.ts';
import { runInSlices, runToEnd, type Sliced, withVerdictsSoFar } from './slices.ts';

export interface ElectionExperiment {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
  /** The number of members. Their ids start at 1. */
  readonly nodes: number;
  readonly down: readonly number[];
  readonly initiators: readonly number[];
  readonly delay: Delay;
  readonly loss: number;
  /** The length of each run. Default: long enough for an election to finish. */
  readonly span: Duration | undefined;
  readonly runs: number;
  readonly seed: number;
  /** Overrides of the default settings, such as a timeout that is too short. */
  readonly config?: Partial<ElectionConfig>;
  /** Replaces the protocol of a node, for example by one with a bug. */
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
}

export interface MeasuredElection {
  readonly seed: number;
  /** The leader at the end of the last run, or `null` if there was none. */
  readonly leader: NodeId | null;
  readonly messages: Readonly<Record<string, MessageCount>>;
  readonly delivered: number;
  /** The predicted message counts of one run. */
  readonly expected: ExpectedCounts;
  readonly verdicts: readonly Verdict[];
}

export interface ElectionBatch extends BatchResult, Pick<MeasuredElection, 'leader' | 'messages' | 'verdicts'> {}

export const measureElection = (
  experiment: ElectionExperiment,
  observe?: (event: HistoryEvent) => void,
): MeasuredElection =>
  combineElectionBatches(experiment, [
    runToEnd(runElectionBatch(experiment, wholeBatchOf(experiment), observe)) as ElectionBatch,
  ]);

/**
 * Returns `undefined` if it is stopped before the first election can have finished, because the counts would then
 * contradict the formula.
 */
export function* runElectionBatch(
  experiment: ElectionExperiment,
  batch: Batch,
  observe: (event: HistoryEvent) => void = () => undefined,
): Sliced<ElectionBatch | undefined> {
  const { algorithm, mode, nodes, down, initiators, delay, loss } = experiment;
  const config = configOf(experiment);
  const protocol = node({
    role: 'member',
    election: config,
    clock: 'cristian',
    cristian: clockSyncDisabled,
    berkeley: berkeleyDefaults,
  });
  const settlingTime = settlingTimeOf(config, nodes);
  const messages: Record<string, MessageCount> = Object.fromEntries(
    electionKinds(algorithm, mode).map((kind) => [kind, zeroCount]),
  );
  let verdicts: readonly Verdict[] = [];
  let hasSettled = false;
  let leader: NodeId | null = null;
  const runs = yield* runEachSeed(batch, function* (seed) {
    const checker = new RunChecker({ election: config, faults: { nodes: [], delay, loss, isComplete: true } });
    // A member that never starts leaves no event, so the checker would take the running members for a majority.
    if (minorityOf(experiment) !== undefined) for (const id of down) checker.cluster.members.add(nodeId(id));
    const processes = Array.from({ length: nodes }, (_, i) => ({
      id: nodeId(i + 1),
      name: `p${i + 1}`,
      role: 'member',
      protocol: experiment.mutate?.(protocol) ?? protocol,
      offset: milliseconds(0),
      drift: ppm(0),
      down: down.includes(i + 1),
    }));
    const onEvent = (event: HistoryEvent): void => {
      checker.observe(event);
      observe(event);
    };
    const sim = new Simulator({ seed, processes, rules: baseLinkRulesOf(experiment), observe: onEvent });
    for (const id of initiators)
      sim.process(nodeId(id)).deliver({ kind: 'command', command: { kind: 'election.call' } });
    const isFinished = yield* withVerdictsSoFar(runInSlices(sim, experiment.span ?? settlingTime), (at) =>
      checker.verdicts(at),
    );
    hasSettled = sim.now() >= settlingTime;
    addMessages(messages, sim.counts);
    leader = leaderOf(processes.map(({ id }) => sim.process(id).state));
    verdicts = mostSevereOf([...verdicts, ...checker.verdicts(sim.now())]);
    return isFinished;
  });
  return runs > 0 || hasSettled ? { runs, leader, messages, verdicts } : undefined;
}

export function combineElectionBatches(
  experiment: ElectionExperiment,
  batches: readonly ElectionBatch[],
): MeasuredElection {
  const { algorithm, mode, nodes, down, initiators, delay, seed } = experiment;
  const { messages, delivered } = totalMessagesOf(batches);
  const runs = sumOf(batches, (batch) => Math.max(1, batch.runs));
  const ids = Array.from({ length: nodes }, (_, i) => i + 1);
  const expected = expectedCountsOf({
    algorithm,
    mode,
    ids,
    down,
    initiators,
    equalDelays: delay.distribution === 'constant',
  });
  // The counts of all runs are judged together, so this observer sees no event.
  const findings = new ElectionChecker().observer.createFindings('election.counts', []);
  return {
    seed,
    leader: batches.at(-1)?.leader ?? null,
    messages,
    delivered,
    expected,
    verdicts: [
      ...mostSevereOf(batches.flatMap(({ verdicts }) => verdicts)),
      checkElectionCounts(findings, { expected, measured: messages, runs, broken: findBrokenAssumption(experiment) }),
    ],
  };
}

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

/** Disables clock synchronisation: the first reading is due after the end of the run. */
const clockSyncDisabled = { ...cristianDefaults, settle: seconds(1_000_000) };

function configOf({ algorithm, mode, delay, loss, span, config }: ElectionExperiment): ElectionConfig {
  const maxDelay = Math.max(maxDelayOf(delay), milliseconds(1));
  // Without message loss or leases to renew, no failure detection is needed.
  const detector =
    loss > 0 || mode === 'safe' || span !== undefined ? electionDefaults.detector : fixedLeaderConfig.detector;
  const timeouts = { answerWithin: microseconds(3 * maxDelay), coordinatorWithin: microseconds(6 * maxDelay) };
  return { ...electionDefaults, algorithm, mode, begins: 'when-told', detector, ...timeouts, ...config };
}

/** The leader with the highest term, among the nodes that consider themselves the leader. */
function leaderOf(states: readonly (Node['state'] | undefined)[]): NodeId | null {
  const terms = states.flatMap((state): readonly Term[] => {
    if (state?.role !== 'member') return [];
    const { leader, term, member } = state.election.leadership;
    return leader === member.self && term !== undefined ? [term] : [];
  });
  return terms.toSorted(compareTerms).at(-1)?.node ?? null;
}
