/**
 * One cluster of processes, from its first second on: it keeps time, loses nodes and gets them back, is disturbed, runs other
 * algorithms and takes turns, and whatever it claims meanwhile is so. Starting it is what costs time, so all tests share it.
 */
import { rmSync } from 'node:fs';
import { describe, expect, onTestFinished, vi } from 'vitest';
import type { NodeView, StateView } from '../../services/console/protocol/live-frames.ts';
import { fetchHistory, fetchNewestSeq, sendCommand } from '../../services/lab/client/console-client.ts';
import type { EventOf, HistoryEvent } from '../../shared/history.ts';
import { compareTokens } from '../../shared/protocol.ts';
import { inCluster, isAlive, type Up } from '../integration/lab/command-line.ts';

const env = {
  SETTLE_MS: '500',
  CLOCK_PERIOD_MS: '500',
  MUTEX_THINK_MS: 'off',
  MUTEX_HOLD_MS: '1500:1500',
  MUTEX_LEASE_MS: '500',
  LOG_LEVEL: 'warn',
};
const it = inCluster(['--nodes', '3', '--mutex', 'central-lease'], env);

const of = (name: string, { nodes }: StateView): NodeView => nodes.find((n) => n.name === name) ?? expect.fail(`no node ${name}`);
const synchronized = ({ nodes }: StateView): boolean =>
  nodes.every((n) => n.up && (n.role === 'ledger' || (n.leader === 'tapmi' && n.clock.status === 'synchronized' && n.clock.boundUs !== null)));
const finding = (rule: string, { verdicts }: StateView): string | undefined => verdicts.find((v) => v.rule === rule)?.verdict;
const bugs = ({ verdicts }: StateView): readonly string[] => verdicts.flatMap((v) => (v.verdict === 'bug' ? [`${v.rule}: ${v.detail}`] : []));
/** Whose assumption held, or which cannot be told. */
const isBroken = ({ verdict }: StateView['verdicts'][number]): boolean => verdict === 'bug' || verdict === 'inconclusive';
const delivered = ({ messages }: StateView, kind: string): number => messages[kind]?.delivered ?? 0;

/** Every claim of a state that is not true. */
const untrue = ({ nodes }: StateView): readonly NodeView[] =>
  nodes.filter(
    ({ clock: { offsetUs, trueOffsetUs, boundUs } }) =>
      offsetUs !== null && trueOffsetUs !== null && boundUs !== null && Math.abs(offsetUs - trueOffsetUs) > boundUs + 3,
  );

