/** The live stream over real sockets: which viewers are admitted, what they receive, and when they are disconnected. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startTestConsole, type TestConsole } from '../../helpers/integration/console/test-console.ts';
import { openViewer, refusalStatus, type Viewer } from '../../helpers/integration/console/web-client.ts';
import { type FakeNode, startNodes } from '../../helpers/unit/fake-nodes.ts';

let served: TestConsole;
let fakeNodes: Readonly<Record<string, FakeNode>>;
beforeEach(async () => {
  served = await startTestConsole();
  fakeNodes = startNodes(served.monitor, {});
  served.monitor.tick(100_000);
});
afterEach(() => served.close());

/** Advances the time of the whole cluster, and sends the update to the viewers. */
function advanceTo(at: number, messages: Readonly<Record<string, number>> = {}): void {
  for (const { node, upto } of Object.values(fakeNodes)) if (node.connected) upto(at, at, messages);
  served.monitor.tick(at);
  served.live.tick();
}

function afterTick<T>(read: () => T): T {
  served.live.tick();
  return read();
}

/** Connects as the operator, who receives every tick. An empty token connects as a guest. */
async function admitViewer(token: string | undefined = served.token): Promise<Viewer> {
  const viewer = openViewer(served.port);
  viewer.send({ type: 'auth', ...(token === '' ? {} : { token }) });
  await viewer.waitForFrame(({ type }) => type === 'state');
  return viewer;
}

