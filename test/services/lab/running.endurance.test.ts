/**
 * The life of one cluster of processes: it synchronises, loses and regains nodes, gets faults, switches algorithms and
 * uses the lock. Its error bounds must stay correct throughout. All tests share the cluster, because starting it is
 * slow.
 */
import { rmSync } from 'node:fs';
import { describe, expect, onTestFinished, vi } from 'vitest';
import { fetchHistory, fetchNewestSeq, sendCommand } from '../../../services/lab/client/console-client.ts';
import { compareTokens } from '../../../shared/core/protocol.ts';
import type { NodeView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { failuresBeyondLoad, unexplainedViolations } from '../../helpers/integration/history-checks.ts';
import { isAlive, type TestCluster, withSharedCluster } from '../../helpers/integration/lab/command-line.ts';

const env = {
  // Only a cluster with rate correction has a steady-rate bound.
  DRIFTS: 'real',
  SETTLE_MS: '500',
  CLOCK_PERIOD_MS: '500',
  MUTEX_THINK_MS: 'off',
  MUTEX_HOLD_MS: '1500:1500',
  MUTEX_LEASE_MS: '500',
  LOG_LEVEL: 'warn',
};
const it = withSharedCluster(['--nodes', '3', '--mutex', 'central-lease'], env);

const nodeOf = (name: string, { nodes }: StateView): NodeView =>
  nodes.find((n) => n.name === name) ?? expect.fail(`no node ${name}`);
const synchronized = ({ nodes }: StateView): boolean =>
  nodes.every(
    (n) =>
      n.up &&
      (n.role === 'ledger' || (n.leader === 'tapmi' && n.clock.status === 'synchronized' && n.clock.boundUs !== null)),
  );
const verdictOf = (rule: string, { verdicts }: StateView): string | undefined =>
  verdicts.find((v) => v.rule === rule)?.verdict;
const failures = ({ verdicts }: StateView) => unexplainedViolations(verdicts);
/** The first verdicts are on the clocks. They are inconclusive for a moment after the console has stalled. */
const clocksHold = ({ verdicts }: StateView): boolean => verdicts.slice(0, 3).every((v) => v.verdict === 'holds');
const delivered = ({ messages }: StateView, kind: string): number => messages[kind]?.delivered ?? 0;

/** Returns the nodes whose true offset is outside their error bound. */
const wrongBounds = ({ nodes }: StateView): readonly NodeView[] =>
  nodes.filter(
    ({ clock: { offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs } }) =>
      offsetFromLeaderUs !== null &&
      trueOffsetFromLeaderUs !== null &&
      boundUs !== null &&
      Math.abs(offsetFromLeaderUs - trueOffsetFromLeaderUs) > boundUs + 3,
  );

/** Waits for at least `count` events of a kind after sequence number `since`, and returns them. */
async function waitForEvents<K extends HistoryEvent['kind']>(
  cluster: TestCluster,
  since: number,
  kind: K,
  count = 1,
): Promise<readonly EventOf<K>[]> {
  let events: readonly EventOf<K>[] = [];
  await expect
    .poll(
      async () => {
        events = (await fetchHistory(cluster, since)).filter((event): event is EventOf<K> => event.kind === kind);
        return events.length;
      },
      { timeout: 60_000 },
    )
    .toBeGreaterThanOrEqual(count);
  return events;
}

describe('a cluster of processes', () => {
  it('synchronises clocks that start a second apart, with correct error bounds', async ({ cluster }) => {
    let checked = 0;
    const checkBounds = (state: StateView): StateView => {
      expect(wrongBounds(state)).toEqual([]);
      checked += state.nodes.filter(
        ({ clock }) => clock.boundUs !== null && clock.trueOffsetFromLeaderUs !== null,
      ).length;
      return state;
    };
    const boundOf = ({ clock }: NodeView): number => clock.boundUs ?? 0;
    const agreed = await cluster.until(
      (state) =>
        synchronized(checkBounds(state)) && (state.spreadUs ?? Infinity) <= 2 * Math.max(...state.nodes.map(boundOf)),
    );
    expect(agreed).toMatchObject({ leader: 'tapmi', truth: 'one-host', world: 'processes' });
    expect(agreed.setup).toMatchObject({ number: 0, election: 'bully', mode: 'classic', clock: 'berkeley' });
    // The error bounds stay correct for some more rounds.
    const rounds = delivered(agreed, 'berkeley.adjust');
    const later = await cluster.until(
      (state) => delivered(checkBounds(state), 'berkeley.adjust') >= rounds + 8 && checked > 50 && clocksHold(state),
    );
    const contained = expect.stringMatching(/^(\d+) of \1 readings were within their error bound$/);
    expect(later.verdicts.slice(0, 3)).toMatchObject([
      { rule: 'clock.bound', verdict: 'holds', detail: contained },
      {
        rule: 'clock.steady',
        verdict: 'holds',
        detail: expect.stringMatching(/^(\d+) of \1 readings were within their steady-rate bound$/),
      },
      { rule: 'clock.monotonic', verdict: 'holds' },
    ]);
    expect(later.verdicts.map(({ rule }) => rule)).toEqual(
      expect.arrayContaining(['election.one-leader', 'election.agreement']),
    );
    expect(failuresBeyondLoad(later.verdicts)).toEqual([]);

    // `status` says "in sync" only once the clocks are within 10 ms, which may be later than their first bounds.
    await expect
      .poll(() => cluster.lockstep('status'), { interval: 1_000 })
      .toMatchObject({ code: 0, out: expect.stringMatching(/\* tapmi +in sync +itself/) });
    expect(JSON.parse((await cluster.lockstep('status', '--json')).out)).toMatchObject({
      leader: 'tapmi',
      nodes: { length: 6 },
    });
  });

  it('serves its whole history in pages without gaps', async ({ cluster }) => {
    await cluster.until(synchronized);
    const events: HistoryEvent[] = [];
    for (let next = 0; ; ) {
      const page = (await (await fetch(`${cluster.consoleUrl}/api/history?since=${next}&limit=137`)).json()) as {
        events: HistoryEvent[];
        next: number;
      };
      events.push(...page.events);
      if (page.events.length < 137) break;
      next = page.next;
    }
    expect(events.map(({ seq }) => seq)).toEqual(events.map((_, i) => i + 1));
    for (const kind of ['clock.line', 'clock.status', 'berkeley.adjusted'])
      expect(events.filter((event) => event.kind === kind)).not.toEqual([]);
    for (const node of cluster.nodes) {
      const times = events
        .filter((event) => event.node === node.id && event.kind === 'clock.line')
        .map(({ trueUs }) => trueUs);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
    }
  });

  it('loses and regains a node with kill, restart, pause and resume', async ({ cluster }) => {
    const incarnation = nodeOf('mit', await cluster.until(synchronized)).incarnation ?? 0;
    const where = `(processes, ${cluster.consoleUrl})`;
    expect(await cluster.lockstep('kill', 'mit')).toMatchObject({ code: 0, out: `mit is down ${where}\n` });
    const gone = await cluster.until((state) => !nodeOf('mit', state).up);
    expect(nodeOf('mit', gone)).toMatchObject({
      leader: null,
      clock: { errorUs: null, offsetFromLeaderUs: null, boundUs: null, status: 'unknown' },
    });
    expect(await cluster.lockstep('kill', 'mit')).toMatchObject({ code: 1, err: `mit is not running ${where}\n` });
    expect(await cluster.lockstep('restart', '2', '--json')).toMatchObject({
      code: 0,
      out: `{"ok":true,"verb":"restart","node":"mit","world":"processes","cluster":"${cluster.consoleUrl}"}\n`,
    });
    const back = await cluster.until(synchronized);
    expect(nodeOf('mit', back).incarnation).toBeGreaterThan(incarnation);

    expect((await cluster.lockstep('pause', 'kmc')).code).toBe(0);
    expect(await cluster.lockstep('pause', 'kmc')).toMatchObject({ code: 1, err: `kmc is already paused ${where}\n` });
    await cluster.until((state) => !nodeOf('kmc', state).up);
    expect((await cluster.lockstep('resume', 'kmc')).code).toBe(0);
    expect(await cluster.lockstep('resume', 'kmc')).toMatchObject({ code: 1, err: `kmc is not paused ${where}\n` });
    const resumed = await cluster.until((state) => synchronized(state) && clocksHold(state));
    expect(nodeOf('kmc', resumed).incarnation).toBe(nodeOf('kmc', back).incarnation);
    expect(await cluster.lockstep('kill', 'nobody')).toMatchObject({
      code: 2,
      err: expect.stringContaining('there is no node nobody: use one of kmc'),
    });
    expect(wrongBounds(resumed)).toEqual([]);
    expect(resumed.verdicts.slice(0, 3).map(({ verdict }) => verdict)).toEqual(['holds', 'holds', 'holds']);
    expect(failuresBeyondLoad(resumed.verdicts)).toEqual([]);
  });

  it('elects a new leader when the leader is killed, and the old one when it returns', async ({ cluster }) => {
    await cluster.until(synchronized);
    await cluster.send('kill', 'tapmi');
    const others = ({ nodes }: StateView): readonly NodeView[] =>
      nodes.filter(({ name, role }) => name !== 'tapmi' && role !== 'ledger');
    const succeeded = await cluster.until((state) =>
      others(state).every(
        ({ leader, clock }) => leader === 'mit' && clock.status === 'synchronized' && clock.boundUs !== null,
      ),
    );
    expect(wrongBounds(succeeded)).toEqual([]);
    await cluster.send('restart', 'tapmi');
    expect(failures(await cluster.until(synchronized))).toEqual([]);
  });

  it('accepts commands only from the operator, and not from other websites', async ({ cluster }) => {
    const postCommand = (headers: Record<string, string>) =>
      fetch(`${cluster.consoleUrl}/api/commands`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', ...headers },
        body: '{"id":"a","verb":"kill","args":["kmc"]}',
      });
    expect((await postCommand({})).status).toBe(401);
    expect((await postCommand({ authorization: 'Bearer 0123456789abcdef0123456789abcdef' })).status).toBe(401);
    expect(
      (await postCommand({ authorization: `Bearer ${cluster.token}`, origin: 'http://evil.example' })).status,
    ).toBe(403);
    expect(isAlive(cluster.nodes[0]?.pid ?? 0)).toBe(true);
    expect(cluster.url).toBe(`${cluster.consoleUrl}/#token=${cluster.token}`);
  });
});

