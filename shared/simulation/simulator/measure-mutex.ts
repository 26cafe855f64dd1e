/**
 * Measures simulated critical sections: the message cost of an entry compared with the algorithm's formula, the waiting
 * times, and how often other nodes enter while a node waits. A run ends after the given number of entries, once the
 * messages in flight have arrived.
 */

import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import type { MutexConfig } from '../../algorithms/locks/config.ts';
import type { Cost } from '../../algorithms/locks/descriptor.ts';
import { kindsOf, locks } from '../../algorithms/locks/index.ts';
import { costOf, quorumSize } from '../../checkers/mutex/cost.ts';
import type { MutexChecker } from '../../checkers/mutex/mutex.ts';
import { RunChecker } from '../../checkers/run-checker.ts';
import type { Verdict } from '../../checkers/verdict.ts';
import { log } from '../../core/maths.ts';
import { nodeId, type Protocol } from '../../core/protocol.ts';
import { stream } from '../../core/random.ts';
import {
  type Duration,
  later,
  microseconds,
  milliseconds,
  none,
  ppm,
  seconds,
  sum,
  type TrueTime,
} from '../../core/time.ts';
import { maxDelayOf } from '../../runtime/faults/delay.ts';
import { type HistoryEvent, type MessageCount, zeroCount } from '../../runtime/history.ts';
import { type Node, node } from '../../runtime/node/node.ts';
import { electionConfigOf, mutexConfigOf, nodeConfig, withoutClockSync } from '../../runtime/tuning.ts';
import { baseLinkRulesOf } from '../../scenarios/scenario.ts';
import { LockWaits } from '../report/lock-waits.ts';
import {
  addMessages,
  type Batch,
  type BatchResult,
  type Experiment,
  type Measured,
  maxOf,
  mostSevereOf,
  runEachSeed,
  sumOf,
  totalMessagesOf,
} from './batches.ts';
import { Simulator } from './simulator.ts';
import { runInSlices, type Sliced, withVerdictsSoFar } from './slices.ts';

export interface MutexExperiment extends Experiment {
  /**
   * The algorithm and overrides of its default settings. By default a critical section takes 20 ms, and every node
   * requests again at once.
   */
  readonly lock: Pick<MutexConfig, 'algorithm'> & Partial<MutexConfig>;
  readonly down: readonly number[];
  /** The total over all members. */
  readonly entries: number;
  /** Replaces the protocol of a node, for example by one with a bug. */
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
}

export interface MeasuredMutex extends Measured {
  readonly mutex: MutexFigures;
}

export interface MutexFigures {
  readonly entries: number;
  readonly overlaps: number;
  /**
   * Messages delivered per entry, over the entries with no fault, suspicion or leader change. If there are none, over
   * all entries.
   */
  readonly messagesPerEntry: number;
  readonly expected: Cost;
  /**
   * The waits of all requests. A `pending` request was never granted, and counts as waiting until the end of its run.
   */
  readonly waits: TimeSummary & { readonly pending: number };
  readonly holds: TimeSummary;
  /** The number of entries by other nodes while one node waited. */
  readonly bypass: { readonly largest: number; readonly mean: number };
}

/** In milliseconds. */
export interface TimeSummary {
  readonly meanMs: number;
  readonly p50Ms: number;
  readonly p95Ms: number;
}

/** A run with no entry for this long is considered stuck. */
const stuckAfter = seconds(30);
const defaultHold = milliseconds(20);

export interface MutexBatch extends BatchResult, Pick<MeasuredMutex, 'messages' | 'verdicts'> {
  /** In microseconds. */
  readonly waits: readonly number[];
  readonly holds: readonly number[];
  /** One element for each run. */
  readonly bypasses: readonly MutexFigures['bypass'][];
  readonly totals: Readonly<Record<'entries' | 'overlaps' | 'checkedEntries' | 'cost' | 'pending', number>>;
}

const lockOf = ({ lock, delay }: MutexExperiment): MutexConfig =>
  mutexConfigOf({ workload: { think: 'saturated', shortest: defaultHold, longest: defaultHold }, ...lock }, delay);

