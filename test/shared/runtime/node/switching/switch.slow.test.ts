/** A running cluster switches algorithms. No clock jumps, no node loses its leader, and mutual exclusion holds. */

import { describe, expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../../shared/algorithms/clocks/cristian/cristian.ts';
import { electionDefaults } from '../../../../../shared/algorithms/elections/config.ts';
import { mutexDefaults } from '../../../../../shared/algorithms/locks/config.ts';
import { ClockChecker } from '../../../../../shared/checkers/clock/clock.ts';
import { isFailure } from '../../../../../shared/checkers/verdict.ts';
import { nodeId } from '../../../../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../../../shared/runtime/faults/link-rules.ts';
import { rulesOfFault } from '../../../../../shared/runtime/faults/types.ts';
import type { HistoryEvent } from '../../../../../shared/runtime/history.ts';
import { type Choice, type MemberState, node, type Role } from '../../../../../shared/runtime/node/node.ts';
import { Simulator } from '../../../../../shared/simulation/simulator/simulator.ts';
import { ringAlgorithms } from '../../../../helpers/sim/election-cluster.ts';

const ledger = nodeId(103);
const device = nodeId(101);
const members = [1, 2, 3, 4, 5].map(nodeId);
const links: readonly LinkRule[] = [{ does: 'delay', delay: uniformDelay(milliseconds(2), milliseconds(8)) }];
const initialChoice = {
  election: 'bully',
  mode: 'classic',
  clock: 'berkeley',
  discipline: 'strip',
  mutex: 'central',
} as const satisfies Choice;

class Cluster {
  readonly history: HistoryEvent[] = [];
  readonly clocks = new ClockChecker({ rho: ppm(200), average: 'gamma' });
  readonly sim: Simulator;

  constructor(seed = 1) {
    const mutex = { ...mutexDefaults, algorithm: initialChoice.mutex, ledger };
    const config = { election: electionDefaults, clock: initialChoice.clock, cristian, berkeley, mutex };
    const process = (id: typeof ledger, role: Role) => ({
      id,
      name: `n${id}`,
      role,
      protocol: node({ role, ...config }),
      offset: milliseconds(id * 3),
      drift: ppm(id === 103 ? 0 : (id % 7) * 12),
    });
    this.sim = new Simulator({
      seed,
      rules: links,
      processes: [...members.map((id) => process(id, 'member')), process(device, 'device'), process(ledger, 'ledger')],
      observe: (event) => {
        this.history.push(event);
        this.clocks.observe(event);
      },
    });
    this.sim.run(seconds(12));
  }

  requestSwitch(choice: Partial<Choice>, of = 5): this {
    this.history.length = 0;
    this.sim.process(nodeId(of)).deliver({ kind: 'command', command: { kind: 'node.switch', ...choice } });
    return this;
  }

  run(s: number): this {
    this.sim.run(seconds(s));
    return this;
  }

  state(id: number): MemberState {
    return this.sim.process(nodeId(id)).state as MemberState;
  }

  of<K extends HistoryEvent['kind']>(kind: K): readonly Extract<HistoryEvent, { kind: K }>[] {
    return this.history.filter((e): e is Extract<HistoryEvent, { kind: K }> => e.kind === kind);
  }

  /** The kinds of the recorded messages that were sent. */
  sent(): ReadonlySet<string> {
    return new Set(this.of('message.sent').map((e) => e.message.kind));
  }

  /** The number of critical sections that began before an earlier one had ended. */
  overlaps(): number {
    const inside = new Set<number>();
    let overlaps = 0;
    for (const e of this.history) {
      if (e.kind === 'mutex.entered') {
        overlaps += inside.size;
        inside.add(e.node);
      } else if (e.kind === 'mutex.exited' || e.kind === 'node.stopped') inside.delete(e.node);
    }
    return overlaps;
  }
}

const kindsOf = (sent: ReadonlySet<string>, name: string): readonly string[] =>
  [...sent].filter((kind) => kind.startsWith(`${name}.`));

describe('a switch of the clock algorithm', () => {
  const cluster = new Cluster().requestSwitch({ clock: 'cristian' }).run(30);

  it('reaches every member', () => {
    expect(cluster.of('node.switched').map((e) => [e.node, e.number, e.clock])).toHaveLength(5);
    expect(members.map((id) => cluster.state(id).clock.rule)).toEqual(members.map(() => 'cristian'));
    expect(kindsOf(cluster.sent(), 'berkeley')).toEqual([]);
  });
  it('steps no clock, keeps every error bound correct, and synchronises all members again', () => {
    expect(cluster.of('cristian.read').filter((e) => e.how === 'step')).toEqual([]);
    expect(cluster.clocks.verdicts().map(({ rule, verdict }) => [rule, verdict])).toContainEqual([
      'clock.bound',
      'holds',
    ]);
    expect(members.map((id) => cluster.state(id).clock.state.sync.status)).toEqual(members.map(() => 'synchronized'));
  });
  it('lets devices continue to read the time', () => {
    const read = cluster.of('cristian.read').filter((e) => e.node === device);
    expect(read.length).toBeGreaterThan(10);
  });
  it('can be reversed', () => {
    const back = cluster.requestSwitch({ clock: 'berkeley' }).run(20);
    expect(back.of('berkeley.round-finished').length).toBeGreaterThan(7);
    expect(members.map((id) => back.state(id).setup.number)).toEqual(members.map(() => 2));
    expect(kindsOf(back.sent(), 'cristian').length).toBe(2);
    expect(
      back
        .of('message.sent')
        .filter((e) => e.message.kind === 'cristian.request' && e.node !== device && e.trueUs > 43e6),
    ).toEqual([]);
  });
});

describe('a switch of the election', () => {
  it.each(ringAlgorithms)('to %s keeps the leader, and applies to the next election', (name) => {
    const cluster = new Cluster().requestSwitch({ election: name }).run(3);
    expect(cluster.of('election.elected')).toEqual([]);
    expect(members.map((id) => cluster.state(id).election.leadership.leader)).toEqual(members.map(() => 5));
    cluster.sim.process(nodeId(5)).crash();
    cluster.run(5);
    expect(kindsOf(cluster.sent(), name).length).toBeGreaterThan(0);
    expect(kindsOf(cluster.sent(), 'bully')).toEqual([]);
    expect([1, 2, 3, 4].map((id) => cluster.state(id).election.leadership.leader)).toEqual([4, 4, 4, 4]);
  });
  it('to safe mode makes the leader ask for votes before it continues', () => {
    const cluster = new Cluster().requestSwitch({ mode: 'safe' }).run(10);
    expect(kindsOf(cluster.sent(), 'bully')).toContain('bully.propose');
    expect(members.map((id) => cluster.state(id).election.leadership.leader)).toEqual(members.map(() => 5));
    expect(cluster.of('election.lease').length).toBeGreaterThan(10);
  });
});

describe('a switch of the lock', () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'opens the new lock only after every member has left the old one (seed %i)',
    (seed) => {
      const cluster = new Cluster(seed).requestSwitch({ mutex: 'ricart-agrawala' }).run(20);
      expect(cluster.overlaps()).toBe(0);
      const left = Math.max(...cluster.of('node.switched').map((e) => e.trueUs));
      expect(Math.min(...cluster.of('node.opened').map((e) => e.trueUs))).toBeGreaterThan(left);
      expect(cluster.of('mutex.entered').filter((e) => e.generation === 1).length).toBeGreaterThan(20);
      expect(kindsOf(cluster.sent(), 'ricart-agrawala')).toHaveLength(2);
      expect(cluster.of('mutex.unwritten')).toEqual([]);
    },
  );
  it('does not wait for a member that is suspected', () => {
    const cluster = new Cluster();
    cluster.sim.process(nodeId(2)).crash();
    cluster.run(3).requestSwitch({ mutex: 'central-lease' }).run(10);
    expect(
      cluster
        .of('node.opened')
        .map((e) => e.node)
        .toSorted(),
    ).toEqual([1, 3, 4, 5]);
    expect(cluster.of('mutex.entered').length).toBeGreaterThan(10);
  });
  it('completes if the leader crashes during the switch', () => {
    const cluster = new Cluster();
    cluster.sim.setLinkRules([...rulesOfFault({ verb: 'partition', sides: [[nodeId(5)], [nodeId(1)]] }), ...links]);
    cluster.requestSwitch({ mutex: 'central-lease' });
    cluster.sim.run(milliseconds(20));
    cluster.sim.process(nodeId(5)).crash();
    cluster.sim.setLinkRules(links);
    cluster.run(20);
    expect([1, 2, 3, 4].map((id) => cluster.state(id).setup.mutex)).toEqual(Array(4).fill('central-lease'));
    expect(cluster.overlaps()).toBe(0);
    expect(cluster.of('mutex.entered').filter((e) => e.generation === 1).length).toBeGreaterThan(10);
  });
  it('completes if the leader restarts during the switch and has forgotten it', () => {
    const cluster = new Cluster();
    cluster.sim.process(nodeId(2)).crash();
    cluster.requestSwitch({ mutex: 'maekawa' });
    cluster.sim.run(milliseconds(150));
    cluster.sim.process(nodeId(5)).crash();
    expect(cluster.of('node.opened')).toEqual([]);
    cluster.sim.process(nodeId(2)).start();
    cluster.sim.run(milliseconds(400));
    cluster.sim.process(nodeId(5)).start();
    cluster.run(15);
    expect(members.map((id) => cluster.state(id).setup.mutex)).toEqual(members.map(() => 'maekawa'));
    expect(cluster.overlaps()).toBe(0);
    expect(new Set(cluster.of('mutex.entered').flatMap((e) => (e.generation === 1 ? [e.node] : [])))).toEqual(
      new Set(members),
    );
  });
  it('lets the ledger accept the fencing tokens of the new lock', () => {
    const cluster = new Cluster().requestSwitch({ mutex: 'central-lease' }).run(10);
    const writes = cluster.of('ledger.accepted').filter((e) => e.token !== null);
    expect(writes.length).toBeGreaterThan(10);
    expect(cluster.of('ledger.refused')).toEqual([]);
  });
});

