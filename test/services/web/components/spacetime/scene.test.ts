/**
 * Tests a scene of the space-time diagram: overlapping critical sections, the position of fault labels, and message
 * density.
 */
import { expect, it } from 'vitest';
import { type Source, sceneOf } from '../../../../../services/web/components/spacetime/scene.ts';
import { Lanes } from '../../../../../services/web/data/history/lanes.ts';
import { Messages } from '../../../../../services/web/data/history/messages.ts';
import { SnapshotHistory } from '../../../../../services/web/data/history/snapshots.ts';
import { families } from '../../../../../services/web/styles/message-style.ts';
import type { ConsoleEvent } from '../../../../../shared/monitor/frames/live-frames.ts';

const rows = [1, 2, 3].map((id) => ({ id, name: `p${id}`, hue: id, y: 20 * id }));
const empty = (): Source => ({
  lanes: new Lanes(),
  messages: new Messages(),
  snapshots: new SnapshotHistory(),
  wallUs: 0,
  families,
});
/** The scale is one pixel per microsecond. */
const from = (fromUs: number, source: Source) => sceneOf({ fromUs, usPerPx: 1, width: 500 }, rows, source);

it('marks critical sections that overlap, but not those that only touch', () => {
  const source = empty();
  const inside = (node: number, fromUs: number, toUs: number): void => {
    source.lanes.addEvent({ node, incarnation: 1, seq: 1, kind: 'mutex.entered', trueUs: fromUs } as ConsoleEvent);
    source.lanes.addEvent({ node, incarnation: 1, seq: 1, kind: 'mutex.exited', trueUs: toUs } as ConsoleEvent);
  };
  inside(1, 10, 100);
  inside(2, 20, 30);
  inside(3, 50, 60);
  inside(2, 100, 120);
  expect(from(0, source).spans.flatMap(({ overlaps, bar }) => (overlaps ? [bar.fromUs] : []))).toEqual([10, 20, 50]);
});

it('estimates the density of an incomplete tile from the time before it', () => {
  const source = empty();
  const sent = Array.from({ length: 52 }, (_, i) => [i, 0, 1, 2, 10 * i + 1, 1, 0]);
  source.messages.addFrame({ uptoUs: 520, kinds: ['bully.ok'], rows: sent.flat(), omitted: 0 });
  const { arrows, expectedArrows } = from(500, source);
  expect([arrows.length, expectedArrows]).toEqual([2, 50]);
});

it('estimates the density of the first tile with messages from the time after it', () => {
  const source = empty();
  const sent = Array.from({ length: 60 }, (_, i) => [i, 0, 1, 2, 10 * i + 481, 1, 0]);
  source.messages.addFrame({ uptoUs: 1_100, kinds: ['bully.ok'], rows: sent.flat(), omitted: 0 });
  expect(from(0, source).expectedArrows).toBe(50);
});

it('draws the lane of a killed node up to the last message of that incarnation', () => {
  const source = empty();
  const events = [
    ['node.started', 10, 1],
    ['node.silent', 100, 1],
    ['node.started', 300, 2],
  ] as const;
  for (const [kind, trueUs, incarnation] of events)
    source.lanes.addEvent({ node: 1, incarnation, seq: 1, kind, trueUs } as ConsoleEvent);
  const sent = [
    [1, 150],
    [3, 200],
    [1, 350],
  ].flatMap(([node = 0, atUs = 0], i) => [i, 0, node, 2, atUs, 1, 0]);
  source.messages.addFrame({ uptoUs: 400, kinds: ['bully.ok'], rows: sent, omitted: 0 });
  expect(from(0, source).spans.map(({ bar }) => bar.toUs)).toEqual([150, Number.POSITIVE_INFINITY]);
});

it('leaves out the messages and bars of a hidden family, and does not count them', () => {
  const source = empty();
  const sent = [0, 1, 1, 1].flatMap((kind, i) => [i, kind, 1, 2, 10 * i + 1, 1, 0]);
  source.messages.addFrame({ uptoUs: 500, kinds: ['bully.ok', 'berkeley.poll'], rows: sent, omitted: 0 });
  source.lanes.addEvent({ node: 1, incarnation: 1, seq: 1, kind: 'mutex.entered', trueUs: 5 } as ConsoleEvent);
  const { arrows, expectedArrows, spans } = from(0, { ...source, families: ['election'] });
  expect([arrows.map(({ message }) => message.kind), expectedArrows, spans.map(({ bar }) => bar.kind)]).toEqual([
    ['bully.ok'],
    1,
    ['up'],
  ]);
});

it.each(['before', 'after'])('ends a partition at its heal, which arrives %s the snapshot without it', (order) => {
  const source = empty();
  const { lanes } = source;
  const heal = () => lanes.addEvent({ node: 1, incarnation: 1, kind: 'link.shaped', verb: 'heal', trueUs: 200 });
  lanes.addFaults({ leader: null, faults: [{ id: 1, verb: 'partition', args: ['p1/p2,p3'], sinceUs: 100 }] }, 100);
  if (order === 'before') heal();
  lanes.addFaults({ leader: null, faults: [] }, order === 'before' ? 400 : 150);
  if (order === 'after') heal();
  expect(from(0, source).faults).toMatchObject([{ from: 100, to: 200 }]);
});