export function* runMutexBatch(
  experiment: MutexExperiment,
  batch: Batch,
  observe: (event: HistoryEvent) => void = () => undefined,
): Sliced<MutexBatch> {
  const lock = lockOf(experiment);
  const messages: Record<string, MessageCount> = Object.fromEntries(
    kindsOf(lock.algorithm).map((kind) => [kind, zeroCount]),
  );
  let verdicts: readonly Verdict[] = [];
  const waits: number[] = [];
  const holds: number[] = [];
  const bypasses: MutexFigures['bypass'][] = [];
  const totals = { entries: 0, overlaps: 0, checkedEntries: 0, cost: 0, pending: 0 };
  const runs = yield* runEachSeed(batch, function* (seed) {
    const checker = new RunChecker({
      mutex: lock,
      faults: { nodes: [], delay: experiment.delay, loss: experiment.loss },
    });
    // A member that never starts leaves no event, but it has its place in the quorums.
    if (locks[lock.algorithm].topology === 'quorums')
      for (const id of experiment.down) checker.cluster.members.add(nodeId(id));
    const requests = new LockWaits();
    const run = runOnce({ ...experiment, seed }, lock, (event) => {
      checker.observe(event);
      observe(event);
      requests.observe(event, checker.cluster.state);
      if (event.kind === 'mutex.exited') holds.push(event.held);
    });
    const { counts, at, isFinished } = yield* withVerdictsSoFar(run, (stoppedAt) => checker.verdicts(stoppedAt));
    addMessages(messages, counts);
    verdicts = mostSevereOf([...verdicts, ...checker.verdicts(at)]);
    for (const waited of requests.durations(at)) waits.push(waited);
    const { bypass, entries, overlaps, cost } = checker.mutex as MutexChecker;
    bypasses.push(bypass);
    totals.pending += requests.pending;
    totals.entries += entries;
    totals.overlaps += overlaps;
    totals.checkedEntries += cost.entries;
    totals.cost += cost.messages;
    return isFinished;
  });
  return { runs, messages, verdicts, waits, holds, bypasses, totals };
}

export function combineMutexBatches(experiment: MutexExperiment, batches: readonly MutexBatch[]): MeasuredMutex {
  const { nodes, down, seed } = experiment;
  const alive = Array.from({ length: nodes }, (_, i) => nodeId(i + 1)).filter((id) => !down.includes(id));
  const { messages, delivered } = totalMessagesOf(batches);
  const totalOf = (key: keyof MutexBatch['totals']): number => sumOf(batches, ({ totals }) => totals[key]);
  const entries = totalOf('entries');
  const checkedEntries = totalOf('checkedEntries');
  const bypasses = batches.flatMap((batch) => batch.bypasses);
  return {
    seed,
    leader: alive.at(-1) ?? null,
    messages,
    delivered,
    mutex: {
      entries,
      overlaps: totalOf('overlaps'),
      messagesPerEntry: checkedEntries > 0 ? totalOf('cost') / checkedEntries : entries > 0 ? delivered / entries : 0,
      expected: expectedCostOf(lockOf(experiment), nodes, alive.length),
      waits: { ...summariseTimes(batches.map(({ waits }) => waits)), pending: totalOf('pending') },
      holds: summariseTimes(batches.map(({ holds }) => holds)),
      bypass: {
        largest: maxOf(bypasses, ({ largest }) => largest),
        mean: sumOf(bypasses, ({ mean }) => mean / bypasses.length),
      },
    },
    verdicts: mostSevereOf(batches.flatMap(({ verdicts }) => verdicts)),
  };
}

interface RunResult {
  readonly counts: ReadonlyMap<string, MessageCount>;
  readonly at: TrueTime;
  /** False if the caller stopped the run. */
  readonly isFinished: boolean;
}

/**
 * The time before the first request. In it, nodes discover each other, a new coordinator ends its initial wait, and the
 * first token is created.
 */
const warmUp = seconds(3);

/**
 * One run. Nodes stop requesting after `entries` requests. The run ends when each request has been served and its node
 * has left the critical section, or when the run is stuck.
 */
