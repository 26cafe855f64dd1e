/**
 * The same messages by Lamport time: a process counts what it does, and takes over the count of the sender that it hears, if that is higher (Lamport 1978).
 * What could have caused something therefore stands left of it. Counted are the messages drawn, from the first of them.
 */
import type { Message, Messages } from '../history/messages.ts';
import type { View } from '../playback/viewport.ts';
import type { Arrow, Row } from './scene.ts';

export interface Count {
  readonly row: Row;
  readonly x: number;
  readonly time: number;
}
export interface LogicalScene {
  readonly arrows: readonly Arrow[];
  readonly counts: readonly Count[];
}

/** More messages than this leave no room for their numbers. */
const most = 40;
const margin = 24;
const farthestApart = 64;

interface Step {
  readonly atUs: number;
  readonly node: number;
  readonly message: Message;
  readonly isReceipt: boolean;
}

/** The last messages that `view` shows up to `atUs`; one that was received later has only been sent by then. */
export function logicalScene(view: View, atUs: number, rows: readonly Row[], messages: Messages): LogicalScene {
  const toUs = Math.min(atUs, view.fromUs + view.width * view.usPerPx);
  const shown = messages
    .between(view.fromUs, toUs)
    .filter(({ sentUs }) => sentUs >= view.fromUs)
    .slice(-most);
  const steps = shown
    .flatMap((message): readonly Step[] => {
      const sent = { atUs: message.sentUs, node: message.from, message, isReceipt: false };
      const arrivedUs = message.sentUs + message.delayUs;
      return message.fate === 'received' && arrivedUs <= toUs ? [sent, { atUs: arrivedUs, node: message.to, message, isReceipt: true }] : [sent];
    })
    .sort((a, b) => a.atUs - b.atUs || Number(a.isReceipt) - Number(b.isReceipt));

  const clocks = new Map<number, number>();
  const sent = new Map<Message, number>();
  const received = new Map<Message, number>();
  for (const { node, message, isReceipt } of steps) {
    const time = Math.max(clocks.get(node) ?? 0, isReceipt ? (sent.get(message) ?? 0) : 0) + 1;
    clocks.set(node, time);
    (isReceipt ? received : sent).set(message, time);
  }

  const apart = Math.min(farthestApart, (view.width - 2 * margin) / Math.max(1, ...clocks.values()));
  const x = (time: number): number => margin + time * apart;
  const rowOf = new Map(rows.map((row) => [row.id, row]));
  const counts: Count[] = [];
  const arrows: Arrow[] = [];
  for (const [message, time] of sent) {
    const [from, to] = [rowOf.get(message.from), rowOf.get(message.to)];
    if (from === undefined || to === undefined) continue;
    const arrived = received.get(message);
    counts.push({ row: from, x: x(time), time });
    if (arrived !== undefined) counts.push({ row: to, x: x(arrived), time: arrived });
    const fate = message.fate === 'received' && arrived === undefined ? 'flying' : message.fate;
    arrows.push({ message: fate === message.fate ? message : { ...message, fate }, from: [x(time), from.y], to: [x(arrived ?? time + 1), to.y] });
  }
  return { arrows, counts };
}