describe('a switch of the discipline', () => {
  it.each(['offset', 'kalman', 'regression'] as const)(
    'to %s applies to every clock, and keeps every error bound correct',
    (discipline) => {
      const cluster = new Cluster().requestSwitch({ discipline }).run(20).requestSwitch({ clock: 'cristian' }).run(20);
      expect(members.map((id) => cluster.state(id).setup.discipline)).toEqual(members.map(() => discipline));
      expect(cluster.sim.process(device).state).toMatchObject({
        method: { discipline },
        clock: { state: { sync: { status: 'synchronized' } } },
      });
      const frequencies = [1, 2, 3].map((id) => cluster.sim.process(nodeId(id)).reading().frequency);
      expect(frequencies.every((frequency) => (frequency === 0) === (discipline === 'offset'))).toBe(true);
      expect(cluster.clocks.verdicts().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    },
  );
});

describe('a member that missed a switch', () => {
  it('adopts the current setup when it restarts', () => {
    const cluster = new Cluster();
    cluster.sim.process(nodeId(2)).crash();
    cluster.run(3).requestSwitch({ clock: 'cristian', mutex: 'ricart-agrawala', election: 'ring' }).run(5);
    cluster.sim.process(nodeId(2)).start();
    cluster.run(10);
    expect(cluster.state(2).setup).toEqual(cluster.state(5).setup);
    expect(cluster.state(2).clock.state.sync.status).toBe('synchronized');
    expect(cluster.of('mutex.entered').filter((e) => e.node === 2).length).toBeGreaterThan(0);
  });
  it('adopts the current setup when it returns as leader', () => {
    const cluster = new Cluster();
    cluster.sim.process(nodeId(5)).crash();
    cluster.run(4).requestSwitch({ clock: 'cristian', mutex: 'central-lease' }, 4).run(5);
    cluster.sim.process(nodeId(5)).start();
    cluster.run(15);
    expect(members.map((id) => cluster.state(id).setup)).toEqual(members.map(() => cluster.state(4).setup));
    expect(members.map((id) => cluster.state(id).election.leadership.leader)).toEqual(members.map(() => 5));
    expect(cluster.overlaps()).toBe(0);
    expect(cluster.clocks.verdicts().filter(isFailure)).toEqual([]);
  });
  it('adopts the later setup if two leaders switched during a partition', () => {
    const cluster = new Cluster();
    cluster.sim.setLinkRules([
      ...rulesOfFault({ verb: 'partition', sides: [members.slice(0, 3), members.slice(3)] }),
      ...links,
    ]);
    cluster
      .run(5)
      .requestSwitch({ clock: 'cristian' })
      .requestSwitch({ clock: 'berkeley', election: 'ring' }, 3)
      .run(3);
    cluster.sim.setLinkRules(links);
    cluster.run(15);
    expect(members.map((id) => cluster.state(id).setup)).toEqual(members.map(() => cluster.state(5).setup));
  });
});

describe('a switch command', () => {
  const refusalReasons = (choice: Partial<Choice>, of = 5): readonly string[] =>
    new Cluster()
      .requestSwitch(choice, of)
      .run(1)
      .of('node.unswitched')
      .map((e) => e.why);

  it('must go to the leader', () =>
    expect(refusalReasons({ clock: 'cristian' }, 3)).toEqual(['only the leader can switch algorithms']));
  it('must be possible', () =>
    expect(refusalReasons({ mode: 'safe', election: 'ring' })).toEqual(['only bully has a safe variant']));
  it('must change something', () =>
    expect(refusalReasons(initialChoice)).toEqual(['the cluster already runs these algorithms']));
});
