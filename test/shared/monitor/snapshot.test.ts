/** The snapshot that the monitor computes from clock segments and watermarks, and its instant. */
import { describe, expect, it } from 'vitest';
import type { NodeView } from '../../../shared/monitor/frames/live-frames.ts';
import { createMonitor, fakeNodeOf, startNodes } from '../../helpers/unit/fake-nodes.ts';

const viewOf = (name: string, nodes: readonly NodeView[]): NodeView => {
  const view = nodes.find((node) => node.name === name);
  if (view === undefined) throw new Error(`no view of ${name}`);
  return view;
};

describe('the instant of a snapshot', () => {
  it('is the smallest watermark of the nodes that are up', () => {
    const monitor = createMonitor();
    const { kmc, mit } = startNodes(monitor, {});
    kmc?.upto(180_000);
    mit?.upto(140_000);
    expect(monitor.tick(200_000).atUs).toBe(100_000);
    for (const name of ['master', 'mobile']) fakeNodeOf(monitor, name).upto(190_000);
    expect(monitor.tick(200_000).atUs).toBe(140_000);
  });

  it('never goes back: a lagging node must catch up before it counts as up', () => {
    const monitor = createMonitor();
    const { kmc, ...others } = startNodes(monitor, {});
    monitor.handleDisconnect(kmc?.node ?? expect.fail());
    for (const s of Object.values(others)) s.upto(900_000);
    expect(monitor.tick(900_000)).toMatchObject({ atUs: 900_000 });

    kmc?.hello();
    kmc?.upto(850_000, 900_000);
    expect(viewOf('kmc', monitor.tick(900_000).state.nodes).up).toBe(false);
    expect(monitor.snapshot.atUs).toBe(900_000);
    kmc?.upto(950_000);
    expect(viewOf('kmc', monitor.tick(950_000).state.nodes).up).toBe(true);
    expect(monitor.snapshot.atUs).toBe(900_000);
  });

  it('is held back by a node that falls silent, until that node counts as down', () => {
    const monitor = createMonitor();
    const { kmc: _, ...others } = startNodes(monitor, {});
    for (const s of Object.values(others)) s.upto(1_600_000);
    expect(monitor.tick(1_599_999)).toMatchObject({ atUs: 100_000 });
    expect(monitor.tick(1_600_001)).toMatchObject({ atUs: 1_600_000 });
    expect(viewOf('kmc', monitor.snapshot.state.nodes)).toMatchObject({
      up: false,
      leader: null,
      term: null,
      clock: { errorUs: null, boundUs: null, clockUs: null },
    });
  });

  it.each([
    ['does not advance', 0],
    ['advances slowly', 1_000],
  ])('is not held back for long by a node that keeps reporting while its watermark %s', (_, step) => {
    const monitor = createMonitor();
    const { kmc, ...others } = startNodes(monitor, {});
    for (let turn = 1; turn <= 20; turn++) {
      const now = 100_000 + turn * 100_000;
      for (const s of Object.values(others)) s.upto(now);
      kmc?.upto(100_000 + turn * step, now);
      monitor.tick(now);
    }
    expect(monitor.snapshot.atUs).toBe(2_100_000);
    expect(viewOf('kmc', monitor.snapshot.state.nodes).up).toBe(false);
    kmc?.upto(2_200_000);
    expect(viewOf('kmc', monitor.tick(2_200_000).state.nodes).up).toBe(true);
  });

  it('does not advance while no node is up', () => {
    const monitor = createMonitor();
    for (const s of Object.values(startNodes(monitor, {}))) monitor.handleDisconnect(s.node);
    expect(monitor.tick(9_000_000)).toMatchObject({ atUs: 0, state: { leader: null, term: null, spreadUs: null } });
  });
});

