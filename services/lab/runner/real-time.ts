/**
 * Runs a scenario in a real runtime: starts its nodes as processes or containers, executes the timeline from outside,
 * and returns the history that the console collected.
 *
 * A simulated cluster starts instantly, but a real one takes a varying number of seconds. So the scenario begins at an
 * instant when all nodes are up, and timeline entries are scheduled from then on the host's monotonic clock.
 */

import {
  type Duration,
  elapsed,
  later,
  longest,
  milliseconds,
  seconds,
  sum,
  type TrueTime,
} from '../../../shared/core/time.ts';
import { Incarnations } from '../../../shared/histories/replay/inferred-events.ts';
import { maxDelayOf } from '../../../shared/runtime/faults/delay.ts';
import { type HistoryEvent, isMessageEvent } from '../../../shared/runtime/history.ts';
import { partOf } from '../../../shared/runtime/node/routing.ts';
import { workloadOf } from '../../../shared/runtime/program/member.ts';
import type { Run, RunContext, Scenario, TimelineEntry } from '../../../shared/scenarios/scenario.ts';
import { commandOf } from '../../../shared/scenarios/text.ts';
import type { DeclinedSwitch } from '../../../shared/simulation/simulator/run-scenario.ts';
import { cannotStart, Failure } from '../../common/cli/failure.ts';
import { trueNow, wallNow } from '../../common/clock.ts';
import { formatProgramFailures } from '../../common/program-failure.ts';
import { requireWorkingProgram } from '../../launcher/own-program.ts';
import { type ConsoleEndpoint, fetchHistory, fetchState } from '../client/console-client.ts';
import { waitForResult } from '../client/wait.ts';
import { withContainerTiming } from './container-timing.ts';
import { simulatorOnlySettings } from './environment.ts';
import { EventSorter } from './event-sorter.ts';
import { collectHistory } from './history-collector.ts';
import { type OwnProgram, type RealRuntime, startRealCluster } from './runtimes.ts';
import { executeTimeline } from './timeline.ts';

const pollIntervalMs = 250;

/**
 * When a node reports that the user's program has failed, `signal` aborts with a `Failure`, so the run ends at once.
 */
function watchProgram(endpoint: ConsoleEndpoint): { readonly signal: AbortSignal; stop(): void } {
  const failed = new AbortController();
  const timer = setInterval(async () => {
    // The console gives no answer while it starts or stops.
    const lines = formatProgramFailures((await fetchState(endpoint).catch(() => undefined))?.nodes ?? []);
    if (lines.length > 0) failed.abort(new Failure(lines.join('\n')));
  }, pollIntervalMs);
  return { signal: failed.signal, stop: () => clearInterval(timer) };
}

const startTimeoutMs = 60_000;
/**
 * The cluster is stable if, for `stableUs`, no node began or ceased to suspect another and no message was slow. A
 * message is slow if it took longer than both `slowUs` and twice the slowest link's delay.
 */
const slowUs = 50_000;
const stableUs = 1_000_000;
const stableWithinMs = 20_000;
/** The time allowed for an event to reach the console. */
const reportLagUs = 250_000;
/**
 * How long the first clock correction is delayed, so that all nodes can start. If a delay was too short, the run is
 * repeated with the next delay in the list.
 */
const startUpWaits: Readonly<Record<RealRuntime, readonly Duration[]>> = {
  processes: [seconds(4), seconds(12), seconds(30)],
  docker: [seconds(12), seconds(30), seconds(50)],
};
/** The time from a node's start to its first clock correction in the simulator. */
const defaultSettle = milliseconds(500);
/** The delay that the timers of an idle machine occasionally add. */
const minJitter = milliseconds(2);

export interface RealTimeOptions {
  readonly program?: OwnProgram | undefined;
  /** Whether a manual election gets seconds instead of milliseconds. Default: only in containers. */
  readonly hasContainerTiming?: boolean;
  /** Ends the run early. If the scenario has not begun, `recordInRealTime` throws the signal's reason. */
  readonly interrupt?: AbortSignal;
  /** Called before the first node starts, and after the test of the user's program, which blocks the thread. */
  readonly onLaunch?: () => void;
  /** Called when all nodes are up, with the instant at which the scenario begins, and the scenario as it is played. */
  readonly onStart?: (from: TrueTime, scenario: Scenario) => void;
}

export interface Recorded {
  readonly run: RunContext;
  /** Ordered by true time. They can be read once. */
  readonly events: Iterable<HistoryEvent>;
  readonly declinedSwitches: readonly DeclinedSwitch[];
  /** Present if the run was interrupted. The events end there. */
  readonly interruptedAfter: Duration | undefined;
}

