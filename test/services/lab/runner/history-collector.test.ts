/** Collects the events of a console that retains only its newest ones. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished } from 'vitest';
import { EventSorter } from '../../../../services/lab/runner/event-sorter.ts';
import { collectHistory } from '../../../../services/lab/runner/history-collector.ts';

it('has every event once and in time order, although the console has dropped the old ones', async () => {
  const eventOf = (seq, trueUs, kind = 'mutex.entered') => ({ seq, trueUs, kind });
  let retained = [eventOf(1, 20), eventOf(2, 10), eventOf(3, 30, 'command.result')];
  let lastSince = 0;
  const server = createServer((request, response) => {
    lastSince = Number(new URL(request.url, 'http://console').searchParams.get('since'));
    response.end(JSON.stringify({ events: retained.filter(({ seq }) => seq > lastSince), next: retained.at(-1).seq }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const sorter = new EventSorter(JSON.parse);
  const collector = collectHistory(
    { consoleUrl: `http://127.0.0.1:${server.address().port}` },
    (event) => sorter.add(event, JSON.stringify(event)),
    1,
  );
  onTestFinished(() => {
    collector.stop();
    server.close();
  });
  await expect.poll(() => lastSince).toBe(3);
  retained = [eventOf(4, 15)];
  await collector.finish();
  expect([...sorter.sorted().map(({ seq }) => seq)]).toEqual([2, 4, 1]);
});

it.each([
  [2, 'finished'],
  [3, expect.stringContaining('does not answer')],
])('makes three attempts to finish, of which %i get no answer', async (failures, expected) => {
  let requests = 0;
  const server = createServer((request, response) => {
    if (++requests <= failures) request.destroy();
    else response.end(JSON.stringify({ events: [], next: 0 }));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const finished = collectHistory({ consoleUrl: `http://127.0.0.1:${server.address().port}` }, expect.fail).finish();
  expect([await finished.then(() => 'finished', String), requests]).toEqual([expected, 3]);
});

it('waits for the events that nodes hold back at the end of a run', async () => {
  let polls = 0;
  const server = createServer((request, response) => {
    const query = new URL(request.url, 'http://console').searchParams;
    if (query.get('limit') === '1') polls += 1;
    const isComplete = polls >= 2;
    const events = isComplete && query.get('since') === '0' ? [{ seq: 1, trueUs: 95, kind: 'cristian.sampled' }] : [];
    response.end(JSON.stringify({ events, next: events.length, completeUntilUs: isComplete ? 100 : 90 }));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const times = [];
  await collectHistory({ consoleUrl: `http://127.0.0.1:${server.address().port}` }, ({ trueUs }) =>
    times.push(trueUs),
  ).finish(100);
  expect(times).toEqual([95]);
});