describe('a clock', () => {
  it.each([
    [
      'at the start of its segment',
      100_000,
      { errorUs: 2_000, offsetFromLeaderUs: 1_500, trueOffsetFromLeaderUs: 2_000, boundUs: 900 },
    ],
    [
      'later in its segment',
      1_100_000,
      { errorUs: 1_950, offsetFromLeaderUs: 1_450, trueOffsetFromLeaderUs: 1_950, boundUs: 1_300 },
    ],
  ])('is read %s', (_, at, expected) => {
    const monitor = createMonitor();
    const { kmc, ...others } = startNodes(monitor, {});
    kmc?.sendSegment({
      trueUs: 100_000,
      errorUs: 2_000,
      ratePpm: -50,
      offsetUs: -1_500,
      offsetPpm: 50,
      boundUs: 900,
      boundPpm: 400,
      driftPpm: 30,
      slewing: true,
    });
    for (const s of [kmc, ...Object.values(others)]) s?.upto(at);
    const { clock } = viewOf('kmc', monitor.tick(at).state.nodes);
    expect(clock).toMatchObject({
      ...expected,
      driftPpm: 30,
      slewing: true,
      status: 'synchronized',
      clockUs: at + expected.errorUs,
    });
  });

  it.each([
    [10_000, 'synchronized'],
    [-10_001, 'catching-up'],
  ])('with a known offset of %i us is %s', (errorUs, status) => {
    const monitor = createMonitor();
    startNodes(monitor, { kmc: errorUs });
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock.status).toBe(status);
  });

  it("follows the segment at the snapshot's instant, not the newest one", () => {
    const monitor = createMonitor();
    const { kmc } = startNodes(monitor, { kmc: 700 });
    kmc?.sendSegment({ trueUs: 150_000, errorUs: 0 });
    expect(viewOf('kmc', monitor.tick(150_000).state.nodes).clock.errorUs).toBe(700);
  });

  it('follows the last of several segments that begin at the same instant', () => {
    const monitor = createMonitor();
    const { kmc } = startNodes(monitor, {});
    kmc?.sendSegment({ trueUs: 90_000, errorUs: 1 });
    kmc?.sendSegment({ trueUs: 90_000, errorUs: 2 });
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock.errorUs).toBe(2);
  });

  it('has no true offset if its leader is down or in another term', () => {
    const monitor = createMonitor();
    const { kmc, master } = startNodes(monitor, { kmc: 700 });
    kmc?.sendSegment({ trueUs: 50_000, term: '1.5.3' });
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock.trueOffsetFromLeaderUs).toBeNull();
    kmc?.sendSegment({ trueUs: 60_000 });
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock.trueOffsetFromLeaderUs).toBe(0);
    monitor.handleDisconnect(master?.node ?? expect.fail());
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock).toMatchObject({
      trueOffsetFromLeaderUs: null,
      errorUs: 0,
    });
  });

  it('is unknown before its first segment, although its node is up', () => {
    const monitor = createMonitor();
    const kmc = fakeNodeOf(monitor, 'kmc');
    kmc.hello();
    kmc.upto(5_000);
    expect(viewOf('kmc', monitor.tick(5_000).state.nodes)).toMatchObject({
      up: true,
      clock: { status: 'unknown', errorUs: null },
    });
  });

  it('does not use the segments of an earlier incarnation', () => {
    const monitor = createMonitor();
    const { kmc } = startNodes(monitor, { kmc: 700 });
    kmc?.hello(2);
    kmc?.upto(120_000);
    expect(viewOf('kmc', monitor.tick(120_000).state.nodes).clock.errorUs).toBeNull();
  });
});

describe('the cluster', () => {
  it('has the spread of its members, without devices', () => {
    const monitor = createMonitor();
    startNodes(monitor, { kmc: 700, mit: -400, mobile: 90_000 });
    expect(monitor.tick(100_000).state.spreadUs).toBe(1_100);
  });

  it('has the leader of the highest term, compared numerically', () => {
    const monitor = createMonitor();
    const { master, mit, mobile } = startNodes(monitor, {});
    master?.sendSegment({ trueUs: 1, term: '9.5.7' });
    mit?.sendSegment({ trueUs: 1, term: '10.2.1', leader: 2 });
    mobile?.sendSegment({ trueUs: 1, term: null, leader: null });
    expect(monitor.tick(100_000).state).toMatchObject({ leader: 'mit', term: '10.2.1' });
    monitor.handleDisconnect(mit?.node ?? expect.fail());
    expect(monitor.tick(100_000).state).toMatchObject({ leader: 'master', term: '9.5.7' });
  });

  it('has no leader after the leader steps down, even if the followers still name it', () => {
    const monitor = createMonitor();
    const { master } = startNodes(monitor, {});
    expect(monitor.tick(100_000).state.leader).toBe('master');
    master?.sendSegment({ trueUs: 1, term: null, leader: null });
    expect(monitor.tick(100_000).state).toMatchObject({ leader: null, term: null });
  });

  it('adds up messages over nodes and over incarnations', () => {
    const monitor = createMonitor();
    const { kmc, mit } = startNodes(monitor, {});
    kmc?.upto(100_000, 100_000, { 'berkeley.report': 7 });
    mit?.upto(100_000, 100_000, { 'berkeley.report': 4, 'cristian.reply': 1 });
    kmc?.hello(2);
    kmc?.upto(110_000, 110_000, { 'berkeley.report': 2 });
    const { messages } = monitor.tick(110_000).state;
    expect(messages['berkeley.report']).toEqual({ attempted: 13, delivered: 13, dropped: 0, unanswered: 0 });
    expect(messages['cristian.reply']?.attempted).toBe(1);
  });

  it('keeps the counts that a watermark leaves out', () => {
    const monitor = createMonitor();
    const { kmc } = startNodes(monitor, {});
    kmc?.upto(100_000, 100_000, { 'berkeley.report': 7, 'cristian.reply': 1 });
    kmc?.upto(110_000, 110_000, { 'berkeley.report': 8 });
    expect(monitor.tick(110_000).state.messages).toMatchObject({
      'berkeley.report': { attempted: 8 },
      'cristian.reply': { attempted: 1 },
    });
  });

  it('reports when its nodes run on several hosts', () => {
    const monitor = createMonitor();
    const { kmc } = startNodes(monitor, {});
    expect(monitor.tick(100_000).state.truth).toBe('one-host');
    kmc?.hello(2, 'another boot');
    expect(monitor.tick(100_000).state.truth).toBe('several-hosts');
  });
});

describe('the reason for a status', () => {
  it('is the last reported reason, if it belongs to the current status', () => {
    const monitor = createMonitor();
    const { kmc } = startNodes(monitor, {});
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock.why).toBeNull();
    kmc?.event('clock.status', { status: 'disrupted', why: 'a clock jumped' });
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock).toMatchObject({ status: 'synchronized', why: null });
    kmc?.sendSegment({ trueUs: 100_000, status: 'disrupted' });
    expect(viewOf('kmc', monitor.tick(100_000).state.nodes).clock).toMatchObject({
      status: 'disrupted',
      why: 'a clock jumped',
    });
  });
});
