/**
 * Measures a clock algorithm over many simulated runs: the width of its error bounds, the true error of its estimates,
 * and its message cost. The seed of each run is derived from the experiment's seed.
 */

import type { Average } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { defaults as cristianDefaults } from '../../algorithms/clocks/cristian/cristian.ts';
import type { Estimator } from '../../algorithms/clocks/cristian/estimators.ts';
import type { ClockChecker } from '../../checkers/clock/clock.ts';
import { addClockVerdicts, type TalliedVerdicts } from '../../checkers/clock/tally.ts';
import { RunChecker } from '../../checkers/run-checker.ts';
import { square } from '../../core/maths.ts';
import { type NodeId, nodeId } from '../../core/protocol.ts';
import { between, stream } from '../../core/random.ts';
import { type Duration, longest, microseconds, type Ppm, ppm, seconds, sum, type TrueTime } from '../../core/time.ts';
import type { Delay } from '../../runtime/faults/delay.ts';
import type { Lie } from '../../runtime/faults/lies.ts';
import type { HistoryEvent, MessageCount } from '../../runtime/history.ts';
import { type ClockAlgorithmName, type NodeConfig, node, syncStateOf } from '../../runtime/node/node.ts';
import { nodeConfig, tuneForDelays } from '../../runtime/tuning.ts';
import { baseLinkRulesOf } from '../../scenarios/scenario.ts';
import {
  addMessages,
  type Batch,
  type BatchResult,
  type Experiment,
  type Measured,
  maxOf,
  runEachSeed,
  sumOf,
  totalMessagesOf,
} from './batches.ts';
import { type CommitWaitFigures, measureCommitWait } from './commit-wait.ts';
import { Simulator } from './simulator.ts';
import { runInSlices, type Sliced, withVerdictsSoFar } from './slices.ts';

export interface ClockExperiment extends Experiment {
  readonly clock: ClockAlgorithmName;
  /**
   * From node to node, the drift alternates between `+drift` and `-drift`. The clocks start within `offset` of true
   * time.
   */
  readonly drift: Ppm;
  readonly offset: Duration;
  readonly samples: number;
  /**
   * The maximum number of exchanges for one reading. `acceptWithin` is the longest round trip that counts as a sample.
   * Its default suits the delay.
   */
  readonly attempts: number;
  readonly acceptWithin: Duration | undefined;
  /** The minimum one-way delay that the estimators assume. */
  readonly leastDelay: Duration;
  readonly gamma: Duration;
  readonly estimator: Estimator;
  readonly average: Average;
  /** The number of members that lie about their clocks, starting from the lowest id. */
  readonly liars: number;
  /**
   * The number of transactions at the end of the last run, each timestamped by its node's clock. With `wait`, each
   * waits until its timestamp is certainly in the past (commit wait).
   */
  readonly transactions?: number;
  readonly wait?: boolean;
  /** The length of each run. Default: one reading for Cristian, or one minute for Berkeley. */
  readonly span: Duration | undefined;
}

export interface MeasuredClocks extends Measured {
  readonly clock: ClockFigures;
  readonly commits?: CommitWaitFigures;
}

/**
 * Statistics of all accepted readings, each taken when it was accepted. `spreadUs` is the largest difference between
 * members at the end of a run.
 */
export interface ClockFigures {
  readonly samples: number;
  readonly contained: number;
  readonly boundMeanUs: number;
  readonly errorRmsUs: number;
  readonly errorMaxUs: number;
  readonly spreadUs: number;
}

export interface ClockBatch
  extends BatchResult,
    TalliedVerdicts,
    Pick<MeasuredClocks, 'leader' | 'messages' | 'commits'> {
  readonly readings: ReadingSums;
  readonly spreadUs: number;
}

interface ReadingSums {
  samples: number;
  contained: number;
  bounds: number;
  squaredErrors: number;
  maxError: number;
}

/**
 * The runs of a batch share a checker, which explains a violation by the broken assumptions of any of them. Every run
 * breaks the same assumptions in the same way, unless a message can be faster than `leastDelay`. In that case the
 * verdicts would depend on the batches.
 */