describe('a viewer', () => {
  it('receives the cluster and its state, and then ticks with increasing sequence numbers', async () => {
    const viewer = await admitViewer();
    expect(viewer.frames[0]).toMatchObject({
      v: 1,
      type: 'hello',
      world: 'processes',
      grafana: null,
      cluster: { length: 4 },
    });
    expect(viewer.frames[2]).toMatchObject({ type: 'state', atUs: 100_000, state: { leader: 'master' } });
    advanceTo(200_000);
    advanceTo(300_000);
    await viewer.waitForFrame((frame) => frame.type === 'tick' && frame.atUs === 300_000);
    const seqs = viewer.frames.map(({ seq }) => seq);
    expect(seqs).toEqual(seqs.toSorted((a, b) => a - b));
    expect(new Set(seqs).size).toBe(seqs.length);
  });

  it('without a token is disconnected to admit a new one when the limit is reached', async () => {
    await served.close();
    served = await startTestConsole({ guests: 2 });
    const [operator, first, second, third] = [
      await admitViewer(),
      await admitViewer(''),
      await admitViewer(''),
      await admitViewer(''),
    ];
    await first.closed;
    expect([operator, second, third].map(({ socket }) => socket.readyState)).toEqual([1, 1, 1]);
  });

  it('receives the whole state when a node goes down', async () => {
    const viewer = await admitViewer();
    advanceTo(200_000);
    served.monitor.handleDisconnect(fakeNodes.kmc?.node ?? expect.fail());
    advanceTo(300_000);
    const frame = await viewer.waitForFrame((f) => f.type === 'state' && f.atUs === 300_000);
    expect(frame).toMatchObject({
      state: { nodes: expect.arrayContaining([expect.objectContaining({ name: 'kmc', up: false })]) },
    });
  });

  it('first receives the last minute, for its charts', async () => {
    advanceTo(200_000);
    const viewer = await admitViewer();
    await viewer.waitForFrame(({ type }) => type === 'state');
    expect(viewer.frames.slice(0, 3).map(({ type }) => type)).toEqual(['hello', 'past', 'state']);
    const { atUs } = served.monitor.recentCurves.frame();
    expect(atUs.at(-1)).toBe(200_000);
    expect(viewer.frames[1]).toMatchObject({ atUs, nodes: { length: 4, 0: { errorUs: { length: atUs.length } } } });
  });

  it('receives the last minute again when it is no longer hidden', async () => {
    const viewer = await admitViewer();
    const countPasts = () => viewer.frames.filter(({ type }) => type === 'past').length;
    viewer.send({ type: 'rate', hz: 1 });
    for (let turn = 1; turn <= 10; turn += 1) advanceTo(turn * 100_000);
    viewer.send({ type: 'rate', hz: 4 });
    await expect.poll(countPasts).toBe(2);
    expect(viewer.frames.findLast(({ type }) => type === 'past').atUs.at(-1)).toBe(1_000_000);
  });

  it('cannot resume from a position in the epoch of another console', async () => {
    for (let i = 0; i < 10; i += 1) fakeNodes.kmc?.event('clock.status', { n: i });
    const viewer = await admitViewer();
    viewer.send({ type: 'resume', seq: 1, epoch: 99 });
    viewer.send({ type: 'resume', seq: served.monitor.history.newest - 2, epoch: 1 });
    await expect
      .poll(() => afterTick(() => viewer.frames.some(({ type }) => type === 'events')), { interval: 20 })
      .toBe(true);
    expect(viewer.frames.flatMap((f) => (f.type === 'events' ? f.events : []))).toHaveLength(2);
  });

  it('receives single messages on request: first those of the last minute, then new ones', async () => {
    const recordMessage = (lamport: number): void =>
      fakeNodes.kmc?.event('message.received', {
        from: 2,
        delayUs: 3_000,
        sentLamport: lamport,
        message: { kind: 'bully.ok' },
      });
    const viewer = await admitViewer();
    recordMessage(1);
    advanceTo(200_000);
    viewer.send({ type: 'want', messagesSinceUs: 0 });
    const hasMessages = (): boolean => afterTick(() => viewer.frames.some(({ type }) => type === 'messages'));
    await expect.poll(hasMessages, { interval: 20 }).toBe(true);
    expect(await viewer.waitForFrame(({ type }) => type === 'messages')).toMatchObject({
      uptoUs: 200_000,
      kinds: ['bully.ok'],
      rows: { length: 7 },
      omitted: 0,
    });
    recordMessage(2);
    advanceTo(300_000);
    expect(await viewer.waitForFrame((frame) => frame.type === 'messages' && frame.uptoUs === 300_000)).toMatchObject({
      rows: { length: 7 },
    });
  });

  it('receives the journal on request: first all, then only the entries that changed', async () => {
    const viewer = openViewer(served.port);
    viewer.send({ type: 'auth', token: served.token, journal: true });
    const parts = () => viewer.frames.filter(({ type }) => type === 'journal');
    advanceTo(200_000);
    const listEpisodes = () => parts().flatMap(({ episodes }) => episodes);
    await expect
      .poll(() => afterTick(listEpisodes), { interval: 20 })
      .toMatchObject([{ kind: 'convergence', origin: 'console' }]);
    fakeNodes.kmc?.event('election.started', { number: 1, why: 'it knows no leader' });
    advanceTo(300_000);
    const { episodes } = await viewer.waitForFrame((frame) => frame.episodes?.[0]?.kind === 'election');
    expect(episodes).toMatchObject([{ starts: [{ node: 1 }] }]);
  });

  it('of another release gets `hello`, although its `auth` has an unknown key', async () => {
    const viewer = openViewer(served.port);
    viewer.send({ type: 'auth', token: served.token, highlights: true });
    expect(await viewer.waitForFrame(({ type }) => type === 'hello')).toHaveProperty('release');
  });

  it('that asks for the backlog gets it before the state, and again in place of too many events', async () => {
    fakeNodes.kmc?.event('clock.fault', { fault: 'freeze' });
    const viewer = openViewer(served.port);
    viewer.send({ type: 'auth', token: served.token, backlog: true });
    await viewer.waitForFrame(({ type }) => type === 'state');
    const withFault = { events: expect.arrayContaining([expect.objectContaining({ kind: 'clock.fault' })]) };
    expect(viewer.frames.map(({ type }) => type)).toEqual(['hello', 'past', 'backlog', 'state']);
    expect(viewer.frames[2]).toMatchObject({ lastSeq: served.monitor.history.newest, ...withFault });
    for (let i = 0; i < 7_000; i += 1) fakeNodes.kmc?.event('clock.status', { n: i });
    const lastSeq = served.monitor.history.newest;
    served.live.tick();
    const { events } = await viewer.waitForFrame((f) => f.type === 'backlog' && f.lastSeq === lastSeq);
    expect([events.length, events.at(-1).n]).toEqual([1_500, 6_999]);
    fakeNodes.kmc?.event('berkeley.adjusted', {});
    served.live.tick();
    expect(await viewer.waitForFrame(({ type }) => type === 'events')).toMatchObject({
      events: [{ seq: lastSeq + 1 }],
    });
  });

  it('receives each event once from where it resumes, without clock segments and messages', async () => {
    for (let i = 0; i < 1_200; i += 1) fakeNodes.kmc?.event('clock.status', { n: i });
    const viewer = await admitViewer();
    viewer.send({ type: 'resume', seq: 100 });
    const last = served.monitor.history.newest;
    const receivedSeqs = (): number[] =>
      viewer.frames.flatMap((f) => (f.type === 'events' ? f.events.map(({ seq }) => seq) : []));
    await expect.poll(() => afterTick(() => receivedSeqs().at(-1)), { interval: 20 }).toBe(last);
    expect(receivedSeqs()).toEqual(Array.from({ length: last - 100 }, (_, i) => 101 + i));
    fakeNodes.kmc?.sendSegment({ trueUs: 100_000 });
    fakeNodes.kmc?.event('message.sent', { to: 2, message: { kind: 'bully.ok' } });
    fakeNodes.kmc?.event('berkeley.adjusted', {});
    served.live.tick();
    await viewer.waitForFrame((f) => f.type === 'events' && f.events.some(({ kind }) => kind === 'berkeley.adjusted'));
    const unwanted = ['clock.line', 'message.sent'];
    expect(viewer.frames.some((f) => f.type === 'events' && f.events.some(({ kind }) => unwanted.includes(kind)))).toBe(
      false,
    );
  });

  it('is notified when the wall clock of the host is set', async () => {
    const viewer = await admitViewer();
    served.wall.us = 3_600e6;
    for (let turn = 0; turn < 10; turn += 1) served.live.tick();
    await viewer.waitForFrame((frame) => frame.type === 'hello' && frame.wallUs === 3_600e6);
    for (let turn = 0; turn < 20; turn += 1) served.live.tick();
    await admitViewer();
    expect(viewer.frames.filter(({ type }) => type === 'hello')).toHaveLength(2);
  });

  it('receives the totals once a second, and only if they changed', async () => {
    const viewer = await admitViewer();
    for (let at = 1; at <= 10; at += 1) advanceTo(200_000 + at * 1_000);
    for (let turn = 0; turn < 20; turn += 1) served.live.tick();
    for (let at = 1; at <= 10; at += 1) advanceTo(300_000 + at * 1_000, { 'berkeley.poll': 3 });
    await viewer.waitForFrame((frame) => frame.type === 'tick' && frame.atUs === 310_000);
    const counts = viewer.frames.flatMap((frame) => (frame.type === 'totals' ? [frame.state.messages] : []));
    expect(counts).toEqual([{}, { 'berkeley.poll': { attempted: 12, delivered: 12, dropped: 0, unanswered: 0 } }]);
    expect(viewer.frames.find(({ type }) => type === 'tick')).not.toHaveProperty('state.verdicts');
  });

  it('that is not the operator receives four ticks a second, even if it asks for more', async () => {
    const viewer = await admitViewer('');
    viewer.send({ type: 'rate', hz: 10 });
    viewer.send({ type: 'resume', seq: 0 });
    // Frames are handled in order, so the events that `resume` asks for show that `rate` was handled too.
    served.monitor.recordNote(fakeNodes.kmc?.node ?? expect.fail(), 'command.result', {});
    await expect
      .poll(() => afterTick(() => viewer.frames.some(({ type }) => type === 'events')), { interval: 20 })
      .toBe(true);
    for (let at = 1; at <= 20; at += 1) advanceTo(200_000 + at * 1_000);
    served.monitor.handleDisconnect(fakeNodes.kmc?.node ?? expect.fail());
    advanceTo(300_000);
    await viewer.waitForFrame((frame) => frame.type === 'state' && frame.atUs === 300_000);
    expect(viewer.frames.filter((frame) => frame.type === 'tick' && frame.atUs > 200_000)).toHaveLength(8);
  });

  it('that accepts compression receives the frames of two ticks in one message', async () => {
    const viewer = openViewer(served.port, {}, '/live?packed');
    let messages = 0;
    viewer.socket.on('message', () => {
      messages += 1;
    });
    viewer.send({ type: 'auth', token: served.token });
    await viewer.waitForFrame(({ type }) => type === 'state');
    messages = 0;
    fakeNodes.kmc?.event('berkeley.adjusted', {});
    advanceTo(200_000);
    advanceTo(300_000);
    await viewer.waitForFrame(({ type }) => type === 'tick');
    expect(viewer.frames.map(({ type }) => type)).toEqual(['hello', 'past', 'state', 'state', 'events', 'tick']);
    expect(messages).toBe(1);
  });

  it('may ask for fewer ticks', async () => {
    const viewer = await admitViewer();
    viewer.send({ type: 'rate', hz: 2 });
    viewer.send({ type: 'resume', seq: 0 });
    // Frames are handled in order, so the events that `resume` asks for show that `rate` was handled too.
    served.monitor.recordNote(fakeNodes.kmc?.node ?? expect.fail(), 'command.result', {});
    await expect
      .poll(() => afterTick(() => viewer.frames.some(({ type }) => type === 'events')), { interval: 20 })
      .toBe(true);
    const before = viewer.frames.filter(({ type }) => type === 'tick').length;
    for (let at = 1; at <= 20; at += 1) advanceTo(200_000 + at * 1_000);
    served.monitor.handleDisconnect(fakeNodes.kmc?.node ?? expect.fail());
    advanceTo(300_000);
    await viewer.waitForFrame((frame) => frame.type === 'state' && frame.atUs === 300_000);
    const ticks = viewer.frames.filter(({ type }) => type === 'tick').length - before;
    expect(ticks).toBeGreaterThanOrEqual(4);
    expect(ticks).toBeLessThanOrEqual(5);
  });
});

