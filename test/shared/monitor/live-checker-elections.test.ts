/** The live election verdicts, with nodes that are killed or temporarily disconnected. */

import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { createMonitor, type FakeNode, fakeNodeOf } from '../../helpers/unit/fake-nodes.ts';

const names = ['kmc', 'mit', 'master'] as const;
type Members = Readonly<Record<(typeof names)[number], FakeNode>>;

const verdictOf = (monitor: Monitor, rule: string): Verdict | undefined =>
  monitor.snapshot.state.verdicts.find((v) => v.rule === rule);
const termOf = (node: number, number = 1) => ({ number, node, incarnation: 1 });

/** All members follow master from 50 ms on. */
function startMembers(monitor: Monitor): Members {
  const members = Object.fromEntries(names.map((name) => [name, fakeNodeOf(monitor, name)])) as unknown as Members;
  for (const s of Object.values(members)) {
    s.hello();
    s.event('node.started', { trueUs: 10_000, name: s.node.name, role: 'member' });
    s.sendSegment({ trueUs: 10_000 });
    s.event('election.elected', { trueUs: 50_000, leader: 5, term: termOf(5) });
  }
  advance(monitor, Object.values(members), 4_000_000);
  return members;
}

function advance(monitor: Monitor, nodes: readonly FakeNode[], at: number): void {
  for (const s of nodes) s.upto(at);
  monitor.tick(at);
}

describe('a cluster with one leader', () => {
  it('satisfies the election invariants', () => {
    const monitor = createMonitor();
    startMembers(monitor);
    for (const rule of ['one-per-term', 'term-order', 'one-leader', 'agreement']) {
      expect(verdictOf(monitor, `election.${rule}`), rule).toMatchObject({ verdict: 'holds' });
    }
    expect(verdictOf(monitor, 'election.agreement')?.detail).toBe('all 3 running nodes follow master');
    // No node has executed a leader's command or started an election.
    expect([verdictOf(monitor, 'election.no-stale-command'), verdictOf(monitor, 'election.calm')]).toEqual([
      undefined,
      undefined,
    ]);
  });

  it('agrees on a new leader after the old one is killed', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    monitor.handleDisconnect(master.node);
    // The correct suspicion comes before the next snapshot.
    kmc.event('heartbeat.suspected', { trueUs: 4_100_000, peer: 5, silent: 100_000, why: 'unreachable' });
    mit.event('election.elected', { trueUs: 4_300_000, leader: 2, term: termOf(2, 2) });
    kmc.event('election.elected', { trueUs: 4_310_000, leader: 2, term: termOf(2, 2) });
    advance(monitor, [kmc, mit], 9_000_000);
    expect(verdictOf(monitor, 'election.agreement')).toMatchObject({
      verdict: 'holds',
      detail: 'all 2 running nodes follow mit',
    });
    expect(verdictOf(monitor, 'election.one-leader')).toMatchObject({ verdict: 'holds' });
  });

  it.each([
    [
      'its port says that it is down',
      (monitor, { node }) => monitor.handleFrame(node, { type: 'down', forUs: 6e8 }, 5e6),
    ],
    ['only its connection closes', (monitor, { node }) => monitor.handleDisconnect(node, false)],
  ])('counts a killed leader as running after its restart, if %s', (_, kill) => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    kill(monitor, master);
    advance(monitor, [kmc, mit], 13_000_000);
    master.hello(2);
    master.event('node.started', { trueUs: 12_900_000, name: 'master', role: 'member' });
    master.sendSegment({ trueUs: 12_900_000 });
    for (const member of [master, kmc, mit])
      member.event('election.elected', { trueUs: 13_050_000, leader: 5, term: { number: 2, node: 5, incarnation: 2 } });
    for (const at of [13_100_000, 30_000_000]) advance(monitor, [kmc, mit, master], at);
    // The others never replaced the leader, which the console may have seen and then remembers.
    const { ongoing, finding, summary = finding } = verdictOf(monitor, 'election.agreement');
    expect([ongoing, summary]).toEqual([undefined, 'all 3 running nodes follow master']);
  });

  it('has a bug if a second leader appears without a broken assumption', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    advance(monitor, [kmc, mit, master], 6_000_000);
    mit.event('election.elected', { trueUs: 6_300_000, leader: 2, term: termOf(2, 2) });
    advance(monitor, [kmc, mit, master], 11_000_000);
    expect(verdictOf(monitor, 'election.agreement')).toMatchObject({
      verdict: 'bug',
      detail: 'mit follows mit, but the leader should be master. Every assumption held.',
    });
    expect(verdictOf(monitor, 'election.one-leader')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('both led'),
    });
    mit.event('election.elected', { trueUs: 11_300_000, leader: 5, term: termOf(3, 5) });
    advance(monitor, [kmc, mit, master], 12_000_000);
    const { verdict, ongoing } = verdictOf(monitor, 'election.agreement');
    expect([verdict, ongoing]).toEqual(['bug', undefined]);
  });

  it('keeps a node whose connection to the console was lost briefly', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    kmc.event('clock.status', { trueUs: 4_400_000, status: 'synchronized', why: 'a reading' });
    monitor.handleDisconnect(kmc.node);
    advance(monitor, [mit, master], 5_000_000);
    kmc.node.connected = true;
    advance(monitor, [kmc, mit, master], 5_100_000);
    advance(monitor, [kmc, mit, master], 18_000_000);
    expect(verdictOf(monitor, 'election.agreement')?.detail).toBe('all 3 running nodes follow master');
  });

  it('still agrees after the connection to one node was lost for a while', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    monitor.handleDisconnect(kmc.node);
    advance(monitor, [mit, master], 5_000_000);
    expect(verdictOf(monitor, 'election.agreement')?.detail).toContain('all 2 running nodes');
    kmc.node.connected = true;
    advance(monitor, [kmc, mit, master], 5_500_000);
    expect(verdictOf(monitor, 'election.agreement')).toMatchObject({
      verdict: 'inconclusive',
      detail: expect.stringMatching(/all 3 running nodes follow master.*could not reach kmc/),
    });
    advance(monitor, [kmc, mit, master], 18_000_000);
    expect(verdictOf(monitor, 'election.agreement')).toMatchObject({ verdict: 'holds' });
  });
});