export const canSplitClockRuns = ({ delay, leastDelay }: ClockExperiment): boolean => leastDelay <= minDelayOf(delay);

function minDelayOf(delay: Delay): number {
  if (delay.distribution === 'trace') return Math.min(...delay.delays);
  return delay.distribution === 'constant' ? delay.value : 'least' in delay ? delay.least : 0;
}

export function* runClockBatch(experiment: ClockExperiment, batch: Batch): Sliced<ClockBatch> {
  const { leastDelay, average, gamma, transactions = 0, wait = true } = experiment;
  const checker = new RunChecker({ clocks: { rho: rhoOf(experiment), leastDelay, average, gamma } })
    .clocks as ClockChecker;
  const readings = new ReadingStatistics(checker);
  const messages: Record<string, MessageCount> = {};
  let leader: NodeId | null = null;
  let spreadUs = 0;
  let commits: CommitWaitFigures | undefined;
  const runs = yield* runEachSeed(batch, function* (seed, isLastRun) {
    const sim = createSimulator(experiment, seed, (event) => readings.observe(event));
    sim.setLies(liesOf(experiment));
    const isFinished = yield* withVerdictsSoFar(runInSlices(sim, spanOf(experiment)), () => checker.verdicts());
    checker.bound.check(sim.now());
    addMessages(messages, sim.counts);
    spreadUs = Math.max(spreadUs, spreadOf(sim, experiment));
    if (isFinished && isLastRun && transactions > 0)
      commits = yield* measureCommitWait(sim, followersOf(experiment), transactions, wait);
    const { state } = sim.process(nodeId(experiment.nodes));
    leader = (state && syncStateOf(state).leader) ?? null;
    return isFinished;
  });
  return {
    runs,
    leader,
    messages,
    readings: readings.sums,
    spreadUs,
    ...(commits && { commits }),
    verdicts: checker.verdicts(),
    tallies: checker.tallies(),
  };
}

export function combineClockBatches(
  { seed, average }: ClockExperiment,
  batches: readonly ClockBatch[],
): MeasuredClocks {
  const { leader = null, commits } = batches.at(-1) ?? {};
  const samples = sumOf(batches, ({ readings }) => readings.samples);
  const meanOf = (key: 'bounds' | 'squaredErrors'): number =>
    sumOf(batches, ({ readings }) => readings[key]) / Math.max(1, samples);
  return {
    seed,
    leader,
    ...totalMessagesOf(batches),
    clock: {
      samples,
      contained: sumOf(batches, ({ readings }) => readings.contained),
      boundMeanUs: Math.round(meanOf('bounds')),
      errorRmsUs: Math.round(Math.sqrt(meanOf('squaredErrors'))),
      errorMaxUs: maxOf(batches, ({ readings }) => readings.maxError),
      spreadUs: maxOf(batches, ({ spreadUs }) => spreadUs),
    },
    ...(commits && { commits }),
    verdicts: addClockVerdicts(batches, average),
  };
}

/**
 * Compares each accepted reading with the true offset. It does so at the node's next `clock.line` event, which reports
 * the corrected clock.
 */
class ReadingStatistics {
  readonly #checker: ClockChecker;
  readonly #accepted = new Set<NodeId>();
  readonly sums: ReadingSums = { samples: 0, contained: 0, bounds: 0, squaredErrors: 0, maxError: 0 };

  constructor(checker: ClockChecker) {
    this.#checker = checker;
  }