/** Like `recordInRealTime`, with the whole history in memory. */
export async function runInRealTime(scenario: Scenario, on: RealRuntime, seed: number): Promise<Run> {
  const { run, events } = await recordInRealTime(scenario, on, seed, {});
  return { ...run, history: [...events] };
}

/**
 * Runs the scenario in real time, and returns when its duration has passed and the cluster has stopped. If the user's
 * program fails, the run ends early.
 */
export async function recordInRealTime(
  scenario: Scenario,
  on: RealRuntime,
  seed: number,
  options: RealTimeOptions,
): Promise<Recorded> {
  const { program, hasContainerTiming = on === 'docker' } = options;
  const unsupported = simulatorOnlySettings(scenario);
  if (unsupported.length > 0)
    throw cannotStart(
      `${scenario.name} uses settings that only the simulator supports (${unsupported.join(', ')}): run it --on simulator`,
    );
  const part = workloadOf(scenario);
  // Test the program only if it runs on this host. In containers it may use an interpreter that the image has and the
  // host lacks.
  if (program !== undefined && part !== undefined && on === 'processes')
    requireWorkingProgram({ command: program.command, folder: '.' }, part);
  options.onLaunch?.();
  for (const startUpWait of startUpWaits[on]) {
    const run = await attemptRun(
      hasContainerTiming ? withContainerTiming(scenario) : scenario,
      on,
      seed,
      scenario.election === undefined ? startUpWait : milliseconds(0),
      options,
    );
    if (run !== undefined) return run;
  }
  throw new Failure(`not every node of ${scenario.name} started in time: this machine is too busy`);
}

/** Returns `undefined` if clock corrections began before all nodes were up. */
async function attemptRun(
  scenario: Scenario,
  on: RealRuntime,
  seed: number,
  startUpWait: Duration,
  { program, interrupt, onStart }: RealTimeOptions,
): Promise<Recorded | undefined> {
  const cluster = await startRealCluster(scenario, on, seed, sum(defaultSettle, startUpWait), { program, interrupt });
  const watch = program && watchProgram(cluster.console);
  const signal = AbortSignal.any([watch?.signal, interrupt].filter((each) => each !== undefined));
  const sorter = new EventSorter(JSON.parse);
  const collector = collectHistory(cluster.console, (event) => sorter.add(event, JSON.stringify(event)));
  let interruptedAt: TrueTime | undefined;
  interrupt?.addEventListener('abort', () => (interruptedAt = trueNow()));
  try {
    await waitUntilAllUp(cluster.console, signal);
    const hasElections = scenario.election !== undefined;
    const from = hasElections
      ? await waitUntilAllTrusted(scenario, cluster.console, signal)
      : later(await fetchLeaderStart(scenario, cluster.console), startUpWait);
    if (!hasElections && trueNow() > from) return undefined;
    onStart?.(from, scenario);
    const declinedSwitches: DeclinedSwitch[] = [];
    const onStep = (entry: TimelineEntry, error: string | undefined): void => {
      // The cluster may decline a `switch` or `scramble` command. That is a result of the run and not an error, as in
      // the simulator.
      if (error !== undefined && entry.verb === 'switch') declinedSwitches.push({ at: entry.at, why: error });
      if (error === undefined || entry.verb === 'switch' || entry.verb === 'scramble') return;
      const { verb, args } = commandOf(entry);
      throw new Failure(`${[verb, ...args].join(' ')}: ${error}`);
    };
    const down = await executeTimeline({ ...scenario, from, onStep, signal }, cluster);
    if (interruptedAt === undefined || interruptedAt < from) signal.throwIfAborted();
    // A later interrupt is too late to shorten the run.
    const interruptedAfter = interruptedAt === undefined ? undefined : elapsed(from, interruptedAt);
    const untilUs = interruptedAt ?? trueNow();
    await collector.finish(untilUs);
    const killed = new Set(scenario.nodes.flatMap(({ id, name }) => (down.has(name) ? [id] : [])));
    const { jitter, events } = prepareEvents(sorter, { scenario, from }, killed, untilUs);
    declinedSwitches.sort((a, b) => a.at - b.at);
    return {
      // The checkers must know that the first correction was delayed, or they take a quick start for a lack of progress.
      run: { scenario: { ...scenario, prometheusWait: startUpWait }, from, epoch: wallNow() - trueNow(), jitter },
      events,
      declinedSwitches,
      interruptedAfter,
    };
  } catch (error) {
    sorter.close();
    // A failed program also makes later commands fail, so it is the cause to report.
    throw signal.aborted ? signal.reason : error;
  } finally {
    watch?.stop();
    collector.stop();
    await cluster.stop();
  }
}

const slowestLink = ({ delay, links = [] }: Scenario): Duration =>
  longest(maxDelayOf(delay), ...links.flatMap((entry) => (entry.verb === 'delay' ? [maxDelayOf(entry.delay)] : [])));

