/**
 * The wait for Prometheus before the first clock correction, against a local server that answers as Prometheus does.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parseCluster } from '../../../services/common/cluster.ts';
import { FirstSamples } from '../../../services/common/first-samples.ts';
import { nodeId } from '../../../shared/core/protocol.ts';

const { cluster } = parseCluster(
  '1=kmc@kmc:4100,2=mit@mit:4100,101=mobile:device@mobile:4100,103=ledger:ledger@ledger:4100',
) as { cluster };

const counts = (byNode) =>
  JSON.stringify({
    data: { result: Object.entries(byNode).map(([node, count]) => ({ metric: { node }, value: [1, `${count}`] })) },
  });

/** `answer` gets the number of the request, from 0, and returns a body or a status. */
async function prometheus(answer) {
  const queries: string[] = [];
  const server = createServer((request, response) => {
    const given = answer(queries.length);
    queries.push(new URL(request.url ?? '', 'http://localhost').searchParams.get('query') ?? '');
    response.writeHead(typeof given === 'number' ? given : 200).end(`${given}`);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { url: `http://127.0.0.1:${(server.address() as { port }).port}`, queries, server };
}

function waitFor(url, patienceMs = 600_000, isAwaited = (_id) => true) {
  const warnings: string[] = [];
  const wait = new FirstSamples({
    url,
    cluster,
    patienceMs,
    firstPollMs: 0,
    isAwaited,
    log: { warn: (line) => warnings.push(line), debug: () => undefined },
  });
  onTestFinished(() => wait.stop());
  return { wait, warnings, ended: () => expect.poll(() => wait.isWaiting).toBe(false) };
}

it('waits until every clock but that of the ledger has ten samples, counted from the start of the node', async () => {
  const answers = [
    503,
    counts({ kmc: 14, mit: 14 }),
    counts({ kmc: 14, mit: 9, mobile: 14 }),
    counts({ kmc: 14, mit: 10, mobile: 14 }),
  ];
  const { url, queries } = await prometheus((i) => answers[i]);
  const before = performance.now();
  const { ended, warnings } = waitFor(url);
  await ended();
  expect([queries.length, warnings]).toEqual([answers.length, []]);
  const [, windowMs] = /lockstep_clock_error_seconds\[(\d+)ms\]/.exec(queries.at(-1) ?? '') ?? [];
  expect(Number(windowMs)).toBeLessThanOrEqual(performance.now() - before);
});

it('does not wait for the clock of a node that is not running', async () => {
  const { url } = await prometheus(() => counts({ kmc: 10, mobile: 10 }));
  const { ended, warnings } = waitFor(url, undefined, (id) => id !== 2);
  await ended();
  expect(warnings).toEqual([]);
});

it('keeps waiting while samples arrive, however short the timeout', async () => {
  const { url, queries } = await prometheus((i) => counts({ kmc: 10, mit: 10, mobile: i + 8 }));
  const { ended, warnings } = waitFor(url, 100);
  await ended();
  expect([queries.length, warnings]).toEqual([3, []]);
});

it.each([
  [500, 'does not answer (status 500)'],
  ['<html>', 'does not answer (the answer is not a query result)'],
  ['{"data":{}}', 'does not answer (the answer is not a query result)'],
  [counts({ kmc: 10, mobile: 2 }), 'has fewer than 10 samples of mit, mobile'],
])('gives up with a warning if Prometheus keeps answering %s', async (answer, warning) => {
  const { ended, warnings } = waitFor((await prometheus(() => answer)).url, 100);
  await ended();
  expect(warnings).toEqual([expect.stringContaining(warning)]);
});

it('gives up with a warning if nothing listens', async () => {
  const { url, server } = await prometheus(() => 500);
  await once(server.close(), 'close');
  const { ended, warnings } = waitFor(url, 100);
  await ended();
  expect(warnings).toEqual([expect.stringContaining('ECONNREFUSED')]);
});

it('does not wait without a URL', () => expect(waitFor(null).wait.isWaiting).toBe(false));

it.each([
  ['a synchronised follower', 1, 'synchronized', 2, false],
  ['a device that has lost its leader', 101, 'free-running', null, false],
  ['a follower that was never corrected', 1, 'unknown', 2, true],
  ['a leader, whose clock is the reference without a correction', 2, 'synchronized', 2, true],
  ['a former leader', 1, 'free-running', 2, true],
] as const)('a peer that is %s', async (_, id, status, leader, isWaiting) => {
  const { wait } = waitFor((await prometheus(() => 503)).url);
  wait.observePeer(nodeId(id), { status, leader: leader === null ? null : nodeId(leader) });
  expect(wait.isWaiting).toBe(isWaiting);
});

it.each([
  ['kmc', 1, true],
  ['mobile', 101, true],
  ['ledger', 103, false],
])('after its start, %s (id %i) waits: %s', async (_, self, isWaiting) => {
  const { wait } = waitFor((await prometheus(() => 503)).url);
  const held: { start } = wait.hold({ start: vi.fn(), step: vi.fn() });
  held.start({ self });
  expect(wait.isWaiting).toBe(isWaiting);
});

it.each([
  ['election.elected', true],
  ['berkeley.adjusted', false],
])('after its own event %s, a node waits: %s', async (kind, isWaiting) => {
  const { wait } = waitFor((await prometheus(() => 503)).url);
  const next = { state: 'next', effects: [{ kind: 'emit', event: { kind } }] };
  const held: { step } = wait.hold({ start: vi.fn(), step: vi.fn().mockReturnValue(next) });
  expect(held.step('state', { kind: 'message' })).toBe(next);
  expect(wait.isWaiting).toBe(isWaiting);
});

it.each(['berkeley.round', 'cristian.reading', 'marzullo.survey'])(
  'postpones the timer %s during the wait, and no other input',
  async (timer) => {
    const { wait } = waitFor((await prometheus(() => 503)).url);
    const step = vi.fn((state, _) => ({ state, effects: [] }));
    const held: { step } = wait.hold({ start: vi.fn(), step });
    expect(held.step('state', { kind: 'timer', timer })).toMatchObject({
      state: 'state',
      effects: [{ kind: 'set-timer', timer }],
    });
    expect(step).not.toHaveBeenCalled();
    held.step('state', { kind: 'timer', timer: 'bully.ok' });
    wait.stop();
    held.step('state', { kind: 'timer', timer });
    expect(step.mock.calls.map(([, input]) => input.timer)).toEqual(['bully.ok', timer]);
  },
);