/** The first `count` events of a kind that were told after number `since`. */
async function told<K extends HistoryEvent['kind']>(cluster: Up, since: number, kind: K, count = 1): Promise<readonly EventOf<K>[]> {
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
  it('brings clocks that start a second apart together, and claims nothing that is not so', async ({ cluster }) => {
    let judged = 0;
    const sound = (state: StateView): StateView => {
      expect(untrue(state)).toEqual([]);
      judged += state.nodes.filter(({ clock }) => clock.boundUs !== null && clock.trueOffsetUs !== null).length;
      return state;
    };
    const boundOf = ({ clock }: NodeView): number => clock.boundUs ?? 0;
    const agreed = await cluster.until(
      (state) => synchronized(sound(state)) && (state.spreadUs ?? Infinity) <= 2 * Math.max(...state.nodes.map(boundOf)),
    );
    expect(agreed).toMatchObject({ leader: 'tapmi', truth: 'one-host', world: 'processes' });
    expect(agreed.setup).toMatchObject({ number: 0, election: 'bully', mode: 'classic', clock: 'berkeley' });
    // Some rounds more, with nothing untrue in any of them.
    const rounds = delivered(agreed, 'berkeley.adjust');
    const later = await cluster.until((state) => delivered(sound(state), 'berkeley.adjust') >= rounds + 8);
    expect(judged).toBeGreaterThan(50);
    const contained = expect.stringMatching(/^(\d+) of \1 readings contained$/);
    expect(later.verdicts.slice(0, 3)).toMatchObject([
      { rule: 'clock.bound', verdict: 'holds', detail: contained },
      { rule: 'clock.steady', verdict: 'holds', detail: contained },
      { rule: 'clock.monotonic', verdict: 'holds' },
    ]);
    expect(later.verdicts.map(({ rule }) => rule)).toEqual(expect.arrayContaining(['election.one-leader', 'election.agreement']));
    expect(later.verdicts.filter(isBroken)).toEqual([]);

    expect(await cluster.lab('status')).toMatchObject({ code: 0, out: expect.stringMatching(/\* tapmi +synchronized/) });
    expect(JSON.parse((await cluster.lab('status', '--json')).out)).toMatchObject({ leader: 'tapmi', nodes: { length: 6 } });
  });

  it('tells its whole history in pages that join', async ({ cluster }) => {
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
    for (const kind of ['clock.line', 'clock.status', 'berkeley.adjusted']) expect(events.filter((event) => event.kind === kind)).not.toEqual([]);
    for (const node of cluster.nodes) {
      const times = events.filter((event) => event.node === node.id && event.kind === 'clock.line').map(({ trueUs }) => trueUs);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
    }
  });

  it('loses a node and gets it back, by each of the verbs', async ({ cluster }) => {
    const incarnation = of('mit', await cluster.until(synchronized)).incarnation ?? 0;
    const where = `(processes, ${cluster.consoleUrl})`;
    expect(await cluster.lab('kill', 'mit')).toMatchObject({ code: 0, out: `mit is killed ${where}\n` });
    const gone = await cluster.until((state) => !of('mit', state).up);
    expect(of('mit', gone)).toMatchObject({ leader: null, clock: { errorUs: null, offsetUs: null, boundUs: null, status: 'unknown' } });
    expect(await cluster.lab('kill', 'mit')).toMatchObject({ code: 1, err: `mit is not running ${where}\n` });
    expect(await cluster.lab('restart', '2', '--json')).toMatchObject({
      code: 0,
      out: `{"ok":true,"verb":"restart","node":"mit","world":"processes","cluster":"${cluster.consoleUrl}"}\n`,
    });
    const back = await cluster.until(synchronized);
    expect(of('mit', back).incarnation).toBeGreaterThan(incarnation);

    expect((await cluster.lab('pause', 'kmc')).code).toBe(0);
    expect(await cluster.lab('pause', 'kmc')).toMatchObject({ code: 1, err: `kmc is paused already ${where}\n` });
    await cluster.until((state) => !of('kmc', state).up);
    expect((await cluster.lab('resume', 'kmc')).code).toBe(0);
    expect(await cluster.lab('resume', 'kmc')).toMatchObject({ code: 1, err: `kmc is not paused ${where}\n` });
    const resumed = await cluster.until(synchronized);
    expect(of('kmc', resumed).incarnation).toBe(of('kmc', back).incarnation);
    expect(await cluster.lab('kill', 'nobody')).toMatchObject({ code: 2, err: expect.stringContaining('there is no node nobody: use one of kmc') });
    expect(untrue(resumed)).toEqual([]);
    expect(resumed.verdicts.slice(0, 3).map(({ verdict }) => verdict)).toEqual(['holds', 'holds', 'holds']);
    expect(resumed.verdicts.filter(isBroken)).toEqual([]);
  });

  it('elects another when its leader is killed, and the leader again when it is back', async ({ cluster }) => {
    await cluster.until(synchronized);
    await cluster.act('kill', 'tapmi');
    const others = ({ nodes }: StateView): readonly NodeView[] => nodes.filter(({ name, role }) => name !== 'tapmi' && role !== 'ledger');
    const succeeded = await cluster.until((state) =>
      others(state).every(({ leader, clock }) => leader === 'mit' && clock.status === 'synchronized' && clock.boundUs !== null),
    );
    expect(untrue(succeeded)).toEqual([]);
    await cluster.act('restart', 'tapmi');
    expect(bugs(await cluster.until(synchronized))).toEqual([]);
  });

  it('takes commands from the operator alone, on its own page or on none', async ({ cluster }) => {
    const order = (headers: Record<string, string>) =>
      fetch(`${cluster.consoleUrl}/api/commands`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', ...headers },
        body: '{"id":"a","verb":"kill","args":["kmc"]}',
      });
    expect((await order({})).status).toBe(401);
    expect((await order({ authorization: 'Bearer 0123456789abcdef0123456789abcdef' })).status).toBe(401);
    expect((await order({ authorization: `Bearer ${cluster.token}`, origin: 'http://evil.example' })).status).toBe(403);
    expect(isAlive(cluster.nodes[0]?.pid ?? 0)).toBe(true);
    expect(cluster.url).toBe(`${cluster.consoleUrl}/#token=${cluster.token}`);
  });
});