describe('a viewer is refused', () => {
  it.each([
    ['from another site', 403, { origin: 'http://evil.example' }],
    ['from another port of this host', 403, { origin: 'http://127.0.0.1:1' }],
    ['without an origin', 403, { origin: '' }],
    ['with a foreign Host header', 403, { host: 'evil.example', origin: 'http://evil.example' }],
  ])('%s', async (_, status, headers) => expect(await refusalStatus(openViewer(served.port, headers))).toBe(status));

  it('if it sends nothing for three seconds, with a code that allows it to reconnect', async () => {
    const viewer = openViewer(served.port);
    expect(await viewer.closed).toBe(4408);
    expect(viewer.frames).toEqual([]);
  });

  it.each<[string, Parameters<Viewer['send']>[0]]>([
    ['if its first frame is not auth', { type: 'resume', seq: 0 }],
    ['if its first message is not a frame', 'hello?'],
  ])('%s', async (_, first) => {
    const viewer = openViewer(served.port);
    viewer.send(first);
    expect(await viewer.closed).toBe(4401);
    expect(viewer.frames).toEqual([]);
  });

  it('without the viewer token, if one is set', async () => {
    const closed = await startTestConsole({ viewerToken: 'viewer-viewer-viewer' });
    const [without, withToken] = [openViewer(closed.port), openViewer(closed.port)];
    without.send({ type: 'auth', token: 'wrong' });
    withToken.send({ type: 'auth', token: 'viewer-viewer-viewer' });
    expect(await without.closed).toBe(4401);
    await withToken.waitForFrame(({ type }) => type === 'state');
    await closed.close();
  });
});

