/** Where a link to an event puts the playhead: the first instant at which the views show what the event did. */
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Curves } from './curves.ts';
import { type BarSource, drawnBarAt, knowsBarsAt, unreportedUs } from './drawn-bars.ts';
import { maxIntervalUs } from './snapshots.ts';

type Source = BarSource & { readonly curves: Curves };

/** The events of one command reach their nodes within this time. */
const sameCommandUs = 500_000;

/** A node may have run for a moment after its last report. */
function findStop(source: Source, { node, trueUs }: ConsoleEvent): number {
  const endUs = source.lanes.bars(node, 'up').findLast(({ fromUs }) => fromUs <= trueUs)?.toUs ?? trueUs;
  const showsStop = (atUs: number): boolean =>
    Number.isFinite(atUs) && knowsBarsAt(source, node, atUs) && drawnBarAt(source, node, 'up', atUs) === undefined;
  return [trueUs, Math.max(trueUs, endUs + unreportedUs)].find(showsStop) ?? trueUs;
}

function findEffect(source: Source, event: ConsoleEvent): number {
  const { kind, trueUs } = event;
  if (kind === 'node.silent' || kind === 'node.stopped') return findStop(source, event);
  // Only a snapshot shows the clocks and the algorithms.
  if (kind === 'clock.fault' || kind === 'node.switched')
    return source.curves.between(trueUs + 1, trueUs + maxIntervalUs)[0]?.atUs ?? trueUs;
  return trueUs;
}

/** `events` tell the same news about one or more nodes, oldest first. */
export function effectInstantOf(source: Source, events: readonly [ConsoleEvent, ...ConsoleEvent[]]): number {
  const together = events.filter(({ trueUs }) => trueUs - events[0].trueUs <= sameCommandUs);
  return Math.max(...together.map((event) => findEffect(source, event)));
}