describe('a clock with a fault', () => {
  it('jumps, is marked as disrupted, and is synchronised again', async ({ cluster }) => {
    const before = nodeOf('mit', await cluster.until(synchronized)).clock.errorUs ?? 0;
    expect(await cluster.lockstep('step', 'mit', '500ms')).toMatchObject({ code: 0 });
    await cluster.until((state) => (nodeOf('mit', state).clock.errorUs ?? 0) > before + 400_000);
    await cluster.until((state) => nodeOf('mit', state).clock.status === 'disrupted');
    // The bound from before the jump is wrong after it. The broken assumption explains that, so it is not a bug.
    await cluster.until((state) => verdictOf('clock.bound', state) === 'expected-violation');
    const back = await cluster.until(
      (state) =>
        synchronized(state) && Math.abs(nodeOf('mit', state).clock.trueOffsetFromLeaderUs ?? Infinity) < 50_000,
    );
    expect(wrongBounds(back)).toEqual([]);
    expect(failures(back)).toEqual([]);
  });

  it('drifts, freezes and thaws on command', async ({ cluster }) => {
    await cluster.until(synchronized);
    expect(await cluster.lockstep('drift', 'kmc', '150ppm')).toMatchObject({ code: 0 });
    await cluster.until((state) => nodeOf('kmc', state).clock.driftPpm === 150);
    expect(await cluster.lockstep('freeze', 'kmc')).toMatchObject({ code: 0 });
    await cluster.until(
      (state) =>
        nodeOf('kmc', state).clock.driftPpm === -1_000_000 && nodeOf('kmc', state).clock.status === 'disrupted',
    );
    expect(await cluster.lockstep('thaw', 'kmc')).toMatchObject({ code: 0 });
    expect(
      wrongBounds(await cluster.until((state) => nodeOf('kmc', state).clock.driftPpm === 150 && synchronized(state))),
    ).toEqual([]);
  });

  it('is not changed by invalid commands', async ({ cluster }) => {
    expect(await cluster.lockstep('step', 'kmc', 'soon')).toMatchObject({
      code: 2,
      err: expect.stringContaining('500ms or -2s'),
    });
    expect(await cluster.lockstep('drift', 'kmc', 'fast')).toMatchObject({
      code: 2,
      err: expect.stringContaining('200ppm'),
    });
    expect(await cluster.lockstep('lie', 'kmc', '5ms', 'nobody')).toMatchObject({
      code: 2,
      err: expect.stringContaining('that get the false time, but there is no node nobody'),
    });
    expect(await cluster.lockstep('step', 'nobody', '5ms')).toMatchObject({
      code: 2,
      err: expect.stringContaining('there is no node nobody'),
    });
  });
});

