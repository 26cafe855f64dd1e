/** What a lecturer's stage can require: each check passes the right algorithm, and fails the one that it is meant for. */

import { describe, expect, it } from 'vitest';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { berkeley, bully, cristian, launcher, ricartAgrawala, send } from '../../../helpers/unit/fake.ts';
import { centralLock, changRoberts, edited, follow } from '../../../helpers/unit/variants.ts';
import { silentPrograms } from '../../../helpers/unit/wrong-algorithms.ts';
import { launchInProcess } from '../../../programs/examples.ts';

function read(workload, stage, version = 2) {
  const winner = workload === 'election' ? 'winner: highest\n' : '';
  const text = `lockstep-assignment: ${version}\nname: lab\nworkload: ${workload}\n${winner}stages: [{ name: own, ${stage} }]`;
  return readAssignmentFolder(new Map([['assignment.yaml', text]]));
}

/** The first failure, if there is one. */
function play(workload, stage, launch, version = 2) {
  const { assignment, error } = read(workload, stage, version);
  expect(error).toBeUndefined();
  return trialsOf(assignment, assignment.stages[0])
    .values()
    .map((trial) => runTrial({ ...trial, repeat: false }, launch).failure)
    .find((failure) => failure !== undefined);
}

const median = launchInProcess('should-pass/berkeley-in-turn.mjs');
const raymond = launchInProcess('should-pass/raymond.mjs');
const tokenRing = launchInProcess('examples/token-ring.mjs');
const lastComesFirst = launcher(centralLock((queue) => queue.pop()));
const clocks = (first) =>
  `seeds: 1, scenario: { nodes: { n1: { offset: ${first} }, n2: { offset: 100ms }, n3: { offset: 50ms } } }`;
const crowd = 'seeds: 4, built-in: mutex/crowd';

describe.each([
  ['clock.leader', 'clock', clocks('400ms'), [launcher(cristian)], launcher(berkeley)],
  ['clock.mean', 'clock', clocks('400ms'), [launcher(berkeley)], median],
  ['clock.median', 'clock', clocks('1h'), [median], launcher(berkeley)],
  ['mutex.order', 'mutex', crowd, [launcher(ricartAgrawala), launcher(centralLock())], lastComesFirst],
  ['mutex.no-coordinator', 'mutex', crowd, [launcher(ricartAgrawala), raymond, tokenRing], launcher(centralLock())],
  ['ring.neighbours', 'mutex', crowd, [tokenRing], launcher(ricartAgrawala)],
])('%s in a stage for %s', (invariant, workload, scenario, right, wrong) => {
  const stage = `${scenario}, check: ${invariant}`;

  it('passes the algorithms that have the property', () => {
    for (const launch of right) expect(play(workload, stage, launch)?.message).toBeUndefined();
  });

  it('fails one that lacks it', () => expect(play(workload, stage, wrong)?.invariant).toBe(invariant));
});

it('finds no unfair entry of Ricart and Agrawala on bad links, or after restarts', () => {
  for (const stage of ['mutex/bad-links', 'ricart-agrawala/restarts'])
    expect(play('mutex', `built-in: ${stage}, check: mutex.order`, launcher(ricartAgrawala))?.message).toBeUndefined();
});

it.each([
  ['scenario: { timeline: [5s kill n5] }', 'a fault may move the common time'],
  ['scenario: { loss: 10% }', 'a fault may move the common time'],
  ['built-in: clock/crashes', 'needs a scenario'],
])('refuses to require the mean with %s', (stage, text) => {
  expect(read('clock', `${stage}, check: clock.mean`).error).toContain(text);
});

it('checks election.causality in a built-in stage of election only in version 1, or on request', () => {
  const invariantOf = (more, version) =>
    play('election', `built-in: election/start${more}`, launcher(silentPrograms.election), version)?.invariant;
  expect([invariantOf('', 1), invariantOf('', 2), invariantOf(', check: election.causality', 2)]).toEqual([
    'election.causality',
    undefined,
    'election.causality',
  ]);
});

describe('a ring', () => {
  const stageWith = (fields, vary = '') =>
    `scenario: { ${fields} }, ${vary} check: [election.highest, ring.round, ring.neighbours]`;
  const shuffled = stageWith('election: { ring: shuffled }, timeline: [12s kill $n]', 'vary: { nodes: 3..6 },');
  const readsRing = launchInProcess('should-pass/ring-rounds.mjs');

  /** Compares no ids but its own and its successor's: the node before the step down takes itself for the highest. */
  const findsStepDown = (id) => {
    let next;
    return ({ type, ring, nodes, message }) => {
      const order = ring ?? nodes;
      next ??= order[(order.indexOf(id) + 1) % order.length];
      const winner = type === 'init' && next < id ? id : message?.winner;
      if (winner === undefined || (type === 'message' && winner === id)) return [];
      return [follow(winner), send(next, 'elected', { winner })];
    };
  };

  it.each([shuffled, stageWith('election: { ring: [n3, n1, n5, n2, n4] }')])('has the order of %s', (stage) => {
    expect(play('election', stage, readsRing)?.message).toBeUndefined();
    expect(play('election', stage, launcher(changRoberts))?.invariant).toMatch(/^ring\./);
  });

  it('catches an election that compares no ids only if it is shuffled', () => {
    expect(play('election', stageWith(''), launcher(findsStepDown))).toBeUndefined();
    const failure = play('election', stageWith('election: { ring: shuffled }'), launcher(findsStepDown));
    const { invariant, scenario } = shrinkFailure(failure, launcher(findsStepDown));
    expect([invariant, scenario.election.ring.toSorted()]).toEqual(['election.highest', [1, 2, 3]]);
  });

  it('is complete although a link is slow for a while', () => {
    const stage = stageWith('timeline: ["11s delay n2:n3 constant:30ms --for 3s", 12s kill n5]');
    expect(play('election', stage, launcher(changRoberts), 1)?.message).toBeUndefined();
  });
});

describe('a crash during a commanded election', () => {
  const stageWith = (line) =>
    `seeds: 1, scenario: { election: { begins: manual }, timeline: [12s kill n5, 13s elect n1, ${line}] }`;
  const waitsForEver = edited(bully, { action: (each) => (each.name === 'retry' ? [] : [each]) });

  it.each(['13.02s kill n2', '13.02s kill n4', '15s kill n4'])('passes Bully: %s', (line) => {
    expect(play('election', stageWith(line), launcher(bully))?.message).toBeUndefined();
  });

  it('passes a ring that the crash changes', () => {
    const stage = `${stageWith('13.025s kill n2')}, check: [election.highest, ring.round, ring.neighbours]`;
    expect(play('election', stage, launcher(changRoberts))?.message).toBeUndefined();
  });

  it('fails a Bully that waits for the crashed node', () => {
    expect(play('election', stageWith('13.05s kill n4'), launcher(waitsForEver))?.message).toMatch(
      /^10 s after n4 crashed, n1 still follows n5/,
    );
  });

  it('is refused once the time for the election is over', () => {
    expect(read('election', stageWith('24s kill n2')).error).toContain('add an elect after it');
  });
});