describe('a clock that is disturbed', () => {
  it('jumps, is doubted, and is brought back without being set back', async ({ cluster }) => {
    const before = of('mit', await cluster.until(synchronized)).clock.errorUs ?? 0;
    expect(await cluster.lab('step', 'mit', '500ms')).toMatchObject({ code: 0 });
    await cluster.until((state) => (of('mit', state).clock.errorUs ?? 0) > before + 400_000);
    await cluster.until((state) => of('mit', state).clock.status === 'disrupted');
    // What was claimed before the jump was false after it; that is said, with the reason, and is no bug.
    await cluster.until((state) => finding('clock.bound', state) === 'expected-violation');
    const back = await cluster.until((state) => synchronized(state) && Math.abs(of('mit', state).clock.trueOffsetUs ?? Infinity) < 50_000);
    expect(untrue(back)).toEqual([]);
    expect(bugs(back)).toEqual([]);
  });

  it('drifts, stands still and runs again, as ordered', async ({ cluster }) => {
    await cluster.until(synchronized);
    expect(await cluster.lab('drift', 'kmc', '150ppm')).toMatchObject({ code: 0 });
    await cluster.until((state) => of('kmc', state).clock.driftPpm === 150);
    expect(await cluster.lab('freeze', 'kmc')).toMatchObject({ code: 0 });
    await cluster.until((state) => of('kmc', state).clock.driftPpm === -1_000_000 && of('kmc', state).clock.status === 'disrupted');
    expect(await cluster.lab('thaw', 'kmc')).toMatchObject({ code: 0 });
    expect(untrue(await cluster.until((state) => of('kmc', state).clock.driftPpm === 150 && synchronized(state)))).toEqual([]);
  });

  it('is left alone by what cannot be understood', async ({ cluster }) => {
    expect(await cluster.lab('step', 'kmc', 'soon')).toMatchObject({ code: 2, err: expect.stringContaining('500ms or -2s') });
    expect(await cluster.lab('drift', 'kmc', 'fast')).toMatchObject({ code: 2, err: expect.stringContaining('200ppm') });
    expect(await cluster.lab('lie', 'kmc', '5ms', 'nobody')).toMatchObject({ code: 2, err: expect.stringContaining('listeners') });
    expect(await cluster.lab('step', 'nobody', '5ms')).toMatchObject({ code: 2, err: expect.stringContaining('there is no node nobody') });
  });
});

describe('a process', () => {
  it('that stands still says so, and one that ends itself or loses its disk comes back', async ({ cluster }) => {
    await cluster.until(synchronized);
    const since = await fetchNewestSeq(cluster);
    expect(await cluster.lab('stall', 'kmc', '1200ms')).toMatchObject({ code: 0, out: expect.stringContaining('kmc: stands still for 1.2 s') });
    const [stalled] = await told(cluster, since, 'heartbeat.stalled');
    expect(stalled).toMatchObject({ node: 1 });
    expect(await cluster.lab('slow', 'mit', '3', '2s')).toMatchObject({ code: 0 });
    expect(await cluster.lab('crash', 'mit')).toMatchObject({ code: 0 });
    await cluster.until((state) => !of('mit', state).up);
    expect(await cluster.lab('wipe', 'mit', '--for', '200ms')).toMatchObject({ code: 0, out: expect.stringContaining('mit runs again') });
    expect(bugs(await cluster.until(synchronized))).toEqual([]);
  });

  it('stays paused when a short pause from the command line ends during a longer one from the web UI', async ({ cluster }) => {
    await cluster.until(synchronized);
    expect(await sendCommand(cluster, { id: 'long-pause', verb: 'pause', args: ['kmc', '--for', '5min'] })).toMatchObject({ ok: true });
    expect(await cluster.lab('pause', 'kmc', '--for', '200ms')).toMatchObject({ code: 0, out: expect.stringContaining('kmc stays paused') });
    await cluster.until(({ faults }) => faults.length === 1 && faults[0]?.verb === 'pause' && faults[0].untilUs !== null);
    expect(await cluster.lab('resume', 'kmc')).toMatchObject({ code: 0 });
    expect(bugs(await cluster.until(synchronized))).toEqual([]);
  });
});

