/**
 * Mutual exclusion on real processes: with every algorithm, critical sections never overlap and no write is lost. With
 * leases and fencing, no write is lost even if the leader is killed.
 */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { fetchHistory, sendCommand } from '../../../services/lab/client/console-client.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { compareTokens, type FencingToken } from '../../../shared/core/protocol.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { unexplainedViolations } from '../../helpers/integration/history-checks.ts';
import { type TestCluster, up, withSharedCluster } from '../../helpers/integration/lab/command-line.ts';
import { prepareHistory } from '../../helpers/prepare-history.ts';
import { until } from '../../helpers/until.ts';

type Entered = Extract<HistoryEvent, { kind: 'mutex.entered' }>;
const isEntry = (event: HistoryEvent): event is Entered => event.kind === 'mutex.entered';

/**
 * Returns the entries made while another node was in the critical section, in order of true time. A crash ends a
 * critical section, but a pause does not. An exit may not have been reported yet, so the history is cut at the time up
 * to which every live node has reported.
 */
function overlapsIn(reported: readonly HistoryEvent[], killed: ReadonlySet<number> = new Set()): readonly Entered[] {
  const newest = new Map(reported.flatMap(({ node, trueUs }) => (killed.has(node) ? [] : [[node, trueUs] as const])));
  const known = Math.min(...newest.values());
  const history = prepareHistory(reported, killed).filter(({ trueUs }) => trueUs <= known);
  const inside = new Set<number>();
  return history.filter((event): event is Entered => {
    if (event.kind === 'mutex.exited' || event.kind === 'node.stopped') inside.delete(event.node);
    if (!isEntry(event)) return false;
    const found = [...inside].some((other) => other !== event.node);
    inside.add(event.node);
    return found;
  });
}

/** Collects the history of a running cluster by polling, because the console retains only recent events. */
class HistoryCollector {
  readonly #cluster: TestCluster;
  readonly #events: HistoryEvent[] = [];

  constructor(cluster: TestCluster) {
    this.#cluster = cluster;
  }

