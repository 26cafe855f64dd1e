/**
 * The status line: one sentence about the cluster. It reports the most serious condition: a violated invariant, a missing leader, an active fault, a
 * long wait for the lock, or that all is well.
 */
import type { StateView } from '../../console/protocol/live-frames.ts';
import type { LogEntry } from '../history/log.ts';
import type { Tone } from '../text/event-sentences.ts';
import { describeFault, isPaused } from '../text/faults.ts';
import { formatRoughDuration, formatTimeSpan } from '../text/format.ts';
import { isLeading } from './activity.ts';
import { convergenceOf } from './spread.ts';
import { deadlockedNodes } from './waits.ts';

export interface StatusLine {
  readonly text: string;
  readonly tone: Tone;
}

const formatNames = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

/** In microseconds. A wait for the lock is reported if it is longer than this. A critical section lasts at most a fifth of a second. */
const longWaitUs = 10_000_000;

/** Describes the cluster at `atUs`. `sinceUs` returns the time at which a node began to wait for the lock. */
export function statusLineOf(state: StateView, sinceUs: (id: number) => number | undefined, atUs: number, showsClocks = true): StatusLine {
  const { nodes, leader, verdicts, spreadUs, faults } = state;
  const bug = verdicts.find(({ verdict }) => verdict === 'bug');
  if (bug !== undefined) return { text: `The invariant ${bug.rule} is violated: ${bug.detail}.`, tone: 'bad' };
  const down = nodes.filter(({ up }) => !up).map(({ name }) => name);
  const clause = (names: readonly string[], singular: string, plural: string): readonly string[] =>
    names.length === 0 ? [] : [`${formatNames(names)} ${names.length === 1 ? singular : plural}`];
  const paused = down.filter((name) => isPaused(state, name));
  const crashed = down.filter((name) => !paused.includes(name));
  const unavailable = [...clause(crashed, 'is down', 'are down'), ...clause(paused, 'is paused', 'are paused')].join(', ');
  if (leader === null) return { text: unavailable === '' ? 'There is no leader.' : `${unavailable}, and there is no leader.`, tone: 'warn' };
  const others = [...new Set(nodes.flatMap((n) => (isLeading(n) && n.name !== leader ? [n.name] : [])))];
  if (others.length > 0) return { text: `${formatNames([leader, ...others])} each believe that they are the leader.`, tone: 'warn' };
  if (unavailable !== '') return { text: `${unavailable}. ${leader} is the leader.`, tone: 'warn' };
  // A fault's start is known only to a tenth of a second, so a kill or a pause may be listed while its node is still up.
  const fault = faults.findLast(({ verb }) => verb !== 'kill' && verb !== 'pause');
  if (fault !== undefined)
    return {
      text: `${leader} is the leader. ${fault.verb === 'partition' ? 'Nodes' : 'Active fault:'} ${describeFault(fault, leader)}.`,
      tone: 'warn',
    };
  const blocked = nodes.find(({ mutex }) => mutex?.state === 'wanted' && mutex.waitingFor.some((name) => down.includes(name)));
  if (blocked !== undefined)
    return {
      text: `${blocked.name} cannot enter the critical section: it is waiting for ${formatNames(blocked.mutex?.waitingFor ?? [])}.`,
      tone: 'warn',
    };
  const deadlocked = [...deadlockedNodes(nodes, sinceUs, atUs)];
  if (deadlocked.length > 0) return { text: `Deadlock: ${formatNames(deadlocked)} are waiting for each other, so none can enter.`, tone: 'warn' };
  const starving = nodes.find(({ id }) => atUs - (sinceUs(id) ?? atUs) > longWaitUs);
  if (starving !== undefined)
    return { text: `${starving.name} has waited for the lock for more than ${formatRoughDuration(longWaitUs)}.`, tone: 'warn' };
  if (!showsClocks) return { text: `${leader} is the leader.`, tone: 'good' };
  const convergence = convergenceOf(state);
  if (convergence === 'calm')
    return { text: `All is well: ${leader} is the leader, and the clocks agree within ${formatTimeSpan(spreadUs)}.`, tone: 'good' };
  return { text: `${leader} is the leader, and the clocks are converging.`, tone: 'plain' };
}

/**
 * Log topics that the list of recent changes omits. They occur with every start, every new leader and every busy machine. A new leader is logged
 * twice, from its own event and from the snapshot; only the exact event is listed.
 */
const commonTopics =
  /^change\..* leads$|\.(?:clock\.status|cristian\.read|berkeley\.adjusted|marzullo\.selected|node\.started|command\.result|mutex\.blocked|heartbeat\.stalled)$/;
/** Returns the log entries that are neither routine nor common. */
export const notableEntries = (log: readonly LogEntry[]): readonly LogEntry[] =>
  log.filter(({ routine, topic }) => !routine && !commonTopics.test(topic));