describe('a link', () => {
  const followed = ({ nodes }: StateView): string => nodes.flatMap(({ role, leader }) => (role === 'member' ? [leader] : [])).join();

  it('that is cut leaves a leader on either side, also where one starts anew meanwhile, until it is healed', async ({ cluster }) => {
    await cluster.until(synchronized);
    const cut = await cluster.lab('partition', 'kmc,mit/3');
    expect(cut).toMatchObject({ code: 0, out: expect.stringContaining('kmc and mit are cut off from tapmi, for ten minutes at most') });
    await cluster.until((state) => followed(state) === 'mit,mit,tapmi');
    // Without its part of the cut, it would tell the others that it leads.
    await cluster.act('restart', 'tapmi');
    await cluster.until((state) => followed(state) === 'mit,mit,tapmi');
    expect(await cluster.lab('heal')).toMatchObject({ code: 0, out: expect.stringContaining('every link is as it was configured') });
    expect(bugs(await cluster.until((state) => followed(state) === 'tapmi,tapmi,tapmi' && synchronized(state)))).toEqual([]);
  });

  it('loses one message that is named, and what nobody can read, and the cluster gets over both', async ({ cluster }) => {
    await cluster.until(synchronized);
    const since = await fetchNewestSeq(cluster);
    expect(await cluster.lab('drop', 'berkeley.poll', 'tapmi:kmc')).toMatchObject({
      code: 0,
      out: expect.stringContaining('the next berkeley.poll'),
    });
    expect(await cluster.lab('corrupt', 'tapmi:mit', '1', '--for', '3s')).toMatchObject({ code: 0 });
    const dropped = await vi.waitUntil(
      async () => {
        const all = (await told(cluster, since, 'message.dropped')).map((e) => `${e.to} ${e.message.kind} ${e.why}`);
        return ['1 berkeley.poll lost', '2 berkeley.poll corrupted'].every((one) => all.includes(one)) && all;
      },
      { timeout: 60_000, interval: 200 },
    );
    expect(dropped.filter((one) => one === '1 berkeley.poll lost')).toHaveLength(1);
    await cluster.act('heal');
    expect(bugs(await cluster.until(synchronized))).toEqual([]);
  });

  it('that is not there, or a share that is none, changes nothing', async ({ cluster }) => {
    expect(await cluster.lab('lose', 'kmc/mit', '2')).toMatchObject({ code: 2, err: expect.stringContaining('no probability from 0 to 1') });
    expect(await cluster.lab('partition', 'kmc/kmc')).toMatchObject({ code: 2, err: expect.stringContaining('kmc is named twice') });
  });
});

describe('the critical section', () => {
  it('is entered with a token, and the late write of a holder that stood still past its lease is refused', async ({ cluster }) => {
    await cluster.until(synchronized);
    const first = JSON.parse((await cluster.lab('enter', 'kmc', '--json')).out);
    expect(first).toMatchObject({ ok: true, node: 'kmc', write: 'written', token: expect.stringMatching(/^\d+\.3\.\d+\/\d+$/) });

    const since = await fetchNewestSeq(cluster);
    await cluster.act('enter', 'kmc');
    await told(cluster, since, 'mutex.entered');
    await cluster.act('pause', 'kmc');
    onTestFinished(() => void cluster.act('resume', 'kmc').catch(() => undefined));
    await cluster.act('enter', 'mit');
    const [written] = await told(cluster, since, 'mutex.written');
    expect(written).toMatchObject({ node: 2, value: first.value + 1 });
    await cluster.act('resume', 'kmc');
    const [fenced] = await told(cluster, since, 'mutex.fenced');
    const [held, next] = await told(cluster, since, 'mutex.entered', 2);
    expect(fenced).toMatchObject({ node: 1, token: held?.token, highest: next?.token });
    expect(compareTokens(next?.token ?? expect.fail(), held?.token ?? expect.fail())).toBeGreaterThan(0);
    // Both were inside at once, since nobody who is paused can know; what they wrote is in order all the same.
    await cluster.until(({ ledger }) => ledger?.refused === 1 && ledger.value === first.value + 1);
  });

  it('is guarded by a ledger that knows its value and the highest token again when it is back', async ({ cluster }) => {
    const port = cluster.nodes.find(({ name }) => name === 'ledger')?.port;
    const register = async (): Promise<unknown> =>
      ((await (await fetch(`http://127.0.0.1:${port}/state`)).json()) as { readonly register: unknown }).register;
    await cluster.until(synchronized);
    const { token, value } = JSON.parse((await cluster.lab('enter', 'kmc', '--json')).out);
    const before = await register();
    expect(before).toMatchObject({ value, highest: token, fencing: true });
    await cluster.act('kill', 'ledger');
    await cluster.until((state) => !of('ledger', state).up);
    await cluster.act('restart', 'ledger');
    expect(await register()).toEqual(before);
  });

  it('keeps waiting who needs everyone while one is gone, and tells for whom', async ({ cluster }) => {
    await cluster.until(synchronized);
    expect(await cluster.lab('switch', '--mutex', 'ricart-agrawala')).toMatchObject({ code: 0 });
    await cluster.act('kill', 'mit');
    await cluster.until((state) => !of('mit', state).up);
    expect(await cluster.lab('enter', 'kmc', '--within', '500ms')).toMatchObject({ code: 1, err: expect.stringContaining('it waits for mit') });
    await cluster.act('restart', 'mit');
    await cluster.until((state) => of('kmc', state).mutex?.state === 'idle' && synchronized(state));
    expect(await cluster.lab('enter', 'mobile')).toMatchObject({ code: 2, err: expect.stringContaining('mobile') });
  });
});

