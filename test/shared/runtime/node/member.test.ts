/**
 * A node never throws, whatever valid messages and timers it gets, in any order and from any other node. It reports a
 * message for a protocol that it does not run as ignored. The transport guarantees that no message comes from the node
 * itself, which `test/services/node/hostile.integration.test.ts` checks.
 */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../shared/algorithms/clocks/cristian/cristian.ts';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { type Input, nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, type RawTime } from '../../../../shared/core/time.ts';
import { type Choice, type Node, type NodeConfig, node, type Role } from '../../../../shared/runtime/node/node.ts';
import { messages } from '../../../../shared/runtime/wire/messages.ts';
import { arbitrary } from '../../../helpers/fuzz/arbitrary.ts';
import { Bench, member, reading, term } from '../../../helpers/unit/bench.ts';

const self = nodeId(3);
const members = [1, 2, 3, 4].map(nodeId);
const config = (role: Role, choice: Partial<Choice> = {}): NodeConfig => ({
  role,
  clock: choice.clock ?? 'berkeley',
  election: { ...electionDefaults, algorithm: choice.election ?? 'bully', mode: choice.mode ?? 'classic' },
  cristian,
  berkeley,
  mutex: { ...mutexDefaults, algorithm: choice.mutex ?? 'central', ledger: nodeId(103) },
});

const message = fc.oneof(...Object.values(messages).map((schema) => arbitrary(schema))) as fc.Arbitrary<
  Node['message']
>;
const departed = fc.integer() as unknown as fc.Arbitrary<RawTime>;
const from = fc.constantFrom(...members.filter((id) => id !== self), nodeId(101), nodeId(103));
const command = fc.constantFrom<Node['command']>(
  { kind: 'election.call' },
  { kind: 'mutex.enter' },
  { kind: 'node.switch', clock: 'cristian' },
);

type TimedInput = { readonly after: number } & ({ readonly input: Input<Node> } | { readonly timer: number });
const timedInput: fc.Arbitrary<TimedInput> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      after: fc.nat(50),
      input: fc.record({ kind: fc.constant('message' as const), from, message, departed }),
    }),
  },
  { weight: 3, arbitrary: fc.record({ after: fc.nat(500), timer: fc.nat() }) },
  {
    weight: 1,
    arbitrary: fc.record({ after: fc.nat(5), input: fc.record({ kind: fc.constant('command' as const), command }) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      after: fc.nat(5),
      input: fc.record({ kind: fc.constant('undelivered' as const), to: from, message }),
    }),
  },
);

/** Applies the inputs to a node. A `timer` entry fires one of the timers that the node has set. */
function runInputs(of: NodeConfig, inputs: readonly TimedInput[]): void {
  const protocol = node(of);
  const armed = new Set<Node['timer']>();
  let at = 0;
  let { state, effects } = protocol.start(member(self, members), reading(at));
  for (const next of inputs) {
    for (const e of effects) if (e.kind === 'set-timer') armed.add(e.timer);
    for (const e of effects) if (e.kind === 'clear-timer') armed.delete(e.timer);
    at += milliseconds(next.after);
    const timer = 'timer' in next ? [...armed][next.timer % Math.max(1, armed.size)] : undefined;
    if ('timer' in next && timer === undefined) continue;
    if (timer !== undefined) armed.delete(timer);
    const input: Input<Node> = 'input' in next ? next.input : { kind: 'timer', timer: timer as Node['timer'] };
    ({ state, effects } = protocol.step(state, input, { ...reading(at), lamport: at }));
  }
}

const inputSequences = fc.array(timedInput, { minLength: 5, maxLength: 60 });

it('classic Bully ignores a vote request', () => {
  const bench = new Bench<Node>(node(config('member')), member(self, members));
  bench.receive(nodeId(1), { kind: 'bully.propose', term: term(nodeId(1), 7) }, 1);
  expect(bench.event('node.ignored')).toMatchObject({ message: 'bully.propose' });
  expect(bench.event('election.started')).toBeUndefined();
});

it('ignores a leader of an older term before the clock algorithm sees its message', () => {
  const bench = new Bench<Node>(node(config('member')), member(self, members));
  const poll = (number: number) =>
    ({ kind: 'berkeley.poll', term: term(nodeId(4), 7, number), round: 1, probe: 0 }) as const;
  bench.receive(nodeId(4), { kind: 'bully.coordinator', term: term(nodeId(4), 7, 2) }, 1);
  bench.receive(nodeId(4), poll(1), 2);
  expect(bench.events).toEqual([
    { kind: 'election.stale', from: 4, message: 'berkeley.poll', term: term(nodeId(4), 7, 1) },
  ]);
  expect(bench.sent).toEqual([]);
  bench.receive(nodeId(4), poll(2), 3);
  expect(bench.sent.map(({ message: { kind } }) => kind)).toEqual(['berkeley.report']);
});

describe('no message makes a node throw', () => {
  it.each(lockNames)('with the lock %s', async (mutex) => {
    await fc.assert(
      fc.property(inputSequences, (inputs) => runInputs(config('member', { mutex }), inputs)),
      { numRuns: 150 },
    );
  });
  it.each<Partial<Choice>>([
    { mode: 'safe' },
    ...electionNames.filter((name) => name !== 'bully').map((election) => ({ election })),
    { clock: 'cristian' },
  ])('if a member runs %o', async (choice) => {
    await fc.assert(
      fc.property(inputSequences, (inputs) => runInputs(config('member', choice), inputs)),
      { numRuns: 150 },
    );
  });
  it.each<Role>(['device', 'ledger'])('if the node is a %s', async (role) => {
    await fc.assert(
      fc.property(inputSequences, (inputs) => runInputs(config(role), inputs)),
      { numRuns: 150 },
    );
  });
});

describe('a message of another lock', () => {
  it.each(['mutex.locate', 'raymond.token', 'maekawa.inquire'] as const)('%s is ignored', async (kind) => {
    const protocol = node(config('member'));
    const { state } = protocol.start(member(self, members), reading(0));
    const [sample] = (await fc.sample(arbitrary(messages[kind]), { numRuns: 1, seed: 1 })) as Node['message'][];
    const message = { ...(sample as Node['message']), setup: 0 };
    const { effects } = protocol.step(
      state,
      { kind: 'message', from: nodeId(1), message, departed: 4 as RawTime },
      reading(5),
    );
    expect(effects).toEqual([{ kind: 'emit', event: { kind: 'node.ignored', message: kind, from: 1 } }]);
  });
});
