/**
 * Measures a clock algorithm over many simulated runs: the width of its error bounds, the true error of its estimates, and its message cost. The seed
 * of each run is derived from the experiment's seed.
 */

import { ClockChecker } from '../checkers/clock.ts';
import type { Verdict } from '../checkers/verdict.ts';
import type { Average } from '../clocks/agreement.ts';
import { defaults as berkeleyDefaults } from '../clocks/berkeley/berkeley.ts';
import { defaults as cristianDefaults } from '../clocks/cristian/cristian.ts';
import type { Estimator } from '../clocks/cristian/estimators.ts';
import type { Delay } from '../faults/delay.ts';
import type { Lie } from '../faults/lies.ts';
import type { HistoryEvent, MessageCount } from '../history.ts';
import { square } from '../maths.ts';
import { type ClockAlgorithmName, type NodeConfig, node, syncStateOf } from '../node.ts';
import { type NodeId, nodeId } from '../protocol.ts';
import { between, stream } from '../random.ts';
import { addCounts, zeroCount } from '../report/tally.ts';
import { baseLinkRulesOf } from '../scenario/scenario.ts';
import { type Duration, microseconds, milliseconds, type Ppm, ppm, seconds, sum, type TrueTime } from '../time.ts';
import { type CommitWaitFigures, measureCommitWait } from './commit-wait.ts';
import { Simulator } from './simulator.ts';

export interface ClockExperiment {
  readonly clock: ClockAlgorithmName;
  readonly nodes: number;
  readonly delay: Delay;
  readonly loss: number;
  /** From node to node, the drift alternates between `+drift` and `-drift`. The clocks start within `offset` of true time. */
  readonly drift: Ppm;
  readonly offset: Duration;
  readonly samples: number;
  /** The maximum number of exchanges for one reading. `acceptWithin` is the longest round trip that counts as a sample. */
  readonly attempts: number;
  readonly acceptWithin: Duration;
  /** The minimum one-way delay that the estimators assume. */
  readonly leastDelay: Duration;
  readonly gamma: Duration;
  readonly estimator: Estimator;
  readonly average: Average;
  /** The number of members that lie about their clocks, starting from the lowest id. */
  readonly liars: number;
  /**
   * The number of transactions at the end of the last run, each timestamped by its node's clock. With `wait`, each waits until its timestamp is
   * certainly in the past (commit wait).
   */
  readonly transactions?: number;
  readonly wait?: boolean;
  /** The length of each run. Default: one reading for Cristian, or one minute for Berkeley. */
  readonly span: Duration | undefined;
  readonly runs: number;
  readonly seed: number;
}

export interface MeasuredClocks {
  readonly seed: number;
  /** The leader at the end of the last run, or `null` if there was none. */
  readonly leader: NodeId | null;
  readonly messages: Readonly<Record<string, MessageCount>>;
  readonly delivered: number;
  readonly clock: ClockFigures;
  readonly commits?: CommitWaitFigures;
  readonly verdicts: readonly Verdict[];
}

/** Statistics of all accepted readings, each taken when it was accepted. `spreadUs` is the largest difference between members at the end of a run. */
export interface ClockFigures {
  readonly samples: number;
  readonly contained: number;
  readonly boundMeanUs: number;
  readonly errorRmsUs: number;
  readonly errorMaxUs: number;
  readonly spreadUs: number;
}

export function measureClocks(experiment: ClockExperiment): MeasuredClocks {
  const { seed, runs } = experiment;
  const seeds = stream(seed, 'runs');
  const checker = new ClockChecker({
    rho: rhoOf(experiment),
    leastDelay: experiment.leastDelay,
    average: experiment.average,
    gamma: experiment.gamma,
  });
  const readings = new ReadingStatistics(checker);
  const messages: Record<string, MessageCount> = {};
  let leader: NodeId | null = null;
  let spread = 0;
  let commits: CommitWaitFigures | undefined;
  for (let run = 0; run < runs; run++) {
    const sim = createSimulator(experiment, Math.floor(seeds() * 0x1_0000_0000), (event) => readings.observe(event));
    sim.setLies(liesOf(experiment));
    sim.run(spanOf(experiment));
    checker.bound.check(sim.now());
    for (const [kind, count] of sim.counts) messages[kind] = addCounts(messages[kind] ?? zeroCount, count);
    spread = Math.max(spread, spreadOf(sim, experiment));
    if (run === runs - 1 && experiment.transactions)
      commits = measureCommitWait(sim, followersOf(experiment), experiment.transactions, experiment.wait ?? true);
    const { state } = sim.process(nodeId(experiment.nodes));
    leader = (state && syncStateOf(state).leader) ?? null;
  }
  const delivered = Object.values(messages).reduce((n, count) => n + count.delivered, 0);
  return {
    seed,
    leader,
    messages,
    delivered,
    clock: { ...readings.figures(), spreadUs: spread },
    ...(commits && { commits }),
    verdicts: checker.verdicts(),
  };
}