  until(matches: (events: readonly HistoryEvent[]) => boolean, withinMs = 60_000): Promise<readonly HistoryEvent[]> {
    const met = async () => {
      this.#events.push(...(await fetchHistory(this.#cluster, this.#events.at(-1)?.seq ?? 0)));
      // A full console may drop events before they are read. Events before such a gap are discarded, because their
      // critical sections may lack an exit.
      const gap = this.#events.findLastIndex(({ seq }, i, all) => i > 0 && seq !== (all[i - 1]?.seq ?? 0) + 1);
      if (gap > 0) this.#events.splice(0, gap);
      return matches(this.#events) && this.#events;
    };
    const kinds = ['mutex.requested', 'mutex.entered', 'mutex.exited', 'ledger.refused', 'election.elected'];
    const count = (kind: string): string => `${kind} ${this.#events.filter((e) => e.kind === kind).length}`;
    return until(() => `the expected events; seen: ${kinds.map(count).join(', ')}`, met, withinMs, 50);
  }
}

const send = async (cluster: TestCluster, verb: string, node: string): Promise<void> =>
  expect(await sendCommand(cluster, { id: randomUUID(), verb, args: [node] })).toEqual({ ok: true });

const entries = (events: readonly HistoryEvent[]): readonly Entered[] => events.filter(isEntry);
const eventsOf = (kind: HistoryEvent['kind'], events: readonly HistoryEvent[]): readonly HistoryEvent[] =>
  events.filter((event) => event.kind === kind);
/** Counts the closing writes that the ledger accepted. Each must add one to the register, or an update was lost. */
const closed = (events: readonly HistoryEvent[]): number =>
  events.filter((event) => event.kind === 'ledger.accepted' && event.part === 'close').length;
const value = (events: readonly HistoryEvent[]): number => {
  const last = events.findLast((event) => event.kind === 'ledger.accepted');
  return last?.kind === 'ledger.accepted' ? last.value : 0;
};

/** Returns the entries whose token is not higher than every earlier token. */
function fallingTokens(events: readonly HistoryEvent[]): readonly Entered[] {
  let highest: FencingToken | null = null;
  return entries(events.toSorted((a, b) => a.trueUs - b.trueUs)).filter(({ token }) => {
    const falls = token !== null && highest !== null && compareTokens(token, highest) <= 0;
    if (token !== null && !falls) highest = token;
    return falls;
  });
}

const saturated = {
  SETTLE_MS: '500',
  MUTEX_THINK_MS: 'saturated',
  MUTEX_HOLD_MS: '0:2',
  LINK_DELAY: 'none',
  LOG_LEVEL: 'warn',
};
/** These locks assume that no live node is suspected, so the heartbeats allow for a slow start and a busy machine. */
const slowHeartbeats = { ...saturated, HEARTBEAT_MS: '3000' };
const idle = { ...saturated, MUTEX_THINK_MS: 'off' };

const sharedTest = withSharedCluster(['--mutex', 'central'], slowHeartbeats);

describe('one cluster under each lock in turn', () => {
  sharedTest.for(lockNames)(
    'hundreds of entries never overlap under %s, and no write is lost',
    async (algorithm, { cluster }) => {
      const { setup } = await cluster.until((state) => state.setup !== null && state.leader === 'master');
      if (setup?.mutex !== algorithm) await cluster.send('switch', `mutex=${algorithm}`);
      const { nodes } = await cluster.until((state) => state.setup?.mutex === algorithm);
      const members = nodes.filter(({ role }) => role === 'member').length;
      const collector = new HistoryCollector(cluster);
      const sinceSwitch = (reported: readonly HistoryEvent[]): readonly HistoryEvent[] => {
        const switched = reported.filter((event) => event.kind === 'node.switched' && event.mutex === algorithm);
        const since = Math.max(0, ...switched.map(({ trueUs }) => trueUs));
        return switched.length < members && algorithm !== 'central'
          ? []
          : reported.filter(({ trueUs }) => trueUs > since);
      };
      const reported = await collector.until((all) => entries(sinceSwitch(all)).length >= 300, 60_000);
      // Every verdict is inconclusive for a moment after the console has stalled.
      const { ledger, verdicts } = await cluster.until((state) =>
        state.verdicts.some(
          ({ rule, isViolated, cause }) =>
            rule === 'mutex.exclusion' && (isViolated || cause?.assumption !== 'awake-observer'),
        ),
      );
      const why = verdicts.map(({ rule, verdict, detail }) => `${rule} ${verdict}: ${detail}`).join('\n');
      expect(overlapsIn(reported), why).toEqual([]);
      const events = sinceSwitch(reported);
      expect(fallingTokens(events)).toEqual([]);
      expect(events.filter(({ kind }) => kind === 'ledger.refused')).toEqual([]);
      expect(new Set(entries(events).map(({ node }) => node)).size).toBe(members);
      expect(ledger).toMatchObject({ overlaps: 0, stale: 0 });
      const checked = verdicts.filter(({ rule }) => rule === 'mutex.exclusion' || rule === 'ledger.value');
      // A busy machine can break the assumptions of a lock. The verdict is then `at-risk` if the invariant held anyway.
      expect(checked.map(({ rule, verdict }) => `${rule} ${verdict}`)).toEqual([
        expect.stringMatching(/^mutex.exclusion (?:holds|at-risk)$/),
        expect.stringMatching(/^ledger.value (?:holds|at-risk)$/),
      ]);
      expect(unexplainedViolations(verdicts)).toEqual([]);
    },
  );
});

describe('with leases and fencing', () => {
  it('the next leader grants higher tokens, and no write is lost, when the leader is killed', async () => {
    const cluster = await up(['--mutex', 'central-lease'], { ...saturated, MUTEX_HOLD_MS: '5:20' });
    const collector = new HistoryCollector(cluster);
    await collector.until((reported) => entries(reported).length >= 50);
    await send(cluster, 'kill', 'master');
    const master = 5;
    const granted = (reported: readonly HistoryEvent[]) =>
      entries(reported).filter(({ token }) => token !== null && token.term.node !== master);
    const events = await collector.until((reported) => granted(reported).length >= 50);
    expect(fallingTokens(events)).toEqual([]);
    expect(overlapsIn(events, new Set([master]))).toEqual([]);
    expect(value(events)).toBe(closed(events));
    expect(eventsOf('ledger.refused', events)).toEqual([]);
    expect(granted(events).at(-1)?.token?.term.node).toBe(4);
  });
});

it('`enter` names the node that a member is waiting for, and waits for a member that is inside', async () => {
  const cluster = await up(['--mutex', 'ricart-agrawala'], { ...idle, MUTEX_HOLD_MS: '3000:3000' });
  await cluster.until(({ nodes }) =>
    nodes.every(({ up: runs, role, leader }) => runs && (role === 'ledger' || leader === 'master')),
  );
  await send(cluster, 'kill', 'tapmi');
  expect(await cluster.lockstep('enter', 'kmc', '--within', '2s')).toMatchObject({
    code: 1,
    err: expect.stringContaining('kmc did not enter within 2 s: it is waiting for tapmi'),
  });
  const blocked = await cluster.until(({ nodes }) => nodes.some(({ mutex }) => mutex?.state === 'wanted'));
  expect(blocked.nodes[0]?.mutex).toMatchObject({ state: 'wanted', entries: 0, waitingFor: ['tapmi'] });
  await send(cluster, 'restart', 'tapmi');
  await cluster.until(({ nodes }) => nodes[0]?.mutex?.entries === 1);
  expect(JSON.parse((await cluster.lockstep('enter', 'kmc', '--json')).out)).toMatchObject({ ok: true, value: 2 });
  for (const [node, why] of [
    ['mobile', 'there is no member mobile'],
    ['nobody', 'there is no member nobody'],
  ] as const)
    expect(await cluster.lockstep('enter', node)).toMatchObject({ code: 2, err: expect.stringContaining(why) });
});
