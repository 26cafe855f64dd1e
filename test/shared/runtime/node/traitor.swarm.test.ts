/**
 * A Byzantine member with the cluster's key sends arbitrary well-formed messages, then restarts and behaves correctly.
 * Within half a minute all members must follow one leader, a switch command must work, and the register must accept
 * writes. `test/helpers/fuzz` does the same to real processes; this test runs in virtual time.
 */
import { expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { initialStamp } from '../../../../shared/algorithms/logical-clocks/stamp.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { pick, stream } from '../../../../shared/core/random.ts';
import { type ClockTime, milliseconds, type RawTime, seconds } from '../../../../shared/core/time.ts';
import { type Node, toRecordedMessage } from '../../../../shared/runtime/node/node.ts';
import { findImplausibility } from '../../../../shared/runtime/wire/wire.ts';
import { mutexNodes } from '../../../../shared/scenarios/catalog/mutex/cluster.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';
import type { Simulator } from '../../../../shared/simulation/simulator/simulator.ts';
import { Traitor } from '../../../helpers/fuzz/traitor.ts';
import { algorithms } from '../../../helpers/sim/election-cluster.ts';
import { asyncSwarm } from '../../../helpers/swarm/swarm.ts';

type MemberState = Extract<Node['state'], { readonly role: 'member' }>;

const traitor = nodeId(1);
const wallUs = Date.UTC(2026, 11) * 1_000;

function randomScenario(seed: number): Scenario {
  const random = stream(seed, 'cluster');
  const algorithm = pick(random, ['bully', ...algorithms] as const);
  return {
    name: 'traitor',
    title: 'A member that sends arbitrary messages.',
    seed,
    nodes: mutexNodes(pick(random, [3, 4, 5])),
    clock: pick(random, ['berkeley', 'cristian']),
    election: { algorithm, mode: algorithm === 'bully' ? pick(random, ['classic', 'safe']) : 'classic' },
    mutex: {
      algorithm: pick(random, lockNames),
      workload: { think: seconds(1), shortest: milliseconds(20), longest: milliseconds(60) },
    },
    delay: { distribution: 'uniform', least: milliseconds(1), most: milliseconds(4) },
    loss: 0,
    span: seconds(60),
    timeline: [],
    expectations: [],
  };
}

/** Sends every other node a message every few milliseconds, unless the transport would reject it. */
async function sendArbitraryMessages(sim: Simulator, { nodes }: Scenario, seed: number): Promise<void> {
  sim.process(traitor).crash();
  const roles = new Map(nodes.map(({ id, role }) => [id as number, role]));
  const from = { id: traitor, incarnation: sim.process(traitor).incarnation + 1 };
  const generator = await Traitor.create({ cluster: roles, from }, seed, wallUs, 0);
  for (let turn = 0; turn < 1_000; turn += 1) {
    for (const { id } of nodes) {
      const message = generator.message() as Node['message'];
      const stamp = { ...initialStamp(0 as ClockTime), lamport: generator.number() };
      const departed = generator.number() as RawTime;
      const frame = { type: 'message', seq: 1, stamp, message, departed, oracle: { sentUs: sim.now() } } as const;
      if (id === traitor || findImplausibility(frame, roles, from, wallUs) !== undefined) continue;
      sim.process(id).host?.receive({
        from: traitor,
        message,
        recorded: toRecordedMessage(message),
        stamp,
        departed,
        sent: sim.now(),
      });
    }
    sim.run(milliseconds(5));
  }
  // Two restarts, so that the incarnation that the traitor used is over.
  for (const _ of ['as a traitor', 'honest']) {
    sim.process(traitor).crash();
    sim.process(traitor).start();
  }
}
async function expectRecovery(seed: number): Promise<void> {
  const scenario = randomScenario(seed);
  let written = 0;
  const sim = createScenarioSimulator(scenario, {
    seed,
    vectors: false,
    observe: ({ kind }) => {
      if (kind === 'mutex.written') written += 1;
    },
  });
  const leaders = (): readonly unknown[] => {
    const led = sim.members.map((id) => (sim.process(id).state as MemberState).election.leadership.leader);
    return [...new Set(led)];
  };
  sim.run(seconds(4));
  await sendArbitraryMessages(sim, scenario, seed);
  sim.run(seconds(30));
  // The traitor may have switched the cluster to an election that the highest node does not win.
  expect(leaders(), 'the leaders that the members follow').toEqual([expect.any(Number)]);

  const { mutex, clock } = scenario;
  const usual = { election: 'bully', mode: 'classic', clock, mutex: mutex?.algorithm ?? null } as const;
  for (const id of sim.members)
    sim.process(id).deliver({ kind: 'command', command: { kind: 'node.switch', ...usual } });
  sim.run(seconds(5));
  const before = written;
  sim.run(seconds(25));
  expect(leaders(), 'the leaders after the switch').toEqual([sim.members.at(-1)]);
  expect(written, 'critical sections that were written to the register').toBeGreaterThan(before);
}

it('a cluster recovers after a member stops sending arbitrary messages', async () => {
  await asyncSwarm(3, expectRecovery);
});