/** Compares each accepted reading with the true offset. It does so at the node's next `clock.line` event, which reports the corrected clock. */
class ReadingStatistics {
  readonly #checker: ClockChecker;
  readonly #accepted = new Set<NodeId>();
  #samples = 0;
  #contained = 0;
  #boundSum = 0;
  #squaredErrorSum = 0;
  #maxError = 0;

  constructor(checker: ClockChecker) {
    this.#checker = checker;
  }

  observe(event: HistoryEvent): void {
    this.#checker.observe(event);
    if (event.kind === 'cristian.read' || event.kind === 'berkeley.adjusted') this.#accepted.add(event.node);
    if (event.kind === 'clock.line' && this.#accepted.delete(event.node) && event.leader !== event.node) this.#addSample(event.node, event.trueUs);
  }

  figures(): Omit<ClockFigures, 'spreadUs'> {
    const n = Math.max(1, this.#samples);
    return {
      samples: this.#samples,
      contained: this.#contained,
      boundMeanUs: Math.round(this.#boundSum / n),
      errorRmsUs: Math.round(Math.sqrt(this.#squaredErrorSum / n)),
      errorMaxUs: this.#maxError,
    };
  }

  #addSample(node: NodeId, at: TrueTime): void {
    const clock = this.#checker.bound.at(node, at);
    if (clock === undefined || clock.offsetUs === null || clock.trueOffsetUs === null || clock.boundUs === null) return;
    const error = Math.abs(clock.offsetUs - clock.trueOffsetUs);
    this.#samples += 1;
    this.#contained += error <= clock.boundUs ? 1 : 0;
    this.#boundSum += clock.boundUs;
    this.#squaredErrorSum += square(error);
    this.#maxError = Math.max(this.#maxError, error);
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
  return new Simulator({ seed, processes, rules: baseLinkRulesOf(experiment), observe });
}

function configOf(experiment: ClockExperiment): NodeConfig {
  const { samples, attempts, acceptWithin, leastDelay, estimator, average, gamma, clock } = experiment;
  const rho = rhoOf(experiment);
  const period = periodOf({ ...experiment, clock: 'cristian' });
  return {
    role: 'member',
    clock,
    cristian: { ...cristianDefaults, discipline: 'offset', rho, samples, attempts, acceptWithin, leastDelay, estimator, answerWithin, period },
    berkeley: { ...berkeleyDefaults, rho, average, gamma, period: berkeleyPeriod },
  };
}

const answerWithin = milliseconds(200);
const berkeleyPeriod = seconds(10);

/** The assumed drift bound must cover the experiment's drift. */
const rhoOf = ({ drift }: ClockExperiment): Ppm => ppm(Math.max(50, Math.abs(drift)));

const maxReadingTime = ({ attempts }: ClockExperiment): Duration => (attempts * answerWithin) as Duration;

/** The time from one reading or round to the next. */
export const periodOf = (e: ClockExperiment): Duration => (e.clock === 'cristian' ? sum(seconds(1), maxReadingTime(e)) : berkeleyPeriod);

export const spanOf = (e: ClockExperiment): Duration =>
  e.span ?? (e.clock === 'cristian' ? sum(cristianDefaults.settle, maxReadingTime(e)) : seconds(60));

/** Member 1 lies by one second, member 2 by two seconds, and so on. */
const liesOf = ({ liars }: ClockExperiment): readonly Lie[] => Array.from({ length: liars }, (_, i) => ({ from: nodeId(i + 1), by: seconds(i + 1) }));

const followersOf = ({ nodes }: ClockExperiment): readonly NodeId[] => Array.from({ length: nodes - 1 }, (_, i) => nodeId(i + 1));

/** The largest clock difference between members that do not lie. */
function spreadOf(sim: Simulator, { nodes, liars }: ClockExperiment): number {
  const clocks = Array.from({ length: nodes - liars }, (_, i) => sim.process(nodeId(liars + i + 1)).reading().clock);
  return Math.max(...clocks) - Math.min(...clocks);
}