  observe(event: HistoryEvent): void {
    this.#checker.observe(event);
    if (event.kind === 'cristian.read' || event.kind === 'berkeley.adjusted') this.#accepted.add(event.node);
    if (event.kind === 'clock.line' && this.#accepted.delete(event.node) && event.leader !== event.node)
      this.#addSample(event.node, event.trueUs);
  }

  #addSample(node: NodeId, at: TrueTime): void {
    const clock = this.#checker.bound.at(node, at);
    if (
      clock === undefined ||
      clock.offsetFromLeaderUs === null ||
      clock.trueOffsetFromLeaderUs === null ||
      clock.boundUs === null
    )
      return;
    const error = Math.abs(clock.offsetFromLeaderUs - clock.trueOffsetFromLeaderUs);
    const { sums } = this;
    sums.samples += 1;
    sums.contained += error <= clock.boundUs ? 1 : 0;
    sums.bounds += clock.boundUs;
    sums.squaredErrors += square(error);
    sums.maxError = Math.max(sums.maxError, error);
  }
}

function createSimulator(experiment: ClockExperiment, seed: number, observe: (event: HistoryEvent) => void): Simulator {
  const random = stream(seed, 'clocks');
  const protocol = node(configOf(experiment));
  const processes = Array.from({ length: experiment.nodes }, (_, i) => ({
    id: nodeId(i + 1),
    name: `p${i + 1}`,
    role: 'member',
    protocol,
    offset: microseconds(between(random, -experiment.offset, experiment.offset)),
    drift: ppm(i % 2 === 0 ? experiment.drift : -experiment.drift),
  }));
  return new Simulator({
    seed,
    processes,
    rules: baseLinkRulesOf(experiment),
    plannedWork: { exchanges: experiment.attempts },
    observe,
  });
}

function configOf(experiment: ClockExperiment): NodeConfig {
  const { cristian, berkeley } = tunedConfigOf(experiment);
  const {
    samples,
    attempts,
    acceptWithin = cristian.acceptWithin,
    leastDelay,
    estimator,
    average,
    gamma,
    clock,
  } = experiment;
  const rho = rhoOf(experiment);
  const period = cristianPeriodOf(experiment);
  return {
    role: 'member',
    clock,
    cristian: {
      ...cristian,
      discipline: 'offset',
      rho,
      samples,
      attempts,
      acceptWithin,
      leastDelay,
      estimator,
      period,
    },
    berkeley: { ...berkeley, rho, average, gamma, period: berkeleyPeriodOf(experiment) },
  };
}

const tunedConfigOf = ({ clock, delay }: ClockExperiment): NodeConfig =>
  nodeConfig('member', clock, tuneForDelays(delay));

const berkeleyPeriodOf = (e: ClockExperiment): Duration => longest(seconds(10), tunedConfigOf(e).berkeley.period);

/** The assumed drift bound must cover the experiment's drift. */
const rhoOf = ({ drift }: ClockExperiment): Ppm => ppm(Math.max(50, Math.abs(drift)));

const maxReadingTime = (e: ClockExperiment): Duration =>
  (e.attempts * tunedConfigOf(e).cristian.answerWithin) as Duration;

const cristianPeriodOf = (e: ClockExperiment): Duration => sum(seconds(1), maxReadingTime(e));

/** The time from one reading or round to the next. */
export const periodOf = (e: ClockExperiment): Duration =>
  e.clock === 'cristian' ? cristianPeriodOf(e) : berkeleyPeriodOf(e);

export const spanOf = (e: ClockExperiment): Duration =>
  e.span ?? (e.clock === 'cristian' ? sum(cristianDefaults.settle, maxReadingTime(e)) : seconds(60));

/** Member 1 lies by one second, member 2 by two seconds, and so on. */
const liesOf = ({ liars }: ClockExperiment): readonly Lie[] =>
  Array.from({ length: liars }, (_, i) => ({ from: nodeId(i + 1), by: seconds(i + 1) }));

const followersOf = ({ nodes }: ClockExperiment): readonly NodeId[] =>
  Array.from({ length: nodes - 1 }, (_, i) => nodeId(i + 1));

/** The largest clock difference between members that do not lie. */
function spreadOf(sim: Simulator, { nodes, liars }: ClockExperiment): number {
  const clocks = Array.from({ length: nodes - liars }, (_, i) => sim.process(nodeId(liars + i + 1)).reading().clock);
  return Math.max(...clocks) - Math.min(...clocks);
}
