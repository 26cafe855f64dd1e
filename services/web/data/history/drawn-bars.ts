/**
 * The bars that the space-time diagram draws. A bar is the time span of one activity of a node, such as being up or
 * being the leader. A killed node's last events are lost, so its bars are completed from the messages that it sent.
 */
import type { Bar, BarKind, Lanes } from './lanes.ts';
import type { Messages } from './messages.ts';

export interface BarSource {
  readonly lanes: Lanes;
  readonly messages: Messages;
}

/** A node reports its events ten times per second. The events since its last report are lost if it is killed. */
export const unreportedUs = 200_000;

/**
 * Returns a node's bars. A killed node's `up` and `leads` bars are extended past its last report, to the last message
 * that another node received from it.
 */
export function drawnBars(
  { lanes, messages }: BarSource,
  node: number,
  kind: BarKind,
  fromUs: number,
  toUs: number,
): readonly Bar[] {
  if (kind !== 'up' && kind !== 'leads') return lanes.between(node, kind, fromUs, toUs);
  return lanes.between(node, kind, fromUs - unreportedUs, toUs).map((bar) => {
    if (bar.toUs === Number.POSITIVE_INFINITY || (kind === 'leads' && lanes.at(node, 'up', bar.toUs) !== undefined))
      return bar;
    const last = messages.all
      .between(bar.toUs, bar.toUs + unreportedUs)
      .findLast(({ from, sentUs }) => from === node && !lanes.at(node, 'up', sentUs));
    return last === undefined ? bar : { ...bar, toUs: last.sentUs };
  });
}

export const drawnBarAt = (source: BarSource, node: number, kind: BarKind, atUs: number): Bar | undefined =>
  drawnBars(source, node, kind, atUs, atUs).findLast(({ toUs }) => atUs < toUs);

/** Just after a node's last report, only its messages can show whether it still ran. */
export const knowsBarsAt = ({ lanes, messages }: BarSource, node: number, atUs: number): boolean =>
  lanes.knows(node, atUs) &&
  (lanes.at(node, 'up', atUs) !== undefined ||
    lanes
      .between(node, 'up', atUs - unreportedUs, atUs)
      .every(({ toUs }) => atUs <= messages.uptoUs && !messages.lacks(atUs, toUs + unreportedUs)));
