/** The message rows for the web UI: their content, when they are sent, and which are omitted under load. */

import { beforeEach, describe, expect, it } from 'vitest';
import { Messages } from '../../../services/web/data/history/messages.ts';
import { messageColumns, messageRowOutcomes } from '../../../shared/monitor/facts/message-outcomes.ts';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { MessageRows } from '../../../shared/monitor/message-rows.ts';

let rows: MessageRows;
let id = 0;
beforeEach(() => {
  rows = new MessageRows();
  id = 0;
});

const addEvent = (
  kind: string,
  node: number,
  trueUs: number,
  fields: Readonly<Record<string, unknown>>,
  message = 'bully.election',
): void => {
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
const sent = (from: number, to: number, trueUs: number, lamport: number): void =>
  addEvent('message.sent', from, trueUs, { to, lamport });
const received = (from: number, to: number, trueUs: number, sentLamport: number, delayUs = 5_000): void =>
  addEvent('message.received', to, trueUs, { from, delayUs, sentLamport });

/** Decodes the rows after an instant, as the web UI does. */
function rowsAfter(sinceUs = 0): readonly Readonly<Record<string, unknown>>[] {
  const frame = rows.after(sinceUs);
  if (frame === undefined) return [];
  return Array.from({ length: frame.rows.length / messageColumns.length }, (_, i) => {
    const row = Object.fromEntries(
      messageColumns.map((column, k) => [column, frame.rows[i * messageColumns.length + k] as number]),
    );
    return { ...row, kind: frame.kinds[row.kind ?? -1], outcome: messageRowOutcomes[row.outcome ?? -1] };
  });
}

describe('a message', () => {
  it('gets a row once it has arrived, whichever node reports first', () => {
    sent(1, 2, 1_000, 7);
    rows.tick(2_000);
    expect(rowsAfter()).toEqual([]);
    received(1, 2, 6_000, 7);
    received(2, 1, 9_000, 8);
    sent(2, 1, 4_000, 8);
    rows.tick(300_000);
    expect(rowsAfter()).toEqual([
      { id: 2, kind: 'bully.election', from: 1, to: 2, sentUs: 1_000, delayUs: 5_000, outcome: 'received' },
      { id: 3, kind: 'bully.election', from: 2, to: 1, sentUs: 4_000, delayUs: 5_000, outcome: 'received' },
    ]);
  });

  it('that waits for a connection in vain keeps its send time', () => {
    sent(1, 2, 1_000, 7);
    rows.tick(300_000);
    addEvent('message.unanswered', 1, 501_000, { to: 2 });
    rows.tick(600_000);
    expect(rowsAfter()).toMatchObject([
      { sentUs: 1_000, outcome: 'flying' },
      { sentUs: 1_000, delayUs: 500_000, outcome: 'unanswered' },
    ]);
  });

  it('is lost or cut if its link dropped it, and unanswered if the receiver was down', () => {
    sent(1, 2, 1_000, 1);
    addEvent('message.dropped', 1, 1_000, { to: 2, why: 'lost', lamport: 1 });
    sent(1, 3, 2_000, 2);
    addEvent('message.dropped', 1, 2_000, { to: 3, why: 'cut', lamport: 2 });
    sent(1, 4, 3_000, 3);
    addEvent('message.unanswered', 1, 8_000, { to: 4, lamport: 4 });
    rows.tick(900_000);
    expect(rowsAfter().map(({ to, sentUs, delayUs, outcome }) => [to, sentUs, delayUs, outcome])).toEqual([
      [2, 1_000, 0, 'lost'],
      [3, 2_000, 0, 'cut'],
      [4, 3_000, 5_000, 'unanswered'],
    ]);
  });

  it('counts as in flight after a while, and gets another row when it arrives', () => {
    sent(1, 2, 1_000, 7);
    rows.tick(100_000);
    expect(rowsAfter()).toEqual([]);
    rows.tick(300_000);
    expect(rowsAfter().map(({ outcome }) => outcome)).toEqual(['flying']);
    received(1, 2, 401_000, 7, 400_000);
    rows.tick(500_000);
    expect(rowsAfter(300_000)).toEqual([
      { id: 2, kind: 'bully.election', from: 1, to: 2, sentUs: 1_000, delayUs: 400_000, outcome: 'received' },
    ]);
  });
});

it('sends a viewer the rows since its last frame, and a new viewer the last minute', () => {
  received(1, 2, 6_000, 1);
  rows.tick(100_000);
  received(1, 2, 106_000, 2);
  rows.tick(200_000);
  expect(rowsAfter(100_000).map(({ id }) => id)).toEqual([2]);
  expect(rowsAfter().map(({ id }) => id)).toEqual([1, 2]);
  expect(rows.after(200_000)).toBeUndefined();
  received(1, 2, 70_000_000, 3);
  rows.tick(70_000_000);
  expect(rowsAfter().map(({ id }) => id)).toEqual([3]);
});

it('sends a whole burst, but under sustained load omits the most frequent kinds and counts them by link', () => {
  for (let i = 0; i < 400; i += 1) received(1, 2, 6_000 + i, i);
  rows.tick(100_000);
  expect(rowsAfter()).toHaveLength(400);
  for (let i = 0; i < 100; i += 1) received(1, 2, 106_000 + i, 400 + i);
  addEvent('message.received', 5, 109_000, { from: 3, delayUs: 1, sentLamport: 1_000 }, 'bully.coordinator');
  rows.tick(200_000);
  expect(rowsAfter(100_000).map(({ kind }) => kind)).toEqual([
    'bully.coordinator',
    ...Array.from({ length: 39 }, () => 'bully.election'),
  ]);
  expect(rows.after(0)?.omitted).toBe(61);
});

it('tells a page that was away which messages it will never get', () => {
  const page = new Messages();
  for (const second of [1, 10, 80, 81]) {
    received(1, 2, second * 1e6, second);
    rows.tick(second * 1e6);
    if (second !== 10) page.addFrame(rows.after(page.uptoUs));
  }
  expect(page.lacks(9e6, 11e6)).toBe(true);
  expect(page.lacks(11e6, 81e6)).toBe(false);
});

it('tells only a page that has missed dropped messages until when they were sent', () => {
  for (const second of [1, 3, 10, 70]) {
    addEvent('message.received', 2, second * 1e6, { from: 1, delayUs: 500, sentLamport: second });
    rows.tick(second * 1e6);
  }
  expect([0, 2e6, 3e6].map((sinceUs) => rows.after(sinceUs).droppedUntilUs)).toEqual([2_999_500, 2_999_500, undefined]);
});
