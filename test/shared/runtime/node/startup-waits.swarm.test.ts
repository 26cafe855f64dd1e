/**
 * Random starts and returns of a cluster with the live settings. No checker finds a bug, no election comes too early,
 * and every rule of the waits is reached.
 */
import { expect, it } from 'vitest';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { pick, randomInteger, stream } from '../../../../shared/core/random.ts';
import { seconds } from '../../../../shared/core/time.ts';
import { abandonedMembers } from '../../../../shared/runtime/node/node.ts';
import { defersClaim } from '../../../../shared/runtime/node/startup-waits.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';
import { isReplay, swarm } from '../../../helpers/swarm/swarm.ts';

const returnsAtMs = 50_000;

function drawRun(seed) {
  const random = stream(seed, 'waits');
  const members = Array.from({ length: randomInteger(random, 2, 6) }, (_, i) => `p${i + 1}`);
  const algorithm = pick(random, ['bully', ...electionNames]);
  const returning = random() < 0.7 ? members.at(-1) : pick(random, members);
  const others = members.filter((name) => name !== returning);
  const neverStarts = [...(others.length > 1 ? [pick(random, others)] : []), 'ledger'].filter(() => random() < 0.3);
  const startsMs = new Map(
    [...members, 'ledger']
      .filter((name) => !neverStarts.includes(name))
      .map((name) => [name, pick(random, [0, randomInteger(random, 1, 12_000)])]),
  );
  /** For how long each member does not hear the one that returns. */
  const deafMs = new Map(others.map((name) => [name, pick(random, [0, 0, randomInteger(random, 1, 6_000)])]));
  const lastStartMs = Math.max(...members.map((name) => startsMs.get(name) ?? 0));
  const timeline = [
    ...neverStarts.map((name) => `0s kill ${name}`),
    ...[...startsMs].flatMap(([name, ms]) => (ms > 0 ? `0s kill ${name} ${ms}ms` : [])),
    // The highest member may be paused when it should start the first election.
    ...(random() < 0.2 ? [`${lastStartMs + 400}ms pause ${members.at(-1)} 6s`] : []),
    `${returnsAtMs - 6_000}ms kill ${returning} 6s`,
    ...[...deafMs].flatMap(([name, ms]) => (ms > 0 ? `${returnsAtMs}ms partition ${returning}:${name} ${ms}ms` : [])),
  ];
  const fields = {
    lockstep: 5,
    seed,
    nodes: { ...Object.fromEntries(members.map((name) => [name, {}])), ledger: { role: 'ledger' } },
    election: {
      algorithm,
      mode: algorithm === 'bully' ? pick(random, ['classic', 'safe']) : 'classic',
      waitsForMembers: 'on',
      minAnswerWithin: pick(random, ['400ms', '800ms']),
    },
    mutex: { algorithm: pick(random, lockNames), think: '5s', idlePause: '200ms' },
    span: '70s',
    timeline,
  };
  const isComplete = members.every((name) => startsMs.has(name));
  const unheardMs = Math.max(...others.map((name) => (startsMs.has(name) ? deafMs.get(name) : 0)));
  return { fields, firstElectionMs: lastStartMs + (isComplete ? 0 : 15_000), returning, unheardMs };
}