/**
 * Adds the stops of killed nodes, and removes the noise of the start. The jitter is the largest amount by which a
 * message's delay exceeded the configured maximum, and at least `minJitter`. A busy machine makes all delays longer.
 */
function prepareEvents(
  sorter: EventSorter,
  { scenario, from }: Pick<RunContext, 'scenario' | 'from'>,
  killed: ReadonlySet<number>,
  untilUs: TrueTime,
): Pick<RunContext, 'jitter'> & Pick<Recorded, 'events'> {
  const collected = (): Iterable<HistoryEvent> => sorter.sorted().filter(({ trueUs }) => trueUs <= untilUs);
  const incarnations = new Incarnations();
  const maxDelay = slowestLink(scenario);
  let jitter = minJitter;
  for (const event of collected()) {
    incarnations.observe(event);
    if (event.kind === 'message.received' && event.trueUs > from)
      jitter = longest(jitter, (event.delayUs - maxDelay) as Duration);
  }
  function* events(): Generator<HistoryEvent> {
    const withStop = incarnations.createStopInserter(killed);
    const isRetained = (event: HistoryEvent): boolean =>
      scenario.election === undefined || event.trueUs > from || !isStartUpNoise(event);
    try {
      for (const event of collected()) yield* withStop(event).filter(isRetained);
    } finally {
      sorter.close();
    }
  }
  return { jitter, events: events() };
}

/** Waits until the console reports every node as up. */
const waitUntilAllUp = (endpoint: ConsoleEndpoint, signal: AbortSignal): Promise<true> =>
  waitForResult(startTimeoutMs, 'not every node came up', async () => {
    signal.throwIfAborted();
    return (await fetchState(endpoint).catch(() => undefined))?.nodes.every((n) => n.up) === true;
  });

/**
 * Returns the start time of the member with the highest id. In a scenario without elections, that member leads from its
 * start.
 */
async function fetchLeaderStart({ nodes }: Scenario, endpoint: ConsoleEndpoint): Promise<TrueTime> {
  const leader = Math.max(...nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])));
  const event = (await fetchHistory(endpoint)).find(({ kind, node }) => kind === 'node.started' && node === leader);
  if (event === undefined) throw new Failure(`node ${leader} did not report its start`);
  return event.trueUs;
}

/**
 * Waits until every member has received heartbeats from every other and suspects none. Before that, a message to a node
 * that is not yet reachable would count as unanswered. Also waits, for at most `stableWithinMs`, until the cluster is
 * stable. Returns the time at which the cluster was ready.
 */
async function waitUntilAllTrusted(
  scenario: Scenario,
  endpoint: ConsoleEndpoint,
  signal: AbortSignal,
): Promise<TrueTime> {
  const slowFrom = Math.max(slowUs, 2 * slowestLink(scenario));
  const members = scenario.nodes.filter(({ role }) => role === 'member').length;
  const deadline = performance.now() + stableWithinMs;
  let readyAt = 0 as TrueTime;
  await waitForResult(startTimeoutMs, 'not every member received a heartbeat from every other', async () => {
    signal.throwIfAborted();
    const latestByPair = new Map<string, HistoryEvent>();
    const history = await fetchHistory(endpoint);
    for (const e of history)
      if (e.kind === 'heartbeat.trusted' || e.kind === 'heartbeat.suspected')
        latestByPair.set(`${e.node} ${e.peer}`, e);
    const lastSlowUs = history.findLast((e) => e.kind === 'message.received' && e.delayUs > slowFrom)?.trueUs ?? 0;
    const lastUnstableUs = Math.max(lastSlowUs, ...[...latestByPair.values()].map(({ trueUs }) => trueUs));
    // A cluster without clock synchronisation records no events while it is idle, so `readyAt` must also advance with
    // the current time.
    readyAt = history.reduce((latest, { trueUs }) => Math.max(latest, trueUs), trueNow() - reportLagUs) as TrueTime;
    const allTrusted =
      [...latestByPair.values()].filter(({ kind }) => kind === 'heartbeat.trusted').length === members * (members - 1);
    return allTrusted && (readyAt - lastUnstableUs > stableUs || performance.now() > deadline);
  });
  return readyAt;
}

/**
 * Processes that start together are slow and miss each other's messages at first. This happens before the scenario
 * begins, so it must not count as a broken assumption. `heartbeat.trusted` events and lock messages are not noise,
 * because the checkers need them from the start.
 */
function isStartUpNoise(event: HistoryEvent): boolean {
  if (event.kind === 'heartbeat.suspected' || event.kind === 'heartbeat.stalled') return true;
  const isLockMessage =
    'message' in event && typeof event.message === 'object' && partOf(event.message.kind) === 'mutex';
  return isMessageEvent(event.kind) && !isLockMessage;
}