describe('a process', () => {
  it('reports a stall, and returns after a crash and a wipe', async ({ cluster }) => {
    await cluster.until(synchronized);
    const since = await fetchNewestSeq(cluster);
    expect(await cluster.lockstep('stall', 'kmc', '1200ms')).toMatchObject({
      code: 0,
      out: expect.stringContaining('kmc: stalls for 1.2 s'),
    });
    // On a busy machine, other nodes may stall too.
    await expect
      .poll(() => waitForEvents(cluster, since, 'heartbeat.stalled'))
      .toContainEqual(expect.objectContaining({ node: 1 }));
    expect(await cluster.lockstep('slow', 'mit', '3', '2s')).toMatchObject({ code: 0 });
    expect(await cluster.lockstep('crash', 'mit')).toMatchObject({ code: 0 });
    await cluster.until((state) => !nodeOf('mit', state).up);
    expect(await cluster.lockstep('wipe', 'mit', '--for', '200ms')).toMatchObject({
      code: 0,
      out: expect.stringContaining('mit runs again'),
    });
    expect(failures(await cluster.until(synchronized))).toEqual([]);
  });

  it('stays paused when a short pause from the command line ends during a longer one from the web UI', async ({
    cluster,
  }) => {
    await cluster.until(synchronized);
    expect(
      await sendCommand(cluster, { id: 'long-pause', verb: 'pause', args: ['kmc', '--for', '5min'] }),
    ).toMatchObject({ ok: true });
    expect(await cluster.lockstep('pause', 'kmc', '--for', '200ms')).toMatchObject({
      code: 0,
      out: expect.stringContaining('kmc stays paused'),
    });
    await cluster.until(
      ({ faults }) => faults.length === 1 && faults[0]?.verb === 'pause' && faults[0].untilUs !== null,
    );
    expect(await cluster.lockstep('resume', 'kmc')).toMatchObject({ code: 0 });
    expect(failures(await cluster.until(synchronized))).toEqual([]);
  });
});

