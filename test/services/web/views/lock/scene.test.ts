import { beforeEach, expect, it } from 'vitest';
import { Store } from '../../../../../services/web/data/state/store.ts';
import { presentScene } from '../../../../../services/web/views/lock/scene.ts';
import { sourceOf } from '../../../../../services/web/views/lock/source.ts';
import { messageRowOutcomes } from '../../../../../shared/monitor/facts/message-outcomes.ts';
import { entriesBetween, never } from '../../../../../shared/monitor/journal/lock-record.ts';
import { entryExplainer, knowsMessagesOf } from '../../../../../shared/monitor/steps/lock/entry.ts';
import { event, hello } from '../../../../helpers/unit/frames.ts';

let store;
beforeEach(() => {
  store = new Store();
  store.apply(hello, 0);
});

const add = (ms, node, kind, timestamp) => store.lanes.addEvent(event(ms, kind, { node, timestamp, token: null }));
const entriesAt = (ms) => entriesBetween({ members: [1, 2, 3], bars: store.lanes }, [0, ms * 1_000]);
const describeEntry = (subject, messages, algorithm) =>
  entryExplainer.headline(
    { subject, entries: [subject], messages, algorithm, isCounted: !!messages },
    { nameOf: () => 'kmc' },
  );

it('sorts the queue by the entries if all are known, and else by the timestamps or the requests', () => {
  for (const [i, timestamp] of [5, 9, 5].entries()) add(i + 1, 3 - i, 'mutex.requested', timestamp);
  for (const [i, node] of [2, 1, 3].entries()) add(10 + i, node, 'mutex.entered');
  const queueOf = (knownMs, isByTimestamp, atMs = 3) => {
    const { order, waiting } = presentScene(entriesAt(knownMs), atMs * 1_000, isByTimestamp);
    return `${order} ${waiting.map(({ node }) => node)}`;
  };
  expect([queueOf(10, true), queueOf(10, false), queueOf(12, true)]).toEqual([
    'timestamp 1,3,2',
    'request 3,2,1',
    'entry 2,1,3',
  ]);
  expect([queueOf(12, true, 2), queueOf(12, true, 10)]).toEqual(['entry 2,3', 'entry 1,3']);
});

it('has each request once, and gives no wait for an entry whose request it has not seen', () => {
  const kinds = ['entered', 'exited', 'requested', 'entered'];
  for (const [i, kind] of kinds.entries()) add(i + 1, 1, `mutex.${kind}`, 8);
  add(6, 1, 'node.stopped');
  const titlesAt = (ms) => entriesAt(ms).map((entry) => describeEntry(entry));
  expect(titlesAt(6)).toEqual(['kmc entered', expect.stringMatching(/after 1.*crashed/)]);
  expect(entriesAt(5)[1]).toMatchObject({ isCutShort: false, endUs: never, timestamp: 8 });
});

it.each([
  [{}, 'received', true],
  [{}, 'flying', false],
  [{ timestamp: null }, 'received', false],
  [{ requestUs: 0 }, 'received', false],
  [{ endUs: 9_000 }, 'received', false],
])('counts the messages of an entry with %j, whose last one is %s: %s', (fields, outcome, counts) => {
  const row = (sentUs, name) => [1, 0, 1, 2, sentUs, 0, messageRowOutcomes.indexOf(name)];
  const rows = [...row(1_000, 'received'), ...row(5_100, outcome)];
  store.messages.addFrame({ uptoUs: 9_000, kinds: ['central.release'], rows, omitted: 0 });
  expect(knowsMessagesOf(sourceOf(store), { requestUs: 1_000, endUs: 5_000, timestamp: 1, ...fields })).toBe(counts);
});

it('names lost messages beside the count, and counts no exit for a token', () => {
  const entry = { node: 1, requestUs: 0, enterUs: 5, endUs: 9, timestamp: 1 };
  const message = (kind, outcome) => ({ kind, from: 1, to: 5, sentUs: 0, delayUs: 1, outcome });
  const requests = ['unanswered', 'unanswered', 'received'].map((outcome) => message('central.request', outcome));
  expect(describeEntry(entry, requests, 'central')).toMatch(/exit took 1 message: REQUEST, .* 1 lost message$/);
  expect(describeEntry(entry, [], 'token-ring')).toMatch(/The entry took no messages$/);
});

it('leaves out a request that a restarted node made before it learned of a switch', () => {
  add(1, 1, 'mutex.requested', 8);
  add(3, 1, 'node.opened');
  expect([entriesAt(2).length, entriesAt(4).length]).toEqual([1, 0]);
});