describe('what runs', () => {
  it('is another clock rule and another election, when the cluster is told to', async ({ cluster }) => {
    const before = await cluster.until(synchronized);
    const since = await fetchNewestSeq(cluster);
    const number = before.setup?.number ?? 0;
    const switched = await cluster.lab('switch', '--clock', 'cristian', '--election', 'ring', '--json');
    expect(JSON.parse(switched.out)).toMatchObject({ ok: true, setup: { number: number + 1, election: 'ring', clock: 'cristian' } });
    const after = await cluster.until(
      (state) => synchronized(state) && delivered(state, 'cristian.request') > delivered(before, 'cristian.request') + 60,
    );
    expect(after).toMatchObject({ leader: before.leader, term: before.term });

    expect(await cluster.lab('elect')).toMatchObject({ code: 0 });
    const elected = await cluster.until((state) => delivered(state, 'ring.coordinator') >= 3 && state.term !== before.term && synchronized(state));
    expect(delivered(elected, 'bully.election')).toBe(delivered(before, 'bully.election'));

    await cluster.act('kill', 'kmc');
    const again = await cluster.lab('switch', '--clock', 'berkeley', '--json');
    expect(JSON.parse(again.out)).toMatchObject({ ok: true, setup: { number: number + 2, election: 'ring', clock: 'berkeley' } });
    await cluster.act('restart', 'kmc');
    const back = await cluster.until(synchronized);
    expect(back.setup).toMatchObject({ election: 'ring', clock: 'berkeley' });
    expect(bugs(back)).toEqual([]);
    // Nobody's clock jumped, but that of kmc, which started anew.
    const steps = (await fetchHistory(cluster, since)).filter(
      (e) => (e.kind === 'berkeley.adjusted' || e.kind === 'cristian.read') && e.how === 'step',
    );
    expect(steps.filter(({ node }) => node !== 1)).toEqual([]);
  });

  it('stays as it is where that cannot be, and it is said why', async ({ cluster }) => {
    expect(await cluster.lab('switch')).toMatchObject({ code: 2, err: expect.stringContaining('--election') });
    expect(await cluster.lab('switch', '--clock', 'berkeley')).toMatchObject({ code: 1, err: expect.stringContaining('runs already') });
    expect(await cluster.lab('switch', '--election', 'ring', '--mode', 'safe')).toMatchObject({
      code: 2,
      err: expect.stringContaining('safe variant'),
    });
    expect(await cluster.lab('switch', '--clock', 'sundial')).toMatchObject({ code: 2, err: expect.stringContaining('cristian') });
  });
});

describe('in the end', () => {
  it('it outlives its own folder, and its control room, which is started again as any node is', async ({ cluster }) => {
    await cluster.until(synchronized);
    rmSync(cluster.folder, { recursive: true });
    // The launcher notices, and can be found again.
    await vi.waitUntil(async () => (await cluster.lab('status')).out.includes('leader'), { timeout: 60_000 });
    expect(await cluster.lab('restart', 'mit')).toMatchObject({ code: 0 });
    await cluster.until((state) => of('mit', state).up);

    expect(await cluster.lab('kill', 'console')).toMatchObject({ code: 0 });
    expect(await cluster.lab('status')).toMatchObject({ code: 1, err: expect.stringContaining('has ended: npx lockstep restart console') });
    expect(await cluster.lab('kill', 'mit')).toMatchObject({ code: 0 });
    expect(await cluster.lab('restart', 'console')).toMatchObject({ code: 0 });
    await cluster.until((state) => of('kmc', state).up && !of('mit', state).up);
  });

  it('a process that ends by itself is told of, and nothing is left of a cluster that was asked to end', async ({ cluster }) => {
    const laptop = cluster.nodes.find(({ name }) => name === 'laptop') ?? expect.fail();
    process.kill(laptop.pid, 'SIGKILL');
    await cluster.until((state) => !of('laptop', state).up && of('kmc', state).up);
    cluster.signal('SIGTERM');
    expect(await cluster.finished).toMatchObject({
      code: 0,
      err: expect.stringContaining('laptop ended by itself (SIGKILL): npx lockstep restart laptop'),
    });
  });
});
