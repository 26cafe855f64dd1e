/** What searches find in elections, in the register, and where locks are left without what they rest on; and that it happens again when played. */
import { describe, expect, it } from 'vitest';
import type { Algorithm, Mode } from '../../../../shared/elections/config.ts';
import { lockMutants, mutateLock } from '../../../../shared/locks/mutants.ts';
import { modelCheckElection } from '../../../../shared/model-check/elections.ts';
import { modelCheckLock } from '../../../../shared/model-check/locks.ts';
import { modelCheckRegister } from '../../../../shared/model-check/register.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import { readScenario } from '../../../../shared/scenario/file/reader.ts';
import { checkRun } from '../../../../shared/scenario/scenario.ts';
import { runScenario } from '../../../../shared/sim/run-scenario.ts';

const bounds = { nodes: 3, crashes: 0, losses: 0, timers: 0, mostStates: 30_000 };
const sound = { complete: true, violation: null };

describe('every course of an election', () => {
  it.each<[Algorithm, Mode, number]>([
    ['bully', 'classic', 0],
    ['bully', 'safe', 0],
    ['bully', 'safe', 1],
    ['ring', 'classic', 0],
    ['chang-roberts', 'classic', 0],
    ['hirschberg-sinclair', 'classic', 0],
    ['timed', 'classic', 0],
  ])('of %s (%s), in which %i time-outs are too short, ends with one leader', (algorithm, mode, timers) =>
    expect(modelCheckElection(algorithm, mode, { ...bounds, timers })).toMatchObject(sound),
  );

  it('of plain Bully elects two where a time-out outruns an answer, and does so again when it is played', () => {
    const {
      violation,
      timelines: [timeline = []],
    } = modelCheckElection('bully', 'classic', { ...bounds, timers: 1 });
    expect(violation).toMatchObject({ rule: 'election.one-leader', steps: expect.objectContaining({ length: 4 }) });
    const read = readScenario({
      lockstep: 1,
      name: 'two-leaders',
      nodes: { p1: null, p2: null, p3: null },
      election: { begins: 'when-told' },
      delay: 'constant:1ms',
      span: '12s',
      timeline: ['2s kill p3', ...timeline],
      expect: { leaders: 2 },
    });
    const run = runScenario(read.ok ? read.scenario : expect.fail(read.errors.join('\n')));
    expect(checkRun(run).expectations).toMatchObject([{ met: true }]);
  });
});

describe('what a lock rests on', () => {
  const lock = { ...bounds, entries: 1 };
  it("is the order of links for Lamport's", () => {
    expect(modelCheckLock('lamport', { ...lock, nodes: 2, reorder: true }).violation?.rule).toBe('mutex.exclusion');
    expect(modelCheckLock('ricart-agrawala', { ...lock, nodes: 2, reorder: true })).toMatchObject(sound);
  });
  it("is INQUIRE for Maekawa's", () => expect(modelCheckLock('maekawa', { ...lock, yields: false }).violation?.rule).toBe('mutex.progress'));
  it("is Sanders' correction for Maekawa's: who is displaced in a queue has to know it", () => {
    const quorums = [[1, 2, 3], [2, 3], [3]].map((ids) => ids.map(nodeId));
    const original = lockMutants.maekawa.find(({ name }) => name === 'leaves-out-the-displaced') ?? expect.fail();
    expect(modelCheckLock('maekawa', { ...lock, quorums }, mutateLock('maekawa', original)).violation).toMatchObject({
      rule: 'mutex.progress',
      steps: expect.objectContaining({ length: 8 }),
    });
    expect(modelCheckLock('maekawa', { ...lock, quorums })).toMatchObject(sound);
  });
  it('is time for leases: one that is over for the coordinator alone lets in two', () => {
    expect(modelCheckLock('central-lease', { ...lock, timers: 1 }).violation?.rule).toBe('mutex.exclusion');
    expect(modelCheckLock('central-lease', lock)).toMatchObject(sound);
  });
});

describe('the register', () => {
  const register = { nodes: 2, crashes: 1, fencing: true, mostStates: 30_000 };
  it('loses no update that was told, whoever believes to be inside, also where it crashes', () =>
    expect(modelCheckRegister(register)).toMatchObject(sound));
  it('loses one without fencing', () => expect(modelCheckRegister({ ...register, fencing: false }).violation?.rule).toBe('ledger.value'));
});
