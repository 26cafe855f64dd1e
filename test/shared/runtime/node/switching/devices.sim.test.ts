/**
 * If all members restart, devices hold newer state than the members. The devices must still find the leader and read
 * its clock again.
 */
import { describe, expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../../shared/algorithms/clocks/cristian/cristian.ts';
import { electionDefaults } from '../../../../../shared/algorithms/elections/config.ts';
import { ElectionChecker } from '../../../../../shared/checkers/election/election.ts';
import { type NodeId, nodeId } from '../../../../../shared/core/protocol.ts';
import { later, none, ppm, seconds, type TrueTime } from '../../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../../shared/runtime/history.ts';
import { type Choice, node, type Role } from '../../../../../shared/runtime/node/node.ts';
import { Simulator } from '../../../../../shared/simulation/simulator/simulator.ts';
import { links } from '../../../../helpers/sim/election-cluster.ts';

const members = [1, 2, 3, 4, 5].map(nodeId);
const [leaderClient, allClient] = [nodeId(101), nodeId(102)];

class Cluster {
  readonly history: HistoryEvent[] = [];
  readonly sim: Simulator;

  constructor(mode: Choice['mode']) {
    const process = (id: NodeId, role: Role, servers: 'leader' | 'all' = 'leader') => ({
      id,
      name: `n${id}`,
      role,
      protocol: node({ role, election: { ...electionDefaults, mode }, clock: 'berkeley', cristian, berkeley, servers }),
      offset: none,
      drift: ppm((id % 7) * 12),
    });
    this.sim = new Simulator({
      seed: 1,
      rules: links,
      processes: [
        ...members.map((id) => process(id, 'member')),
        process(leaderClient, 'device'),
        process(allClient, 'device', 'all'),
      ],
      observe: (event) => this.history.push(event),
    });
  }

  at(s: number, run: () => void): this {
    this.sim.at(later(0 as TrueTime, seconds(s)), run);
    return this;
  }
  deliverAt(s: number, of: number, command: Parameters<ReturnType<Simulator['process']>['deliver']>[0]): this {
    return this.at(s, () => this.sim.process(nodeId(of)).deliver(command));
  }
  restart(s: number, wiped: boolean): this {
    const all = members.map((id) => this.sim.process(id));
    const crash = (): void => {
      for (const process of all) {
        process.crash();
        if (wiped) process.wipe();
      }
    };
    return this.at(s, crash).at(s + 2, () => {
      for (const process of all) process.start();
    });
  }

  /** Runs until second `until`, and counts each device's readings in the last ten seconds. */
  readings(until: number): readonly number[] {
    this.sim.run(seconds(until));
    const since = seconds(until - 10);
    return [leaderClient, allClient].map(
      (id) => this.history.filter((e) => e.node === id && e.trueUs > since && readingKinds.has(e.kind)).length,
    );
  }
}
const readingKinds = new Set(['cristian.read', 'marzullo.selected']);

describe.each(['classic', 'safe'] as const)('under %s Bully, devices continue to read the time', (mode) => {
  it('if the clock algorithm was switched and all members restart with their original configuration', () => {
    const cluster = new Cluster(mode).deliverAt(8, 5, {
      kind: 'command',
      command: { kind: 'node.switch', clock: 'cristian' },
    });
    expect(
      cluster
        .restart(20, false)
        .readings(45)
        .filter((n) => n < 2),
    ).toEqual([]);
  });
  it('if all members lose their disks and elect with lower terms than before', () => {
    const cluster = new Cluster(mode);
    for (const s of [6, 9, 12]) cluster.deliverAt(s, 1, { kind: 'command', command: { kind: 'election.call' } });
    expect(
      cluster
        .restart(20, true)
        .readings(60)
        .filter((n) => n < 2),
    ).toEqual([]);
    expect(new Set(cluster.history.filter((e) => e.kind === 'election.forgotten').map((e) => e.node))).toEqual(
      new Set([leaderClient, allClient]),
    );
    const checker = new ElectionChecker({ ...electionDefaults, mode });
    for (const event of cluster.history) checker.observe(event);
    expect(checker.verdicts(cluster.sim.now()).find(({ rule }) => rule === 'election.term-order')).toMatchObject({
      verdict: 'holds',
    });
  });
  it('and keep the latest term while the leader is killed repeatedly', () => {
    const cluster = new Cluster(mode);
    for (const s of [6, 16, 26])
      cluster
        .at(s, () => cluster.sim.process(nodeId(5)).crash())
        .at(s + 5, () => cluster.sim.process(nodeId(5)).start());
    expect(cluster.readings(45).filter((n) => n < 2)).toEqual([]);
    expect(cluster.history.filter((e) => e.kind === 'election.forgotten')).toEqual([]);
  });
});
