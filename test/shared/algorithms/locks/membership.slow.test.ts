/**
 * A cluster is stopped and started again with other members, several times, and each node keeps or loses its disk. The
 * simulator does not check frames or events, so this test passes them through the checks of the transport and of the
 * console.
 */
import { describe, expect, it } from 'vitest';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { initialStamp } from '../../../../shared/algorithms/logical-clocks/stamp.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import {
  compareTokens,
  incarnation,
  nodeId,
  type PersistentState,
  type Protocol,
  type Register,
} from '../../../../shared/core/protocol.ts';
import { pick, type Random, stream } from '../../../../shared/core/random.ts';
import { type ClockTime, milliseconds, none, ppm, seconds } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import type { MemberState, Node } from '../../../../shared/runtime/node/node.ts';
import { readEvent } from '../../../../shared/runtime/wire/events.ts';
import { type Frame, findImplausibility } from '../../../../shared/runtime/wire/wire.ts';
import { checkerOf, type Scenario } from '../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';

const ledger = nodeId(103);
const wallUs = Date.UTC(2026, 11) * 1_000;
const stamp = initialStamp(0 as ClockTime);

type Lock = (typeof lockNames)[number];
/** The disks that outlive a cluster, by node. A node without an entry is new or was wiped. */
type Disks = Map<number, PersistentState | undefined>;

interface Deployment {
  readonly members: readonly number[];
  readonly devices?: readonly number[];
  readonly lock: Lock;
  readonly election: NonNullable<Scenario['election']>;
  /** Locks that the operator switches to, one after the other. */
  readonly switches?: readonly Lock[];
}

const compareRegisters = (a: Register, b: Register): number =>
  a.highest === null || b.highest === null
    ? Number(a.highest !== null) - Number(b.highest !== null)
    : a.generation - b.generation || compareTokens(a.highest, b.highest);

/**
 * Runs one cluster on `disks`, checks it, and updates `disks`. `round` counts the clusters, so that incarnations rise
 * as they do on a host.
 */
function deploy(deployment: Deployment, disks: Disks, round: number, seed: number): void {
  const { members, devices = [101], lock, election, switches = [] } = deployment;
  const context = `seed ${seed}, cluster ${round}: ${JSON.stringify(deployment)} on ${JSON.stringify([...disks])}`;
  const roles = new Map<number, 'member' | 'device' | 'ledger'>([
    ...members.map((id) => [id, 'member'] as const),
    ...devices.map((id) => [id, 'device'] as const),
    [ledger, 'ledger'],
  ]);
  const scenario: Scenario = {
    name: 'membership',
    title: 'A cluster on the disks of an earlier one.',
    seed,
    nodes: [...roles].map(([id, role]) => {
      const earlier = { incarnation: incarnation(round), disk: disks.get(id) };
      return { id: nodeId(id), name: `n${id}`, role, offset: none, drift: ppm(0), earlier };
    }),
    clock: 'berkeley',
    election,
    mutex: {
      algorithm: lock,
      workload: { think: milliseconds(300), shortest: milliseconds(10), longest: milliseconds(30) },
    },
    delay: { distribution: 'uniform', least: milliseconds(1), most: milliseconds(4) },
    loss: 0,
    span: seconds(60),
    timeline: [],
    expectations: [],
  };

  const rejected = new Set<string>();
  const withTransportChecks = (protocol: Protocol<Node>): Protocol<Node> => ({
    start: protocol.start,
    step(state, input, now) {
      if (input.kind !== 'message') return protocol.step(state, input, now);
      const frame = {
        type: 'message',
        seq: 1,
        stamp,
        message: input.message,
        departed: 0,
        oracle: { sentUs: 0 },
      } as Frame;
      const why = findImplausibility(frame, roles, { id: input.from, incarnation: round + 1 }, wallUs);
      if (why === undefined) return protocol.step(state, input, now);
      rejected.add(`${input.message.kind}: ${why}`);
      return { state, effects: [] };
    },
  });
  const history: HistoryEvent[] = [];
  const sim = createScenarioSimulator(scenario, {
    seed,
    vectors: false,
    mutate: withTransportChecks,
    observe: (event) => history.push(event),
  });
  const stateOf = (id: number) => sim.process(nodeId(id)).state as MemberState;

  let register = disks.get(ledger)?.register ?? { value: 0, generation: 0, highest: null };
  const first = register;
  /** Runs until every member has completed a write. Checks the ledger's disk after each step. */
  function runUntilAllWrite(): void {
    const waiting = new Set(members);
    let read = history.length;
    sim.run(seconds(40), () => {
      const next = sim.process(ledger).disk?.register ?? register;
      if (compareRegisters(next, register) < 0 || next.value < register.value)
        expect.fail(`the register or its token fell; ${context}`);
      register = next;
      for (; read < history.length; read += 1)
        if (history[read]?.kind === 'mutex.written') waiting.delete(history[read]?.node ?? 0);
      return waiting.size === 0;
    });
    expect([...waiting], `members without an accepted write (rejected: ${[...rejected]}); ${context}`).toEqual([]);
  }

  runUntilAllWrite();
  for (const mutex of switches) {
    const leading = () => sim.members.find((id) => stateOf(id).election.leadership.leader === id);
    sim.run(seconds(40), () => leading() !== undefined);
    const leader = leading() ?? expect.fail(`no leader; ${context}`);
    sim.process(leader).deliver({ kind: 'command', command: { kind: 'node.switch', mutex } });
    sim.run(milliseconds(200));
    runUntilAllWrite();
  }
  runUntilAllWrite();
  expect(register.value, context).toBeGreaterThan(first.value);

  const checkers = checkerOf(scenario);
  for (const event of history) {
    const read = readEvent(event, { node: event.node, cluster: roles, wallUs });
    if (read.ok) checkers.observe(event);
    else rejected.add(`event ${read.kind}: ${read.why}`);
  }
  expect([...rejected], context).toEqual([]);
  const bugs = checkers.verdicts(sim.now()).filter(isFailure);
  expect(bugs, context).toEqual([]);
  for (const id of roles.keys()) disks.set(id, sim.process(nodeId(id)).disk);
}

