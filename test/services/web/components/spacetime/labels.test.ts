/** Tests the labels of a fitted space-time diagram. */
import { expect, it } from 'vitest';
import { distanceToSegment } from '../../../../../services/web/components/spacetime/hit.ts';
import { labelsOf } from '../../../../../services/web/components/spacetime/labels.ts';
import { sceneOf } from '../../../../../services/web/components/spacetime/scene.ts';
import { Lanes } from '../../../../../services/web/data/history/lanes.ts';
import { Messages } from '../../../../../services/web/data/history/messages.ts';
import { SnapshotHistory } from '../../../../../services/web/data/history/snapshots.ts';
import { families } from '../../../../../services/web/styles/message-style.ts';

const rows = [1, 2, 3, 4, 5].map((id) => ({ id, name: `p${id}`, hue: id, y: 25 * id }));
/** The scale is one pixel per microsecond. */
const view = { fromUs: 1_000, usPerPx: 1, width: 1_000 };
const measure = (text) => 6 * text.length;

function sourceOf(...events) {
  const lanes = new Lanes();
  for (const [node, trueUs, kind, fields] of events)
    lanes.addEvent({ node, incarnation: 1, seq: 1, kind, trueUs, ...fields });
  return { lanes, messages: new Messages(), snapshots: new SnapshotHistory(), wallUs: 0, families };
}
const labels = (source) =>
  labelsOf(sceneOf(view, rows, source), { fromUs: 1_000, toUs: 1_900 }, { view, rows, height: 140, measure });
const texts = (source) => labels(source).map(({ text }) => text);

it('labels a steep arrow, and keeps the label before the end of the span', () => {
  const source = sourceOf();
  source.messages.addFrame({ uptoUs: 2_000, kinds: ['bully.ok'], rows: [0, 0, 1, 5, 1_880, 5, 0], omitted: 0 });
  const [label] = labels(source);
  expect(label.text).toBe('OK');
  expect(label.x + measure(label.text) / 2).toBeLessThan(900);
});

it('puts no message name on a lane or an arrow', () => {
  const source = sourceOf();
  const sent = [
    [1, 5],
    [1, 3],
    [4, 2],
    [5, 1],
    [2, 3],
  ].map(([from, to], id) => [id, id % 2, from, to, 1_100 + 90 * id, 40 * id, 0]);
  source.messages.addFrame({ uptoUs: 2_000, kinds: ['bully.election', 'bully.ok'], rows: sent.flat(), omitted: 0 });
  expect(new Set(texts(source))).toEqual(new Set(['ELECTION', 'OK']));
  for (const { x, y, text } of labels(source)) {
    for (const row of rows) expect(Math.abs(row.y - y)).toBeGreaterThan(6);
    for (const { from, to } of sceneOf(view, rows, source).arrows)
      for (let dx = -measure(text) / 2; dx <= measure(text) / 2; dx += 1)
        expect(distanceToSegment(from, to, x + dx, y)).toBeGreaterThan(3);
  }
});

it('puts a name only on the side where its own arrow is the nearest', () => {
  const source = sourceOf();
  // An ELECTION arrives, and the OK leaves at once. The two arrows form a narrow peak.
  source.messages.addFrame({
    uptoUs: 2_000,
    kinds: ['bully.election', 'bully.ok'],
    rows: [0, 0, 2, 1, 1_400, 4, 0, 1, 1, 1, 2, 1_404, 4, 0],
    omitted: 0,
  });
  expect(labels(source).map(({ text, x }) => [text, x > 404])).toEqual([
    ['ELECTION', false],
    ['OK', true],
  ]);
});

it('labels a bar and a fault that began before the view', () => {
  const source = sourceOf([2, 10, 'mutex.entered']);
  source.lanes.faults.set(1, {
    fault: { verb: 'partition', args: [] },
    verb: 'partition',
    label: 'cut off: p5',
    fromUs: 500,
    toUs: 5_000,
  });
  expect(texts(source)).toEqual(['cut off: p5', 'holds the lock']);
  for (const { x, text } of labels(source)) expect(x - measure(text) / 2).toBeGreaterThan(0);
});

const wins = (trueUs, number) => [
  5,
  trueUs,
  'election.elected',
  { leader: 5, term: { number, node: 5, incarnation: 1 } },
];

it('keeps the labels of simultaneous faults apart and whole, also at the edge of a diagram that moves', () => {
  const source = sourceOf();
  for (const [id, fromUs] of [1_400, 1_400, 1_995].entries())
    source.lanes.faults.set(id, { verb: 'lose', label: `fault ${id}`, fromUs, toUs: fromUs + 80 });
  const xs = labelsOf(sceneOf(view, rows, source), undefined, { view, rows, height: 140, measure }).map(({ x }) => x);
  expect(xs).toEqual([427, 373, 968]);
});

it('says that a leader steps down, but not if it crashes or wins again', () => {
  expect(texts(sourceOf(wins(10, 1), [5, 1_500, 'election.stepped-down']))).toEqual(['steps down', 'leader in term 1']);
  expect(texts(sourceOf(wins(10, 1), [5, 1_500, 'node.silent']))).toEqual(['down', 'leader in term 1']);
  expect(texts(sourceOf(wins(10, 1), wins(1_500, 2)))).toEqual(['leader in term 1', 'leader in term 2']);
});

it('does not call a paused node down', () => {
  const source = sourceOf([1, 10, 'node.heard'], [1, 1_500, 'node.silent']);
  source.lanes.faults.set(1, {
    fault: { verb: 'pause', args: ['p1'] },
    verb: 'pause',
    label: 'p1 paused',
    fromUs: 1_480,
    toUs: 5_000,
  });
  expect(texts(source)).toEqual(['p1 paused']);
});

it('does not cover a short critical section with another label', () => {
  const [label] = labels(sourceOf(wins(10, 1), [5, 1_020, 'mutex.entered'], [5, 1_080, 'mutex.exited']));
  expect(label.text).toBe('leader in term 1');
  expect(label.x - measure(label.text) / 2).toBeGreaterThan(80);
});
