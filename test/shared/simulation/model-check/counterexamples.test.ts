/**
 * Model checking of elections, of the register, and of locks with a broken assumption. A counterexample also reproduces
 * in the simulator.
 */

import { describe, expect, it } from 'vitest';
import type { Algorithm, Mode } from '../../../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { lockMutants, mutateLock } from '../../../../shared/algorithms/locks/mutants.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { modelCheckElection } from '../../../../shared/simulation/model-check/elections.ts';
import { modelCheckLock } from '../../../../shared/simulation/model-check/locks.ts';
import { searchRegister } from '../../../../shared/simulation/model-check/register.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { runToEnd } from '../../../../shared/simulation/simulator/slices.ts';

const modelCheckRegister = (bounds) => runToEnd(searchRegister(bounds));

const bounds = { nodes: 3, crashes: 0, losses: 0, timers: 0, mostStates: 30_000 };
const noViolation = { complete: true, violation: null };

describe('every execution of an election', () => {
  it.each<[Algorithm, Mode, number]>([
    ...electionNames.map((name): [Algorithm, Mode, number] => [name, 'classic', 0]),
    ['bully', 'safe', 0],
    ['bully', 'safe', 1],
  ])('with %s (%s) and %i premature timeouts ends with one leader', (algorithm, mode, timers) =>
    expect(modelCheckElection(algorithm, mode, { ...bounds, timers })).toMatchObject(noViolation),
  );

  it('with classic Bully includes one with two leaders if a timeout is premature, which the simulator reproduces', () => {
    const {
      violation,
      timelines: [timeline = []],
    } = modelCheckElection('bully', 'classic', { ...bounds, timers: 1 });
    expect(violation).toMatchObject({ rule: 'election.one-leader', steps: expect.objectContaining({ length: 4 }) });
    const read = readScenario({
      lockstep: 1,
      name: 'two-leaders',
      nodes: { p1: null, p2: null, p3: null },
      election: { begins: 'manual' },
      delay: 'constant:1ms',
      span: '12s',
      timeline: ['2s kill p3', ...timeline],
      expect: { leaders: 2 },
    });
    const run = runScenario(read.ok ? read.scenario : expect.fail(read.errors.join('\n')));
    expect(checkRun(run).expectations).toMatchObject([{ met: true }]);
  });

  it('with a crash loses only the messages of the crashed node, so Bully fails only if the winner crashes', () => {
    const { violation } = modelCheckElection('bully', 'classic', { ...bounds, nodes: 4, crashes: 1 });
    expect(violation.rule).toBe('election.one-leader');
    expect(violation.steps.filter((step) => step.includes('crashes'))).toEqual([expect.stringMatching(/^3 /)]);
  });
});

describe('the assumptions of locks', () => {
  const lock = { ...bounds, entries: 1 };
  it("Lamport's lock needs FIFO links", () => {
    expect(modelCheckLock('lamport', { ...lock, nodes: 2, reorder: true }).violation?.rule).toBe('mutex.exclusion');
    expect(modelCheckLock('ricart-agrawala', { ...lock, nodes: 2, reorder: true })).toMatchObject(noViolation);
  });
  it("Maekawa's lock needs INQUIRE", () =>
    expect(modelCheckLock('maekawa', { ...lock, yields: false }).violation?.rule).toBe('mutex.progress'));
  it("Maekawa's lock needs Sanders' correction: a node that is displaced in a queue must be informed", () => {
    const quorums = [[1, 2, 3], [2, 3], [3]].map((ids) => ids.map(nodeId));
    const original = lockMutants.maekawa.find(({ name }) => name === 'leaves-out-the-displaced') ?? expect.fail();
    expect(modelCheckLock('maekawa', { ...lock, quorums }, mutateLock('maekawa', original)).violation).toMatchObject({
      rule: 'mutex.progress',
      steps: expect.objectContaining({ length: 8 }),
    });
    expect(modelCheckLock('maekawa', { ...lock, quorums })).toMatchObject(noViolation);
  });
  it('leases need bounded time: two nodes enter if a lease expires only for the coordinator', () => {
    expect(modelCheckLock('central-lease', { ...lock, timers: 1 }).violation?.rule).toBe('mutex.exclusion');
    expect(modelCheckLock('central-lease', lock)).toMatchObject(noViolation);
  });
});

describe('the register', () => {
  const register = { nodes: 2, crashes: 1, fencing: true, mostStates: 30_000 };
  it('loses no acknowledged update, even with several holders or a crash', () =>
    expect(modelCheckRegister(register)).toMatchObject(noViolation));
  it('loses an update without fencing', () =>
    expect(modelCheckRegister({ ...register, fencing: false }).violation?.rule).toBe('ledger.value'));
});
