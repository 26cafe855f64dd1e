/**
 * Shows in containers why fencing tokens are needed. The engine pauses the holder of the lock beyond its lease, another
 * member enters, and then the first resumes and writes. All trials share one cluster.
 */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fetchHistory, fetchNewestSeq, sendCommand } from '../../services/lab/client/console-client.ts';
import { compareTokens } from '../../shared/core/protocol.ts';
import type { LedgerView } from '../../shared/monitor/frames/live-frames.ts';
import type { EventOf, HistoryEvent } from '../../shared/runtime/history.ts';
import {
  type Cluster,
  eventually,
  named,
  type Running,
  report,
  start,
  type Watch,
  waitUntilHealthy,
} from '../helpers/e2e/cluster.ts';

const NODES = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop', 'ledger'];
const TRIALS = 20;
const SECOND = 1_000;
const PAUSE = 5 * SECOND;
const TOKEN = randomUUID();
const SETTINGS = {
  OPERATOR_TOKEN: TOKEN,
  MUTEX: 'central-lease',
  MUTEX_THINK_MS: 'off',
  MUTEX_HOLD_MS: '3000:3000',
  MUTEX_LEASE_MS: '2000',
};

let here: Cluster;
let observed: Watch;
let end: Running['end'] | undefined;
const endpoint = () => ({ consoleUrl: here.console, token: TOKEN });
const register = (): LedgerView => observed.latest().ledger ?? expect.fail('there is no ledger');

async function enter(node: string): Promise<void> {
  expect(await sendCommand(endpoint(), { id: randomUUID(), verb: 'enter', args: [node] })).toEqual({ ok: true });
}

/** Waits for the first event of this kind that `node` reports after sequence number `since`. */
async function waitForEvent<K extends HistoryEvent['kind']>(since: number, node: string, kind: K): Promise<EventOf<K>> {
  const { id } = named(observed.latest(), node);
  const first = async () =>
    (await fetchHistory(endpoint(), since)).find(
      (event): event is EventOf<K> => event.kind === kind && event.node === id,
    );
  return (await eventually(`${kind} of ${node}`, 60 * SECOND, first, (event) => event !== undefined)) ?? expect.fail();
}

/** Pauses `holder` in the critical section, and lets `next` enter meanwhile. Returns when both have left. */
async function trial(
  holder: string,
  next: string,
): Promise<{
  readonly first: EventOf<'mutex.entered'>;
  readonly second: EventOf<'mutex.entered'>;
  readonly since: number;
}> {
  const since = await fetchNewestSeq(endpoint());
  await enter(holder);
  const first = await waitForEvent(since, holder, 'mutex.entered');
  const paused = performance.now();
  await here.compose('pause', holder);
  await enter(next);
  const second = await waitForEvent(since, next, 'mutex.entered');
  await waitForEvent(since, next, 'mutex.exited');
  await eventually(
    'the pause is over',
    2 * PAUSE,
    () => performance.now() - paused,
    (ms) => ms >= PAUSE,
  );
  await here.compose('unpause', holder);
  await waitForEvent(since, holder, 'mutex.exited');
  // Waits until the resumed node is trusted again and follows the leader.
  await eventually(
    `${holder} follows`,
    60 * SECOND,
    observed.latest,
    (state) => named(state, holder).up && named(state, holder).leader === state.leader,
  );
  return { first, second, since };
}

beforeAll(async () => {
  ({ here, observed, end } = await start(SETTINGS, 'console', ...NODES));
  await eventually('all follow master', 60 * SECOND, observed.latest, ({ nodes }) =>
    nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader === 'master')),
  );
}, 600 * SECOND);

afterAll(() => end?.(), 120 * SECOND);

test(
  `a write that comes after a pause of 5 s with a lease of 2 s is refused by its token, ${TRIALS} times of ${TRIALS}`,
  async () => {
    const members = ['kmc', 'mit', 'tapmi', 'sols'];
    let refused = 0;
    for (let i = 0; i < TRIALS; i++) {
      const [holder = '', next = ''] = [members[i % 4], members[(i + 1) % 4]];
      const { first, second, since } = await trial(holder, next);
      const fenced = await waitForEvent(since, holder, 'mutex.fenced');
      expect(fenced).toMatchObject({ request: first.request, token: first.token, highest: second.token });
      expect(first.token !== null && second.token !== null && compareTokens(first.token, second.token)).toBeLessThan(0);
      expect((await waitForEvent(since, next, 'mutex.written')).value).toBe(i + 1);
      refused += 1;
    }
    report(`${refused} of ${TRIALS} late writes refused`);
    await eventually('the console has counted all', 60 * SECOND, register, (ledger) => ledger.refused === TRIALS);
    expect(register()).toMatchObject({ value: TRIALS, refused: TRIALS, stale: 0 });
    expect(
      observed.latest().verdicts.filter(({ rule, verdict }) => verdict === 'bug' && /^(?:mutex|ledger)\./.test(rule)),
    ).toEqual([]);
  },
  900 * SECOND,
);

test(
  'without fencing, the late write is accepted, and the lost update is reported',
  async () => {
    await here.compose('down', '--volumes', '--timeout', '2');
    await here.composeWith({ FENCING: 'off' }, 'up', '--detach', 'console', ...NODES);
    await waitUntilHealthy(here);
    await eventually(
      'all follow master',
      60 * SECOND,
      observed.latest,
      ({ nodes, ledger }) =>
        ledger?.refused === 0 &&
        nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader === 'master')),
    );
    const { since } = await trial('kmc', 'mit');
    // The holder's write, and the ledger's record of it, may reach the console after the holder has left.
    await waitForEvent(since, 'kmc', 'mutex.written');
    const ledger = await eventually(
      'the console reports the stale write',
      60 * SECOND,
      register,
      ({ stale }) => stale > 0,
    );
    const events = await fetchHistory(endpoint(), since);
    const closed = events.filter((event) => event.kind === 'ledger.accepted' && event.part === 'close');
    // Both writes were acknowledged, but the register counts only one.
    const written = events.flatMap((event) => (event.kind === 'mutex.written' ? [event.value] : []));
    expect(written).toHaveLength(2);
    expect(new Set(written).size).toBe(1);
    expect(closed.filter((event) => event.kind === 'ledger.accepted' && event.stale)).toHaveLength(1);
    expect(ledger.value).toBe(written[0]);
    await eventually('the checker says so', 60 * SECOND, observed.latest, ({ verdicts }) =>
      verdicts.some(({ rule, verdict }) => rule === 'ledger.value' && verdict === 'expected-violation'),
    );
    report(
      `fencing off: ${JSON.stringify(ledger)}; ${JSON.stringify(observed.latest().verdicts.filter(({ rule }) => rule.startsWith('mutex.')))}`,
    );
  },
  240 * SECOND,
);
