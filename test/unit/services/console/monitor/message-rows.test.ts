/** Single messages in short: what each row says, when it is said, and what is left out where there are too many. */
import { beforeEach, describe, expect, it } from 'vitest';
import { MessageRows } from '../../../../../services/console/monitor/message-rows.ts';
import type { ConsoleEvent } from '../../../../../services/console/protocol/live-frames.ts';
import { messageColumns, messageRowOutcomes } from '../../../../../services/console/protocol/message-outcomes.ts';

let rows: MessageRows;
let id = 0;
beforeEach(() => {
  rows = new MessageRows();
  id = 0;
});

const say = (kind: string, node: number, trueUs: number, fields: Readonly<Record<string, unknown>>, message = 'bully.election'): void => {
  id += 1;
  rows.addEvent(
    {
      seq: id,
      node,
      incarnation: 1,
      trueUs,
      clockUs: 0,
      lamport: 0,
      vector: {},
      hybrid: { l: 0, c: 0 },
      kind,
      message: { kind: message },
      ...fields,
    } as ConsoleEvent,
    id,
  );
};
const sent = (from: number, to: number, trueUs: number, lamport: number): void => say('message.sent', from, trueUs, { to, lamport });
const received = (from: number, to: number, trueUs: number, sentLamport: number, delayUs = 5_000): void =>
  say('message.received', to, trueUs, { from, delayUs, sentLamport });

/** What a page makes of the frame after an instant. */
function told(sinceUs = 0): readonly Readonly<Record<string, unknown>>[] {
  const frame = rows.after(sinceUs);
  if (frame === undefined) return [];
  return Array.from({ length: frame.rows.length / messageColumns.length }, (_, i) => {
    const row = Object.fromEntries(messageColumns.map((column, k) => [column, frame.rows[i * messageColumns.length + k] as number]));
    return { ...row, kind: frame.kinds[row.kind ?? -1], fate: messageRowOutcomes[row.fate ?? -1] };
  });
}

describe('a message', () => {
  it('is told of once it has arrived, whichever of its two nodes is heard first', () => {
    sent(1, 2, 1_000, 7);
    rows.tick(2_000);
    expect(told()).toEqual([]);
    received(1, 2, 6_000, 7);
    received(2, 1, 9_000, 8);
    sent(2, 1, 4_000, 8);
    rows.tick(300_000);
    expect(told()).toEqual([
      { id: 2, kind: 'bully.election', from: 1, to: 2, sentUs: 1_000, delayUs: 5_000, fate: 'received' },
      { id: 3, kind: 'bully.election', from: 2, to: 1, sentUs: 4_000, delayUs: 5_000, fate: 'received' },
    ]);
  });

  it('is lost or cut where its link says so, and unanswered where nobody took it', () => {
    sent(1, 2, 1_000, 1);
    say('message.dropped', 1, 1_000, { to: 2, why: 'lost', lamport: 1 });
    sent(1, 3, 2_000, 2);
    say('message.dropped', 1, 2_000, { to: 3, why: 'cut', lamport: 2 });
    sent(1, 4, 3_000, 3);
    say('message.unanswered', 1, 8_000, { to: 4, lamport: 4 });
    rows.tick(900_000);
    expect(told().map(({ to, sentUs, delayUs, fate }) => [to, sentUs, delayUs, fate])).toEqual([
      [2, 1_000, 0, 'lost'],
      [3, 2_000, 0, 'cut'],
      [4, 3_000, 5_000, 'unanswered'],
    ]);
  });

  it('counts as flying after a while, and is told of again when it arrives', () => {
    sent(1, 2, 1_000, 7);
    rows.tick(100_000);
    expect(told()).toEqual([]);
    rows.tick(300_000);
    expect(told().map(({ fate }) => fate)).toEqual(['flying']);
    received(1, 2, 401_000, 7, 400_000);
    rows.tick(500_000);
    expect(told(300_000)).toEqual([{ id: 2, kind: 'bully.election', from: 1, to: 2, sentUs: 1_000, delayUs: 400_000, fate: 'received' }]);
  });
});

it('tells a page what is new since the last frame, and one that comes later the last minute', () => {
  received(1, 2, 6_000, 1);
  rows.tick(100_000);
  received(1, 2, 106_000, 2);
  rows.tick(200_000);
  expect(told(100_000).map(({ id }) => id)).toEqual([2]);
  expect(told().map(({ id }) => id)).toEqual([1, 2]);
  expect(rows.after(200_000)).toBeUndefined();
  received(1, 2, 70_000_000, 3);
  rows.tick(70_000_000);
  expect(told().map(({ id }) => id)).toEqual([3]);
});

it('tells of a burst whole; where that goes on it leaves out the most frequent, and counts them by link', () => {
  for (let i = 0; i < 400; i += 1) received(1, 2, 6_000 + i, i);
  rows.tick(100_000);
  expect(told()).toHaveLength(400);
  for (let i = 0; i < 100; i += 1) received(1, 2, 106_000 + i, 400 + i);
  say('message.received', 5, 109_000, { from: 3, delayUs: 1, sentLamport: 1_000 }, 'bully.coordinator');
  rows.tick(200_000);
  expect(told(100_000).map(({ kind }) => kind)).toEqual(['bully.coordinator', ...Array.from({ length: 39 }, () => 'bully.election')]);
  expect(rows.after(0)?.more).toEqual([1, 2, 61]);
});
