/**
 * Executes a timeline (a list of commands with their times) on a running cluster. Each entry runs when it is due on the
 * host's monotonic clock.
 *
 * services/lab/runner/schedule.ts turns the entries into steps. An interrupt, such as Ctrl-C, undoes every fault
 * immediately.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { findNode } from '../../../shared/core/text/names.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../../shared/core/time.ts';
import {
  isProcessCommand,
  type ProcessCommandName,
  undoCommands,
} from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import { nodeOf } from '../../../shared/runtime/faults/intervals.ts';
import type { TimelineEntry } from '../../../shared/scenarios/scenario.ts';
import { commandOf } from '../../../shared/scenarios/text.ts';
import { trueNow } from '../../common/clock.ts';
import { type ConsoleEndpoint, fetchState, sendCommand } from '../client/console-client.ts';
import { waitForResult } from '../client/wait.ts';
import { scheduleSteps } from './schedule.ts';

/** The two ways to send a command to a cluster: through the console, or to a process from outside. */
export interface ClusterAccess {
  readonly console: ConsoleEndpoint;
  control(command: ProcessCommandName, node: string): Promise<Result>;
}

export interface TimelineRun {
  readonly from: TrueTime;
  readonly timeline: readonly TimelineEntry[];
  readonly span: Duration;
  /** Called after each step, with its error if it failed. */
  readonly onStep: (step: TimelineEntry, error: string | undefined) => void;
  readonly signal?: AbortSignal;
}

/**
 * Returns the names of the nodes that are down when `span` has passed. The steps of one node run in order, and so do
 * link faults that are due at the same instant. A slow step, such as a restart, does not delay the steps of other
 * nodes.
 */
export async function executeTimeline(
  { from, timeline, span, onStep, signal }: TimelineRun,
  cluster: ClusterAccess,
): Promise<ReadonlySet<string>> {
  const failed = new AbortController();
  const ended = AbortSignal.any([failed.signal, ...(signal === undefined ? [] : [signal])]);
  const queues = new Map<string, Promise<void>>();
  /** For each node, the command that undoes its latest process fault. */
  const undos = new Map<string, ProcessCommandName | undefined>();
  const run = async (step: TimelineEntry): Promise<void> => {
    const node = nodeOf(step);
    if (ended.aborted) return;
    if (node !== undefined && isProcessCommand(step.verb))
      undos.set(node, step.verb === 'stop' ? 'restart' : undoCommands[step.verb]);
    else if (node !== undefined) await waitUntilUp(node, cluster.console);
    onStep(step, await executeStep(step, cluster));
  };
  // Steps after `span` are skipped, so a node's fault that lasts longer is still active at the end, as in the
  // simulator. One more millisecond is allowed, because plans of random faults round their times to a millisecond.
  for (const step of scheduleSteps(timeline).filter(({ at }) => at <= span + 1_000)) {
    await sleepUntil(later(from, step.at), ended);
    if (ended.aborted) break;
    const key = nodeOf(step) ?? `at ${step.at}`;
    const queued = (queues.get(key) ?? Promise.resolve()).then(() => run(step));
    queues.set(
      key,
      queued.catch((error) => failed.abort(error)),
    );
  }
  await sleepUntil(later(from, span), ended);
  await Promise.all(queues.values());
  failed.signal.throwIfAborted();
  if (signal?.aborted === true) {
    await Promise.all([...undos].map(([node, command]) => command && cluster.control(command, node)));
    await sendCommand(cluster.console, { id: randomUUID(), verb: 'calm', args: [] });
  }
  return new Set([...undos].flatMap(([node, command]) => (command === 'restart' ? [node] : [])));
}

const upTimeoutMs = 10_000;

const sleepUntil = (at: TrueTime, signal: AbortSignal): Promise<unknown> =>
  sleep(Math.max(0, elapsed(trueNow(), at) / 1_000), undefined, { signal }).catch(() => undefined);

/**
 * A process that has just started may not listen yet. If it never does, the command that follows fails and reports why.
 */
const waitUntilUp = (name: string, console: ConsoleEndpoint): Promise<unknown> =>
  waitForResult(
    upTimeoutMs,
    `${name} did not come up`,
    async () => findNode((await fetchState(console)).nodes, name)?.up === true,
  ).catch(() => undefined);

async function executeStep(step: TimelineEntry, cluster: ClusterAccess): Promise<string | undefined> {
  const { verb: command, args } = commandOf(step);
  const [node = ''] = args;
  const { ok, error } = await (isProcessCommand(command)
    ? cluster.control(command, node)
    : sendCommand(cluster.console, { id: randomUUID(), verb: command, args }));
  return ok ? undefined : (error ?? 'the command failed');
}
