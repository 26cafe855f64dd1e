/**
 * Turns a scenario's timeline into steps for a real cluster, so that the cluster gets the same faults as a simulated
 * one.
 *
 * If a fault inside a node or on a link has a duration, the node ends the fault itself. A process fault, such as a kill
 * or a pause, is injected from outside, so a separate step must end it. A paused or stalled node cannot receive a
 * command. It gets the command when it runs again, and the fault then lasts only for the rest of its duration.
 */

import { type Duration, minus } from '../../../shared/core/time.ts';
import { isProcessCommand } from '../../../shared/monitor/commands/process-commands.ts';
import { expandTimeline, nodeOf, type TimelineInterval } from '../../../shared/runtime/faults/intervals.ts';
import { takesDown } from '../../../shared/runtime/faults/overlap.ts';
import type { TimelineEntry } from '../../../shared/scenarios/scenario.ts';

type Interval = TimelineInterval<TimelineEntry>;

/** Returns the steps in time order. Entries without effect, such as pausing a node that is down, are omitted. */
export function scheduleSteps(timeline: readonly TimelineEntry[]): readonly TimelineEntry[] {
  const intervals = expandTimeline(timeline);
  const byNode = Map.groupBy(intervals, ({ action }) => nodeOf(action));
  const onTime: TimelineEntry[] = [];
  const late: TimelineEntry[] = [];
  for (const interval of intervals) {
    const { action, isRepeat } = interval;
    const node = nodeOf(action);
    if (node === undefined) onTime.push(action);
    else if (isProcessCommand(action.verb) || action.verb === 'crash') {
      // A crash is sent as a kill, because a kill also works on a paused process, and Docker does not restart a killed
      // container.
      const verb = action.verb === 'crash' ? 'kill' : action.verb;
      if (!isRepeat) onTime.push({ at: action.at, verb, node } as TimelineEntry);
    } else {
      const delivery = findDelivery(interval, byNode.get(node) ?? []);
      if (delivery === 'at once') onTime.push(action);
      else if (delivery !== 'never') late.push(...postpone(action, delivery));
    }
  }
  // A command that has waited follows the `resume` of its instant.
  return [...onTime, ...late].toSorted((a, b) => a.at - b.at);
}

/** When the node's present process can receive a command. */
function findDelivery(command: Interval, ofNode: readonly Interval[]): Duration | 'at once' | 'never' {
  const position = ofNode.indexOf(command);
  let waitsUntil: number | undefined;
  for (const [i, { action, from, until }] of ofNode.entries()) {
    const isLater = i > position;
    if (isLater && (waitsUntil === undefined || from > waitsUntil)) break;
    if (isLater && (takesDown(action) || action.verb === 'restart')) return 'never';
    // A later stall is a command too, so it waits behind this one.
    const blocks = action.verb === 'pause' || (action.verb === 'stall' && i < position);
    if (blocks && until >= (waitsUntil ?? command.from)) waitsUntil = until;
  }
  if (waitsUntil === undefined) return 'at once';
  return Number.isFinite(waitsUntil) ? (waitsUntil as Duration) : 'never';
}

function postpone(entry: TimelineEntry, at: Duration): readonly TimelineEntry[] {
  if (!('lasts' in entry) || entry.lasts === undefined) return [{ ...entry, at }];
  const lasts = minus(entry.lasts, minus(at, entry.at));
  return lasts > 0 ? [{ ...entry, at, lasts }] : [];
}