describe('a link', () => {
  const followed = ({ nodes }: StateView): string =>
    nodes.flatMap(({ role, leader }) => (role === 'member' ? [leader] : [])).join();

  it('that is cut leaves a leader on each side until it is healed, even if a node restarts', async ({ cluster }) => {
    await cluster.until(synchronized);
    const cut = await cluster.lockstep('partition', 'kmc,mit/3');
    expect(cut).toMatchObject({
      code: 0,
      out: expect.stringContaining('kmc and mit are cut off from tapmi, for ten minutes at most'),
    });
    await cluster.until((state) => followed(state) === 'mit,mit,tapmi');
    // If the restarted node lost its part of the partition, it would announce itself to the others as the leader.
    await cluster.send('restart', 'tapmi');
    await cluster.until((state) => followed(state) === 'mit,mit,tapmi');
    expect(await cluster.lockstep('heal')).toMatchObject({
      code: 0,
      out: expect.stringContaining('all links are back to their configuration'),
    });
    expect(
      failures(await cluster.until((state) => followed(state) === 'tapmi,tapmi,tapmi' && synchronized(state))),
    ).toEqual([]);
  });

  it('drops one named message and corrupted messages, and the cluster recovers', async ({ cluster }) => {
    await cluster.until(synchronized);
    const since = await fetchNewestSeq(cluster);
    expect(await cluster.lockstep('drop', 'berkeley.poll', 'tapmi:kmc')).toMatchObject({
      code: 0,
      out: expect.stringContaining('the next berkeley.poll'),
    });
    expect(await cluster.lockstep('corrupt', 'tapmi:mit', '1', '--for', '3s')).toMatchObject({ code: 0 });
    const dropped = await vi.waitUntil(
      async () => {
        const all = (await waitForEvents(cluster, since, 'message.dropped')).map(
          (e) => `${e.to} ${e.message.kind} ${e.why}`,
        );
        return ['1 berkeley.poll lost', '2 berkeley.poll corrupted'].every((one) => all.includes(one)) && all;
      },
      { timeout: 60_000, interval: 200 },
    );
    expect(dropped.filter((one) => one === '1 berkeley.poll lost')).toHaveLength(1);
    await cluster.send('heal');
    expect(failures(await cluster.until(synchronized))).toEqual([]);
  });

  it('is not changed by a command with an invalid link or probability', async ({ cluster }) => {
    expect(await cluster.lockstep('lose', 'kmc/mit', '2')).toMatchObject({
      code: 2,
      err: expect.stringContaining('is not a probability from 0 to 1'),
    });
    expect(await cluster.lockstep('partition', 'kmc/kmc')).toMatchObject({
      code: 2,
      err: expect.stringContaining('kmc is named twice'),
    });
  });
});