describe('the last election', () => {
  const last = (monitor: Monitor) => monitor.snapshot.state.elections.last;
  const frame = (kind: string, number: number) =>
    kind === 'bully.coordinator' ? { kind, term: termOf(2, number) } : { kind, number };

  /** Sends a message that arrives a millisecond later. */
  function deliver(from: FakeNode, to: FakeNode, kind: string, at: number): void {
    from.event('message.sent', { trueUs: at, lamport: at, to: to.node.id, message: frame(kind, 2) });
    to.event('message.received', {
      trueUs: at + 1_000,
      from: from.node.id,
      message: frame(kind, 2),
      delayUs: 1_000,
      sentLamport: at,
    });
  }

  it('is compared with the closed forms once it is over', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    expect(last(monitor)).toBeNull();
    monitor.handleDisconnect(master.node);
    kmc.event('election.started', { trueUs: 4_900_000, number: 2, why: '5 is suspected' });
    for (const to of [2, 5])
      kmc.event('message.sent', { trueUs: 4_900_000, lamport: to, to, message: frame('bully.election', 2) });
    kmc.event('message.unanswered', { trueUs: 4_900_000, to: 5, message: frame('bully.election', 2) });
    mit.event('message.received', {
      trueUs: 4_905_000,
      from: 1,
      message: frame('bully.election', 2),
      delayUs: 5_000,
      sentLamport: 2,
    });
    deliver(mit, kmc, 'bully.ok', 4_905_000);
    mit.event('election.started', { trueUs: 4_905_000, number: 2, why: '1 asked' });
    for (const outcome of ['sent', 'unanswered'])
      mit.event(`message.${outcome}`, { trueUs: 4_905_000, to: 5, message: frame('bully.election', 2) });
    mit.event('election.elected', { trueUs: 5_005_000, leader: 2, term: termOf(2, 2) });
    for (const outcome of ['sent', 'unanswered'])
      mit.event(`message.${outcome}`, { trueUs: 5_005_000, to: 5, message: frame('bully.coordinator', 2) });
    deliver(mit, kmc, 'bully.coordinator', 5_005_000);
    kmc.event('election.elected', { trueUs: 5_006_000, leader: 2, term: termOf(2, 2) });

    // While master may still report, the checkers lag two seconds behind.
    advance(monitor, [kmc, mit], 7_300_000);
    expect(last(monitor)).toBeNull();
    advance(monitor, [kmc, mit], 7_500_000);
    expect(last(monitor)).toMatchObject({
      algorithm: 'bully',
      initiators: ['kmc'],
      crashed: ['master'],
      leader: 'mit',
      term: '2.2.1',
      beganUs: 4_900_000,
      durationUs: 106_000,
      messages: {
        'bully.election': {
          attempted: 3,
          delivered: 1,
          unanswered: 2,
          expected: { attempted: { least: 3, most: 3 }, delivered: { least: 1, most: 1 } },
        },
        'bully.ok': { attempted: 1, delivered: 1, expected: { delivered: { least: 1, most: 1 } } },
        'bully.coordinator': {
          attempted: 2,
          delivered: 1,
          unanswered: 1,
          expected: { attempted: { least: 2, most: 2 } },
        },
      },
      delivered: 3,
      expected: { least: 3, most: 3 },
      verdict: {
        rule: 'election.counts',
        verdict: 'holds',
        detail: '3 messages were delivered, and the formula predicts 3',
      },
    });
  });

  it('is a bug if it sent too many messages without a broken assumption', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    master.event('election.started', { trueUs: 4_900_000, number: 2, why: 'the operator asked for one' });
    for (const [i, to] of [kmc, mit, kmc].entries()) deliver(master, to, 'bully.coordinator', 4_900_000 + i);
    advance(monitor, [kmc, mit, master], 6_000_000);
    expect(last(monitor)).toMatchObject({
      initiators: ['master'],
      delivered: 3,
      expected: { least: 2, most: 2 },
      verdict: { verdict: 'bug' },
    });
  });

  it('is not compared with the closed forms of a cluster without live members', () => {
    const monitor = createMonitor();
    const members = Object.fromEntries(names.map((name) => [name, fakeNodeOf(monitor, name)])) as unknown as Members;
    const { kmc, mit, master } = members;
    for (const s of Object.values(members)) s.hello();
    // The start of master is recorded after its election.
    for (const s of [kmc, mit]) s.event('node.started', { trueUs: 10_000, name: s.node.name, role: 'member' });
    master.event('election.started', { trueUs: 20_000, number: 2, why: 'the operator asked for one' });
    for (const to of [kmc, mit]) deliver(master, to, 'bully.coordinator', 20_000);
    master.event('node.started', { trueUs: 30_000, name: 'master', role: 'member' });
    advance(monitor, Object.values(members), 4_000_000);
    expect(last(monitor)).toMatchObject({
      initiators: ['master'],
      crashed: [],
      delivered: 2,
      expected: { least: 2, most: 2 },
      verdict: { verdict: 'at-risk' },
    });
  });

  it('is inconclusive if events were missed', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    master.event('election.started', { trueUs: 4_900_000, number: 2, why: 'the operator asked for one' });
    for (const to of [kmc, mit]) deliver(master, to, 'bully.coordinator', 4_900_000);
    kmc.event('clock.status', { trueUs: 4_950_000 }, 50);
    advance(monitor, [kmc, mit, master], 6_000_000);
    expect(last(monitor)).toMatchObject({ delivered: 2, verdict: { verdict: 'inconclusive' } });
  });
});