describe('a viewer is disconnected', () => {
  it('if it sends too many frames', async () => {
    const viewer = await admitViewer();
    for (let i = 0; i < 25; i += 1) viewer.send({ type: 'rate', hz: 10 });
    expect(await viewer.closed).toBe(1008);
  });

  it('if it sends too many pings', async () => {
    const viewer = await admitViewer();
    const answered = (): Promise<boolean> =>
      Promise.race([
        new Promise<boolean>((resolve) => viewer.socket.once('pong', () => resolve(true))),
        viewer.closed.then(() => false),
      ]);
    let answers = 0;
    for (let on = true; on && answers < 100; answers += on ? 1 : 0) {
      viewer.socket.ping();
      on = await answered();
    }
    expect(answers).toBeLessThan(50);
  });

  it('after three malformed frames', async () => {
    const viewer = await admitViewer();
    for (const malformed of ['{', '{"type":"kill"}', '{"type":"rate","hz":1e9}']) viewer.send(malformed);
    expect(await viewer.closed).toBe(1008);
  });

  it('if it sends a frame that is too large', async () => {
    const viewer = await admitViewer();
    viewer.send(`{"type":"auth","token":"${'x'.repeat(20_000)}"}`);
    expect(await viewer.closed).toBe(1009);
  });

  it('if it does not read: its ticks are dropped first, and other viewers are not affected', async () => {
    const [slow, quick] = [await admitViewer(), await admitViewer()];
    for (const viewer of [slow, quick]) viewer.send({ type: 'resume', seq: served.monitor.history.newest });
    slow.socket.pause();
    const text = 'x'.repeat(1_000);
    const viewersAfterMore = (): number => {
      for (let i = 0; i < 200; i += 1) fakeNodes.kmc?.event('padding', { text });
      advanceTo(served.monitor.snapshot.atUs + 1_000);
      return served.live.viewers();
    };
    await expect.poll(viewersAfterMore, { interval: 5 }).toBe(1);
    expect(served.live.dropped()).toBeGreaterThan(0);
    slow.socket.resume();
    expect([1013, 1006]).toContain(await slow.closed);
    const at = served.monitor.snapshot.atUs + 1_000;
    advanceTo(at);
    await quick.waitForFrame((f) => f.type === 'tick' && f.atUs === at);
  });
});