/** Each rule, as a condition on one step of a member. `held` is the timer that the step has postponed. */
const rules = {
  'a silent member is not suspected': ({ held }) => held === 'heartbeat.check',
  'an election waits for a member': ({ held, after }) =>
    held === 'election.listen' && after.wait.kind === 'start' && after.wait.endedAt === undefined,
  'a member that starts extends the wait': ({ before, after }) =>
    after.wait?.kind === 'start' && after.wait.deadline > before.wait.deadline,
  'the cluster goes on without a member': ({ after }) => abandonedMembers(after).length > 0,
  'a lower member leaves the election to the highest': ({ held, after, now }) =>
    held === 'election.listen' && now > after.wait.endedAt + seconds(1),
  'a lower member starts the election, because the highest has not': ({ input, after, has, self }) =>
    input.timer === 'election.listen' &&
    has('election.started') &&
    after.wait?.missing?.size === 0 &&
    self < after.detector.member.members.length &&
    after.election.leadership.term === undefined,
  'a request waits for the ledger': ({ held, after, now }) =>
    held === 'mutex.want' && after.wait.ledger !== undefined && now > after.wait.endedAt + seconds(1),
  'the ledger is reached after the members': ({ before, after }) =>
    before.wait.ledger !== undefined && before.wait.endedAt !== undefined && after.wait.ledger === undefined,
  'a request goes ahead without the ledger': ({ after, has }) => has('mutex.requested') && after.wait?.ledger,
  'the claim of a lower leader is deferred': ({ input, after, self }) =>
    input.message?.kind === 'heartbeat.beat' && defersClaim(after.wait, self, input.from, input.message),
  'a member that does not hear the returning one is awaited': ({ input, after, self }) =>
    input.message?.suspects?.includes(self) && after.wait?.awaited?.has(input.from),
  'a member that is down is not awaited': ({ input, after, self }) =>
    input.message?.suspects?.some((id) => id !== self) && after.wait?.awaited?.size === 0,
  'an answer extends the wait': ({ before, after }) =>
    before.wait.kind === 'return' && after.wait?.deadline > before.wait.deadline && after.wait.awaited.size > 0,
  'no further member answers': ({ before, now }) => before.wait.awaited?.size > 0 && now >= before.wait.deadline,
  'the election waits for the next claim': ({ held, after }) =>
    held === 'election.listen' && after.wait.awaited?.size === 0,
  'a higher leader is followed during the wait': ({ after, has }) =>
    has('election.elected') && after.wait?.awaited?.size > 0,
  'there is no wait if any node may lead': ({ before, after }) =>
    before.wait.kind === 'start' && after.wait === undefined && after.setup.election === 'timed',
};

function observeRules(unreached, protocol) {
  function step(before, input, reading) {
    const result = protocol.step(before, input, reading);
    if (before.wait === undefined) return result;
    const { state: after, effects } = result;
    const isHeld = input.kind === 'timer' && effects.length === 1 && effects[0].after === 50_000;
    const facts = {
      ...{ before, after, input, now: reading.mono, self: before.detector.member.self },
      held: isHeld && effects[0].timer === input.timer ? input.timer : undefined,
      has: (kind) => effects.some(({ event }) => event?.kind === kind),
    };
    for (const name of unreached) if (rules[name](facts)) unreached.delete(name);
    return result;
  }
  return { ...protocol, step };
}

it('a swarm of starts and returns finds no bug, and reaches every rule of the waits', () => {
  const unreached = new Set(Object.keys(rules));
  const runSeed = (seed) => {
    const { fields, firstElectionMs, returning, unheardMs } = drawRun(seed);
    const input = JSON.stringify(fields);
    const run = runScenario(scenarioOf(fields), seed, (protocol) => observeRules(unreached, protocol));
    expect(verdictsOf(run).filter(isFailure), input).toEqual([]);
    const starts = run.history.filter(({ kind }) => kind === 'election.started');
    expect(starts[0].trueUs / 1_000, input).toBeGreaterThan(firstElectionMs);
    // On a ring, the election of another member can reach the one that returns.
    const own = starts.find(({ node, trueUs }) => `p${node}` === returning && trueUs > returnsAtMs * 1_000);
    if (own !== undefined && fields.election.algorithm === 'bully' && fields.election.mode === 'classic')
      expect(own.trueUs / 1_000, input).toBeGreaterThan(returnsAtMs + Math.min(unheardMs, 3_000));
  };
  swarm(24, runSeed, 'of-the-day');
  if (!isReplay) expect([...unreached]).toEqual([]);
});