describe('a node that starts while its peers are silent', () => {
  /** Only master runs, from 10 s on. The console's checks are 2 s behind, because it waits for the others. */
  function startAlone() {
    const monitor = createMonitor();
    const master = fakeNodeOf(monitor, 'master');
    master.hello();
    master.event('node.started', { trueUs: 10_000_000, name: 'master', role: 'member' });
    master.sendSegment({ trueUs: 10_000_000, leader: null, term: null });
    advance(monitor, [master], 10_000_000);
    const agreementAt = (us) => {
      advance(monitor, [master], us + 2_000_000);
      return verdictOf(monitor, 'election.agreement')?.verdict;
    };
    return { master, agreementAt };
  }

  it('has no verdict while it waits for them, or during the election after that', () => {
    const { master, agreementAt } = startAlone();
    expect(agreementAt(13_000_000)).toBeUndefined();
    for (const peer of [1, 2])
      master.event('heartbeat.suspected', { trueUs: 13_010_000, peer, silent: 3_010_000, why: 'missed' });
    expect(agreementAt(13_500_000)).toBeUndefined();
    expect(agreementAt(20_000_000)).toBe('bug');
  });

  it('has no verdict while the peers run but are not connected yet', () => {
    const monitor = createMonitor();
    const members = names.map((name) => fakeNodeOf(monitor, name));
    for (const member of members) {
      member.hello();
      member.event('node.started', { trueUs: 10_000, name: member.node.name, role: 'member' });
      member.sendSegment({ trueUs: 10_000, leader: null, term: null });
    }
    const agreementAt = (us) => {
      advance(monitor, members, us);
      return verdictOf(monitor, 'election.agreement')?.verdict;
    };
    expect(agreementAt(2_900_000)).toBeUndefined();
    for (const member of members)
      for (const { node } of members)
        if (node !== member.node) member.event('heartbeat.trusted', { trueUs: 2_950_000, peer: node.id, start: 1 });
    expect([agreementAt(3_500_000), agreementAt(6_500_000)]).toEqual([undefined, 'bug']);
  });

  it('has a bug if it waits for ever', () => {
    expect(startAlone().agreementAt(20_000_000)).toBe('bug');
  });
});

