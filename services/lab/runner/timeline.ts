/**
 * Carries a timeline out on a cluster that runs: each deed when it is due, by the host's monotonic clock.
 *
 * `schedule.ts` decides the steps. If this is interrupted, every fault is undone at once.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as passed } from 'node:timers/promises';
import { findNode } from '../../../shared/scenario/command-parser.ts';
import type { Deed } from '../../../shared/scenario/scenario.ts';
import { commandOf } from '../../../shared/scenario/text.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../../shared/time.ts';
import { trueNow } from '../../common/clock.ts';
import { type OutsideVerb, outsideVerbs, type Result, undone } from '../../console/control/outside.ts';
import { fetchState, type Place, sendCommand } from '../client/console-client.ts';
import { eventually } from '../client/wait.ts';
import { nodeOf, scheduleSteps } from './schedule.ts';

/** How a cluster is reached. */
export interface Reach {
  readonly console: Place;
  act(verb: OutsideVerb, node: string): Promise<Result>;
}

export interface Course {
  readonly from: TrueTime;
  readonly timeline: readonly Deed[];
  readonly span: Duration;
  /** Told of each deed that was done, and of what went wrong with it. */
  readonly done: (deed: Deed, error: string | undefined) => void;
  readonly signal?: AbortSignal;
}

/**
 * Returns when the span is over, with the names of the nodes that are down. The steps of one node are carried out in order, and so are the link
 * faults of one instant; a slow step, such as a restart, delays no others.
 */
export async function carryOut({ from, timeline, span, done, signal }: Course, cluster: Reach): Promise<ReadonlySet<string>> {
  const failed = new AbortController();
  const ended = AbortSignal.any([failed.signal, ...(signal === undefined ? [] : [signal])]);
  const queues = new Map<string, Promise<void>>();
  /** By node, the command that undoes what was last done to it from outside. */
  const undos = new Map<string, OutsideVerb | undefined>();
  const run = async (step: Deed): Promise<void> => {
    const node = nodeOf(step);
    if (ended.aborted) return;
    if (node !== undefined && isOutside(step.verb)) undos.set(node, step.verb === 'stop' ? 'restart' : undone[step.verb]);
    else if (node !== undefined) await heard(node, cluster.console);
    done(step, await failure(step, cluster));
  };
  // A node's fault that outlasts the span is still active at the end, as in the simulator. Plans round their times to a millisecond.
  for (const step of scheduleSteps(timeline).filter(({ at }) => at <= span + 1_000)) {
    await until(later(from, step.at), ended);
    if (ended.aborted) break;
    const key = nodeOf(step) ?? `at ${step.at}`;
    const queued = (queues.get(key) ?? Promise.resolve()).then(() => run(step));
    queues.set(
      key,
      queued.catch((error) => failed.abort(error)),
    );
  }
  await until(later(from, span), ended);
  await Promise.all(queues.values());
  failed.signal.throwIfAborted();
  if (signal?.aborted === true) {
    await Promise.all([...undos].map(([node, verb]) => verb && cluster.act(verb, node)));
    await sendCommand(cluster.console, { id: randomUUID(), verb: 'calm', args: [] });
  }
  return new Set([...undos].flatMap(([node, verb]) => (verb === 'restart' ? [node] : [])));
}

const heardWithinMs = 10_000;

const until = (at: TrueTime, signal: AbortSignal): Promise<unknown> =>
  passed(Math.max(0, elapsed(trueNow(), at) / 1_000), undefined, { signal }).catch(() => undefined);

/** A process that was started a moment ago may not listen yet. What is told to one that never does is refused, and says why. */
const heard = (name: string, console: Place): Promise<unknown> =>
  eventually(heardWithinMs, `${name} was not heard`, async () => findNode((await fetchState(console)).nodes, name)?.up === true).catch(
    () => undefined,
  );

async function failure(deed: Deed, cluster: Reach): Promise<string | undefined> {
  const { verb, args } = commandOf(deed);
  const [node = ''] = args;
  const { ok, error } = await (isOutside(verb) ? cluster.act(verb, node) : sendCommand(cluster.console, { id: randomUUID(), verb, args }));
  return ok ? undefined : (error ?? 'it failed');
}

const isOutside = (verb: string): verb is OutsideVerb => (outsideVerbs as readonly string[]).includes(verb);