const five = [1, 2, 3, 4, 5];
const changes = [
  { name: 'fewer members', members: [1, 2, 3], wiped: [] },
  { name: 'one member', members: [1], wiped: [] },
  { name: 'more members', members: [...five, 6, 7], wiped: [] },
  { name: 'disjoint members', members: [6, 7, 8], wiped: [] },
  { name: 'the old leader as a device', members: [1, 2, 3], devices: [5], wiped: [] },
  { name: 'fewer members, all wiped', members: [1, 2, 3], wiped: five },
  { name: 'fewer members and a wiped ledger', members: [1, 2, 3], wiped: [ledger] },
];

describe.each([
  ['a classic election', { algorithm: 'bully', mode: 'classic' }],
  ['a safe election', { algorithm: 'bully', mode: 'safe' }],
  ['an appointed leader', { algorithm: 'bully', mode: 'classic', begins: 'manual' }],
] as const)('with %s, the ledger accepts writes again and its token never falls', (_, election) => {
  const afterSwitches = (): Disks => {
    const disks: Disks = new Map();
    deploy({ members: five, lock: 'central-lease', election, switches: ['raymond', 'central-lease'] }, disks, 0, 1);
    expect(disks.get(ledger)?.register).toMatchObject({ generation: 2, highest: { term: { node: 5 } } });
    return disks;
  };

  it.each(changes)('after a restart with $name, under every lock', ({ name: _, wiped, ...nodes }) => {
    const surviving = [...afterSwitches()].filter(([id]) => !wiped.includes(id));
    for (const lock of lockNames) deploy({ ...nodes, lock, election }, new Map(surviving), 1, 1);
  });
});

function randomDeployment(random: Random): Deployment {
  const chosen = [1, 2, 3, 4, 5, 6, 7].filter(() => pick(random, [true, false]));
  const algorithm = pick(random, ['bully', ...electionNames] as const);
  const mode = algorithm === 'bully' ? pick(random, ['classic', 'safe'] as const) : 'classic';
  // A safe election appoints no leader, so it must begin by itself.
  const begins = mode === 'safe' ? 'auto' : pick(random, ['auto', 'auto', 'manual'] as const);
  return {
    members: chosen.length === 0 ? [8] : chosen,
    lock: pick(random, lockNames),
    election: { algorithm, mode, begins },
    switches: Array.from({ length: pick(random, [0, 1, 2]) }, () => pick(random, lockNames)),
  };
}

it('the ledger recovers after each of several random changes of members, disks, election and lock', () => {
  for (let seed = 1; seed <= 15; seed += 1) {
    const random = stream(seed, 'membership');
    const disks: Disks = new Map();
    for (let round = 0; round < 4; round += 1) {
      deploy(randomDeployment(random), disks, round, seed);
      for (const id of [...disks.keys()]) if (pick(random, [true, false, false, false, false])) disks.delete(id);
    }
  }
});