describe('a crash that the console has only inferred', () => {
  const claimsOf = (monitor: Monitor): readonly string[] =>
    JSON.stringify(monitor.snapshot.state.verdicts.map(({ cause, possibleCauses }) => [cause, possibleCauses])).match(
      /master (?:crashed|is down|(?:re)?started)/g,
    ) ?? [];

  it('is no cause of a later violation, once the same process has answered', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    monitor.handleDisconnect(master.node);
    mit.event('election.elected', { trueUs: 4_300_000, leader: 2, term: termOf(2, 2) });
    advance(monitor, [kmc, mit], 5_000_000);
    master.node.connected = true;
    advance(monitor, [kmc, mit, master], 5_100_000);
    mit.event('link.shaped', { trueUs: 5_200_000, verb: 'partition', to: [5], how: '', lasts: null });
    for (let at = 6_000_000; at <= 20_000_000; at += 1_000_000) {
      advance(monitor, [kmc, mit, master], at);
      expect(claimsOf(monitor)).toEqual([]);
    }
    expect(verdictOf(monitor, 'election.one-leader')?.cause?.description).toContain('was cut');
  });

  it('is no longer the cause of an earlier violation', () => {
    const monitor = createMonitor();
    const { kmc, mit, master } = startMembers(monitor);
    monitor.handleDisconnect(master.node);
    for (const node of [kmc, mit])
      node.event('election.elected', { trueUs: 4_300_000, leader: node.node.id, term: termOf(node.node.id, 2) });
    advance(monitor, [kmc, mit], 5_000_000);
    kmc.event('election.elected', { trueUs: 12_000_000, leader: 2, term: termOf(2, 2) });
    advance(monitor, [kmc, mit], 13_000_000);
    expect(claimsOf(monitor)).not.toEqual([]);
    master.node.connected = true;
    advance(monitor, [kmc, mit, master], 13_100_000);
    expect(claimsOf(monitor)).toEqual([]);
  });
});