describe('the critical section', () => {
  it('is entered with a token, and the late write of a holder that was paused beyond its lease is refused', async ({
    cluster,
  }) => {
    await cluster.until(synchronized);
    const first = JSON.parse((await cluster.lockstep('enter', 'kmc', '--json')).out);
    expect(first).toMatchObject({
      ok: true,
      node: 'kmc',
      write: 'written',
      token: expect.stringMatching(/^\d+\.3\.\d+\/\d+$/),
    });

    const since = await fetchNewestSeq(cluster);
    await cluster.send('enter', 'kmc');
    await waitForEvents(cluster, since, 'mutex.entered');
    await cluster.send('pause', 'kmc');
    onTestFinished(() => void cluster.send('resume', 'kmc').catch(() => undefined));
    await cluster.send('enter', 'mit');
    const [written] = await waitForEvents(cluster, since, 'mutex.written');
    expect(written).toMatchObject({ node: 2, value: first.value + 1 });
    await cluster.send('resume', 'kmc');
    const [fenced] = await waitForEvents(cluster, since, 'mutex.fenced');
    const [held, next] = await waitForEvents(cluster, since, 'mutex.entered', 2);
    expect(fenced).toMatchObject({ node: 1, token: held?.token, highest: next?.token });
    expect(compareTokens(next?.token ?? expect.fail(), held?.token ?? expect.fail())).toBeGreaterThan(0);
    // The critical sections overlapped, because a paused node cannot notice that its lease expired. Fencing kept the
    // writes in order.
    await cluster.until(
      ({ ledger }) => ledger?.overlaps === 1 && ledger.refused === 1 && ledger.value === first.value + 1,
    );
  });

  it('is guarded by a ledger that restores its value and the highest token after a restart', async ({ cluster }) => {
    const port = cluster.nodes.find(({ name }) => name === 'ledger')?.port;
    const register = async (): Promise<unknown> =>
      ((await (await fetch(`http://127.0.0.1:${port}/state`)).json()) as { readonly register: unknown }).register;
    await cluster.until(synchronized);
    const { token, value } = JSON.parse((await cluster.lockstep('enter', 'kmc', '--json')).out);
    const before = await register();
    expect(before).toMatchObject({ value, highest: token, fencing: true });
    await cluster.send('kill', 'ledger');
    await cluster.until((state) => !nodeOf('ledger', state).up);
    await cluster.send('restart', 'ledger');
    expect(await register()).toEqual(before);
    expect(await cluster.lockstep('enter', 'mit')).toMatchObject({
      code: 0,
      out: expect.stringMatching(
        /^mit entered after [\d.]+ m?s, with token \S+\nmit left after [\d.]+ m?s, and the ledger holds \d+ \(processes, \S+\)\n$/,
      ),
    });
    expect(await register()).toMatchObject({ value: value + 1 });
  });

  it('cannot be entered under Ricart-Agrawala while a member is down, and the error names that member', async ({
    cluster,
  }) => {
    await cluster.until(synchronized);
    expect(await cluster.lockstep('switch', '--mutex', 'ricart-agrawala')).toMatchObject({ code: 0 });
    await cluster.send('kill', 'mit');
    await cluster.until((state) => !nodeOf('mit', state).up);
    expect(await cluster.lockstep('enter', 'kmc', '--within', '500ms')).toMatchObject({
      code: 1,
      err: expect.stringContaining('it is waiting for mit'),
    });
    await cluster.send('restart', 'mit');
    await cluster.until((state) => nodeOf('kmc', state).mutex?.state === 'idle' && synchronized(state));
    expect(await cluster.lockstep('enter', 'mobile')).toMatchObject({
      code: 2,
      err: expect.stringContaining('mobile'),
    });
  });
});

