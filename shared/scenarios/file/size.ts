/**
 * Estimates the size of a simulated run before it starts. The estimate is deliberately low, so that a run within the
 * limits is never rejected. It counts only the clock rounds, heartbeats and critical sections of the nodes that stay
 * up.
 */
import { p90DelayOf } from '../../runtime/faults/delay.ts';
import { expandTimeline, nodeOf } from '../../runtime/faults/intervals.ts';
import { takesDown } from '../../runtime/faults/overlap.ts';
import { configOf, type Scenario } from '../scenario.ts';

export interface RunSize {
  /** The number of events in the history. */
  readonly events: number;
  /** The memory of the history, if it is retained. */
  readonly bytes: number;
  /** The memory of the nodes themselves, each of which has state for every other. */
  readonly stateBytes: number;
  /** Heartbeats cost time but no memory, because the history does not record them. */
  readonly heartbeats: number;
}

/** Heap sizes measured on Node 24, rounded down. An event holds a vector clock with an entry for each node. */
const bytesPerEvent = 500;
const bytesPerVectorEntry = 8;
const bytesPerPair = 100;
const bytesPerPairWithHeartbeats = 600;

export function estimateRunSize(scenario: Scenario): RunSize {
  const { span, nodes, delay, loss } = scenario;
  const { clock, berkeley, cristian, election, mutex } = configOf(scenario, 'member');
  const down = nodesThatStayDown(scenario);
  const members = nodes.filter(({ role }) => role === 'member');
  const running = members.filter(({ name }) => !down.has(name)).length;
  const highest = members.toSorted((a, b) => a.id - b.id).at(-1);
  const hasLeader = highest !== undefined && (election?.begins === 'auto' ? running > 0 : !down.has(highest.name));
  const { period, settle } = clock === 'berkeley' ? berkeley : cristian;
  const oneWay = p90DelayOf(delay) / 2;
  // An exchange is a request and a reply, each sent and received. If the period is too short for all exchanges, the
  // round ends early.
  const exchanges = Math.max(
    1,
    Math.min(
      clock === 'berkeley' ? berkeley.probes : Math.min(cristian.samples, cristian.attempts),
      period / (4 * oneWay + 1),
    ),
  );
  const rounds = hasLeader ? Math.max(0, Math.floor((span - Math.max(0, settle)) / period)) : 0;
  const clockEvents =
    rounds * (running - 1) * exchanges * (1 + 3 * (1 - loss) * (1 - loss)) + (clock === 'berkeley' ? rounds : 0);
  const isLockUndisturbed = loss === 0 && scenario.timeline.length === 0;
  let entries = 0;
  if (mutex !== undefined && mutex.workload.think !== 'off' && isLockUndisturbed) {
    const { think, shortest, longest } = mutex.workload;
    const cycle =
      Math.max(0, (shortest + longest) / 2) + 8 * oneWay + (think === 'saturated' ? 0 : Math.max(0, think) / running);
    entries = cycle > 0 ? span / cycle : 0;
  }
  const pairs = running * Math.max(0, running - 1);
  const beats = election === undefined ? 0 : Math.floor(span / election.detector.every);
  // Each member records once that it trusts each other member.
  const events = 2 * nodes.length + clockEvents + 3 * entries + (beats > 0 && loss < 1 ? pairs : 0);
  const stateBytes = pairs * (beats > 0 ? bytesPerPairWithHeartbeats : bytesPerPair);
  return {
    events,
    bytes: events * (bytesPerEvent + bytesPerVectorEntry * running),
    stateBytes,
    heartbeats: beats * pairs,
  };
}

function nodesThatStayDown({ timeline }: Scenario): ReadonlySet<string | undefined> {
  const endless = expandTimeline(timeline).filter(({ until }) => until === Number.POSITIVE_INFINITY);
  const stops = endless.filter(({ action }) => takesDown(action) || action.verb === 'pause');
  return new Set(stops.map(({ action }) => nodeOf(action)));
}