function* runOnce(
  experiment: MutexExperiment,
  lock: MutexConfig,
  observe: (event: HistoryEvent) => void,
): Sliced<RunResult> {
  const { nodes, down, entries, delay, seed, mutate } = experiment;
  let requested = 0;
  let exited = 0;
  let lastProgress: number = none;
  const protocol = node({ ...nodeConfig('member', 'cristian', withoutClockSync, electionOf(experiment)), mutex: lock });
  const limitedProtocol: Protocol<Node> = {
    start(member, now, stored) {
      const { state, effects } = protocol.start(member, now, stored);
      return {
        state,
        effects: effects.filter((effect) => effect.kind !== 'set-timer' || effect.timer !== 'mutex.want'),
      };
    },
    step: (state, input, now) =>
      input.kind === 'timer' && input.timer === 'mutex.want' && requested >= entries
        ? { state, effects: [] }
        : protocol.step(state, input, now),
  };
  const processes = Array.from({ length: nodes }, (_, i) => ({
    id: nodeId(i + 1),
    name: `p${i + 1}`,
    role: 'member',
    protocol: mutate?.(limitedProtocol) ?? limitedProtocol,
    offset: milliseconds(0),
    drift: ppm(0),
    down: down.includes(i + 1),
  }));
  const onEvent = (event: HistoryEvent): void => {
    if (event.kind === 'mutex.requested') requested += 1;
    if (event.kind === 'mutex.exited') exited += 1;
    if (event.kind === 'mutex.entered' || event.kind === 'mutex.exited') lastProgress = event.trueUs;
    observe(event);
  };
  const sim = new Simulator({
    seed,
    processes,
    rules: baseLinkRulesOf(experiment),
    vectors: false,
    plannedWork: { requests: entries },
    observe: onEvent,
  });
  const progress = (): number => exited / entries;
  if (!(yield* runInSlices(sim, warmUp, { progress }))) return { counts: new Map(), at: sim.now(), isFinished: false };
  lastProgress = warmUp;
  const before = new Map([...sim.counts].map(([kind, count]) => [kind, { ...count }]));
  const random = stream(seed, 'thoughts');
  for (const { id, down: isDown } of processes) {
    const thinkTime =
      lock.workload.think === 'saturated' || lock.workload.think === 'off'
        ? none
        : microseconds(-log(1 - random()) * lock.workload.think);
    if (!isDown)
      sim.at(later(sim.now(), thinkTime), () => sim.process(id).deliver({ kind: 'timer', timer: 'mutex.want' }));
  }
  const isOver = (): boolean =>
    exited >= entries ||
    sim.now() - lastProgress > stuckAfter + (lock.workload.think === 'saturated' ? 0 : maxThinkTime(lock));
  const isFinished = yield* runInSlices(sim, seconds(1_000_000), { isOver, progress });
  // Wait for the messages in flight, except on a ring, where the token circulates for ever.
  if (isFinished && locks[lock.algorithm].topology !== 'ring') sim.run(sum(maxDelayOf(delay), maxDelayOf(delay)));
  return {
    counts: new Map(
      [...sim.counts].map(([kind, count]) => [kind, subtractCounts(count, before.get(kind) ?? zeroCount)]),
    ),
    at: sim.now(),
    isFinished,
  };
}

/** Subtracts the messages of the warm-up, such as a circulating token, which are not a cost of any entry. */
const subtractCounts = (a: MessageCount, b: MessageCount): MessageCount => ({
  attempted: a.attempted - b.attempted,
  delivered: a.delivered - b.delivered,
  dropped: a.dropped - b.dropped,
  unanswered: a.unanswered - b.unanswered,
});

/**
 * If no message is lost and no node is down, nodes need heartbeats only to discover each other, and no node is ever
 * suspected.
 */
function electionOf({ down, delay, loss, nodes, lock }: MutexExperiment): ElectionConfig {
  const needsDetector = loss > 0 || down.length > 0 || lock.onCrash === 'suspect';
  const derived = electionConfigOf({ election: { begins: down.includes(nodes) ? 'auto' : 'manual' }, delay });
  return needsDetector ? derived : { ...derived, detector: { every: seconds(1), missed: 1_000_000 } };
}

const maxThinkTime = ({ workload: { think } }: MutexConfig): Duration =>
  typeof think === 'number' ? ((20 * think) as Duration) : milliseconds(0);

function expectedCostOf({ algorithm, tree, quorums }: MutexConfig, nodes: number, n: number): Cost {
  return costOf({
    algorithm,
    n,
    tree,
    quorum: locks[algorithm].topology === 'quorums' ? quorumSize(quorums, nodes) : 1,
  });
}

function summariseTimes(usByBatch: readonly (readonly number[])[]): TimeSummary {
  const sorted = Float64Array.from(usByBatch.flat()).sort();
  const at = (fraction: number): number =>
    (sorted[Math.min(sorted.length - 1, Math.floor(fraction * sorted.length))] ?? 0) / 1e3;
  return {
    meanMs: sorted.length === 0 ? 0 : sorted.reduce((a, b) => a + b, 0) / sorted.length / 1e3,
    p50Ms: at(0.5),
    p95Ms: at(0.95),
  };
}