describe('switch', () => {
  it('changes the clock algorithm and the election', async ({ cluster }) => {
    const before = await cluster.until(synchronized);
    const since = await fetchNewestSeq(cluster);
    const number = before.setup?.number ?? 0;
    const switched = await cluster.lockstep('switch', '--clock', 'cristian', '--election', 'ring', '--json');
    expect(JSON.parse(switched.out)).toMatchObject({
      ok: true,
      setup: { number: number + 1, election: 'ring', clock: 'cristian' },
    });
    const after = await cluster.until(
      (state) =>
        synchronized(state) && delivered(state, 'cristian.request') > delivered(before, 'cristian.request') + 60,
    );
    expect(after).toMatchObject({ leader: before.leader, term: before.term });

    expect(await cluster.lockstep('elect')).toMatchObject({ code: 0 });
    const elected = await cluster.until(
      (state) => delivered(state, 'ring.coordinator') >= 3 && state.term !== before.term && synchronized(state),
    );
    expect(delivered(elected, 'bully.election')).toBe(delivered(before, 'bully.election'));

    await cluster.send('kill', 'kmc');
    const again = await cluster.lockstep('switch', '--clock', 'berkeley', '--json');
    expect(JSON.parse(again.out)).toMatchObject({
      ok: true,
      setup: { number: number + 2, election: 'ring', clock: 'berkeley' },
    });
    await cluster.send('restart', 'kmc');
    const back = await cluster.until(synchronized);
    expect(back.setup).toMatchObject({ election: 'ring', clock: 'berkeley' });
    expect(failures(back)).toEqual([]);
    // No clock jumped, except that of kmc, which restarted.
    const steps = (await fetchHistory(cluster, since)).filter(
      (e) => (e.kind === 'berkeley.adjusted' || e.kind === 'cristian.read') && e.how === 'step',
    );
    expect(steps.filter(({ node }) => node !== 1)).toEqual([]);
  });

  it('refuses an impossible change, and explains why', async ({ cluster }) => {
    expect(await cluster.lockstep('switch')).toMatchObject({ code: 2, err: expect.stringContaining('--election') });
    expect(await cluster.lockstep('switch', '--clock', 'berkeley')).toMatchObject({
      code: 1,
      err: expect.stringContaining('already runs these algorithms'),
    });
    expect(await cluster.lockstep('switch', '--election', 'ring', '--mode', 'safe')).toMatchObject({
      code: 2,
      err: expect.stringContaining('safe variant'),
    });
    expect(await cluster.lockstep('switch', '--clock', 'sundial')).toMatchObject({
      code: 2,
      err: expect.stringContaining('cristian'),
    });
  });
});

describe('in the end', () => {
  it('the cluster survives the loss of its folder and of its console, which can be restarted like a node', async ({
    cluster,
  }) => {
    await cluster.until(synchronized);
    rmSync(cluster.folder, { recursive: true });
    // The launcher notices this and writes its files again.
    await vi.waitUntil(async () => (await cluster.lockstep('status')).out.includes('leader'), { timeout: 60_000 });
    expect(await cluster.lockstep('restart', 'mit')).toMatchObject({ code: 0 });
    await cluster.until((state) => nodeOf('mit', state).up);

    expect(await cluster.lockstep('kill', 'console')).toMatchObject({ code: 0 });
    expect(await cluster.lockstep('status')).toMatchObject({
      code: 1,
      err: expect.stringContaining('has exited: run npx lockstep restart console'),
    });
    expect(await cluster.lockstep('kill', 'mit')).toMatchObject({ code: 0 });
    expect(await cluster.lockstep('restart', 'console')).toMatchObject({ code: 0 });
    await cluster.until((state) => nodeOf('kmc', state).up && !nodeOf('mit', state).up);
  });

  it('an unexpected exit is reported, and the cluster stops on SIGTERM', async ({ cluster }) => {
    const laptop = cluster.nodes.find(({ name }) => name === 'laptop') ?? expect.fail();
    await cluster.until((state) => nodeOf('laptop', state).up);
    process.kill(laptop.pid, 'SIGKILL');
    await cluster.until((state) => !nodeOf('laptop', state).up && nodeOf('kmc', state).up);
    // The process exists until the launcher has seen its exit. A launcher that is stopping reports no more exits.
    await vi.waitUntil(() => !isAlive(laptop.pid), { timeout: 60_000 });
    cluster.signal('SIGTERM');
    expect(await cluster.finished).toMatchObject({
      code: 0,
      err: expect.stringContaining('laptop exited unexpectedly (SIGKILL): run npx lockstep restart laptop'),
    });
  });
});
