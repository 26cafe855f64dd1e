/**
 * A scenario on a real stage: the same nodes, clocks and links as processes on loopback or in containers, the timeline done
 * to them from outside, and the history that the console collected of it.
 *
 * A simulated cluster is there at once; a real one takes seconds to start, and not always as many. So the beginning of the
 * scenario is an instant at which everybody is there: deeds are due by the host's monotonic clock from then on.
 */

import { longestOf } from '../../../shared/faults/delay.ts';
import { type HistoryEvent, isMessageEvent } from '../../../shared/history.ts';
import { partOf } from '../../../shared/node/routing.ts';
import type { Deed, Run, Scenario } from '../../../shared/scenario/scenario.ts';
import { commandOf } from '../../../shared/scenario/text.ts';
import { type Duration, later, longest, milliseconds, seconds, sum, type TrueTime } from '../../../shared/time.ts';
import { trueNow, wallNow } from '../../common/clock.ts';
import { fetchHistory, fetchState, type Place } from '../client/console-client.ts';
import { eventually } from '../client/wait.ts';
import { cannotStart, Failure } from '../failure.ts';
import { courseOf } from './course.ts';
import { untold } from './environment.ts';
import { begin, type StageName } from './places.ts';
import { carryOut } from './timeline.ts';

const settledWithinMs = 60_000;
/** No frame that took longer than this, and than twice its link, for so long, and nobody suspected or trusted anew: the stage is calm. */
const slowUs = 50_000;
const calmUs = 1_000_000;
const calmWithinMs = 20_000;
/** How long everybody is waited for before the first correction of a clock; longer, where that was too short. */
const startUpWaits: Readonly<Record<StageName, readonly Duration[]>> = {
  processes: [seconds(4), seconds(12), seconds(30)],
  docker: [seconds(12), seconds(30), seconds(50)],
};
/** From the start of a node to its first correction in the simulator. */
const usualSettle = milliseconds(500);
/** What the timers of a calm machine add to a delay, now and then. */
const usualJitter = milliseconds(2);

/** Runs the scenario in real time, and returns once its span is over and everything is stopped again. */
export async function perform(scenario: Scenario, on: StageName, seed: number): Promise<Run> {
  const unknown = untold(scenario);
  if (unknown.length > 0) throw cannotStart(`${scenario.name} needs what only the simulator has (${unknown.join(', ')}): run it --on simulator`);
  for (const waits of startUpWaits[on]) {
    const run = await attempt(scenario, on, seed, scenario.election === undefined ? waits : milliseconds(0));
    if (run !== undefined) return run;
  }
  throw new Failure(`not every node of ${scenario.name} was there in time: this machine is too busy`);
}

/** Nothing, where the clocks began to be corrected before everybody was there. */
async function attempt(scenario: Scenario, on: StageName, seed: number, waits: Duration): Promise<Run | undefined> {
  const stage = await begin(scenario, on, seed, sum(usualSettle, waits));
  try {
    await allUp(stage.console);
    const elects = scenario.election !== undefined;
    const from = elects ? await untilAllTrusted(scenario, stage.console) : later(await started(scenario, stage.console), waits);
    if (!elects && trueNow() > from) return undefined;
    const done = (deed: Deed, error: string | undefined): void => {
      // A switch or a scramble that the cluster declines is a result of the run, as in the simulator.
      if (error === undefined || deed.verb === 'switch' || deed.verb === 'scramble') return;
      const { verb, args } = commandOf(deed);
      throw new Failure(`${[verb, ...args].join(' ')}: ${error}`);
    };
    const down = await carryOut({ ...scenario, from, done }, stage);
    const killed = new Set(scenario.nodes.flatMap(({ id, name }) => (down.has(name) ? [id] : [])));
    const course = courseOf(await fetchHistory(stage.console), killed);
    const history = elects ? course.filter((event) => event.trueUs > from || !isRehearsal(event)) : course;
    return { scenario, history, from, epoch: wallNow() - trueNow(), jitter: jitterOf(scenario, history, from) };
  } finally {
    await stage.stop();
  }
}

const slowestLink = ({ delay, links = [] }: Scenario): Duration =>
  longest(longestOf(delay), ...links.flatMap((deed) => (deed.verb === 'delay' ? [longestOf(deed.delay)] : [])));

/** How much longer than its link takes at most a message truly took: a busy machine adds to all delays, and only the oracle sees it. */
function jitterOf(scenario: Scenario, history: readonly HistoryEvent[], from: TrueTime): Duration {
  const asked = slowestLink(scenario);
  const taken = history.flatMap((e) => (e.kind === 'message.received' && e.trueUs > from ? [e.delayUs - asked] : []));
  return taken.reduce<number>((most, excess) => Math.max(most, excess), usualJitter) as Duration;
}

/** Waits until the console hears from every node. */
const allUp = (place: Place): Promise<true> =>
  eventually(
    settledWithinMs,
    'not every node came up',
    async () => (await fetchState(place).catch(() => undefined))?.nodes.every((n) => n.up) === true,
  );

/** When the highest member started, which leads from then on. */
async function started({ nodes }: Scenario, place: Place): Promise<TrueTime> {
  const leader = Math.max(...nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])));
  const event = (await fetchHistory(place)).find(({ kind, node }) => kind === 'node.started' && node === leader);
  if (event === undefined) throw new Failure(`node ${leader} did not say when it started`);
  return event.trueUs;
}

/**
 * Waits until every member has heard every other, since a frame to one who cannot be reached yet would be counted as
 * unanswered, and until programs that are still busy with their own start have calmed down, or for so long at most. Tells
 * when the stage was set.
 */
async function untilAllTrusted(scenario: Scenario, place: Place): Promise<TrueTime> {
  const slowFrom = Math.max(slowUs, 2 * slowestLink(scenario));
  const members = scenario.nodes.filter(({ role }) => role === 'member').length;
  const deadline = performance.now() + calmWithinMs;
  let set = 0 as TrueTime;
  await eventually(settledWithinMs, 'not every member heard every other', async () => {
    const heard = new Map<string, HistoryEvent>();
    const history = await fetchHistory(place);
    for (const e of history) if (e.kind === 'heartbeat.trusted' || e.kind === 'heartbeat.suspected') heard.set(`${e.node} ${e.peer}`, e);
    const slow = history.findLast((e) => e.kind === 'message.received' && e.delayUs > slowFrom)?.trueUs ?? 0;
    const unquiet = Math.max(slow, ...[...heard.values()].map(({ trueUs }) => trueUs));
    set = history.reduce((latest, { trueUs }) => Math.max(latest, trueUs), 0) as TrueTime;
    const allTrusted = [...heard.values()].filter(({ kind }) => kind === 'heartbeat.trusted').length === members * (members - 1);
    return allTrusted && (set - unquiet > calmUs || performance.now() > deadline);
  });
  return set;
}

/**
 * Programs that start all at once miss each other at first, and are slow: that breaks no assumption of what is played
 * afterwards. Who has heard of whom, and where a lock's token is, counts from the start.
 */
function isRehearsal(event: HistoryEvent): boolean {
  if (event.kind === 'heartbeat.suspected' || event.kind === 'heartbeat.stalled') return true;
  const ofTheLock = 'message' in event && typeof event.message === 'object' && partOf(event.message.kind) === 'mutex';
  return isMessageEvent(event.kind) && !ofTheLock;
}
