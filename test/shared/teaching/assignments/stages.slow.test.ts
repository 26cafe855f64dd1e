/** A further run has the faults that its description names, at the moments that the program's own steps decide. */
import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/lab/check/assignment.ts';
import { runTrial, trialsOf } from '../../../../shared/teaching/assignments/index.ts';
import { furtherRunsOf } from '../../../../shared/teaching/assignments/stages/further-runs.ts';
import { assignmentNames, exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { launcher, ricartAgrawala } from '../../../helpers/unit/fake.ts';
import { launchInProcess } from '../../../programs/examples.ts';

it('has further runs for each assignment with crashes', () => {
  const namesOf = (name) => furtherRunsOf(loadAssignment(name)).map((run) => run.name);
  expect([...assignmentNames, ...exampleNames].map((name) => `${name}: ${namesOf(name)}`)).toMatchInlineSnapshot(`
    [
      "cristian: leader-changes",
      "berkeley: follower-dies,leader-changes",
      "bully: last-node,leader-returns,unnoticed-crash",
      "ring: last-node",
      "ricart-agrawala: lone-request,long-pause,waiter-restarts,repeated-request",
      "lamport-clock: ",
      "vector-clock: ",
      "clock: follower-dies,leader-changes",
      "election: two-leaders-die",
      "mutex: lone-request,long-pause",
      "majority-election: candidate-restarts",
      "token-ring: lone-request,long-pause",
      "chang-roberts: last-node",
    ]
  `);
});

function describeRuns(name, launch) {
  const assignment = loadAssignment(name);
  const trials = furtherRunsOf(assignment).flatMap((run) => trialsOf(assignment, run));
  return trials.map((trial) => {
    let passed;
    const { failure } = runTrial(trial, launch, { onPass: (played) => (passed = played) });
    const { timeline, nodes } = (failure ?? passed).run.scenario;
    const entries = timeline.map(
      ({ at, verb, node, sides, lasts }) =>
        `${at / 1e6} ${verb} ${node ?? sides.join('/')}${lasts ? ` for ${lasts / 1e6}` : ''}`,
    );
    return `${name} ${trial.stage}, drifts ${nodes.map(({ drift }) => Math.round(drift))}: ${[...entries, failure?.invariant ?? 'passes'].join('; ')}`;
  });
}

it('aims its faults at the steps of a program, and is also played for one that takes none', () => {
  const runs = [
    ['berkeley', launchInProcess('solutions/berkeley.mjs')],
    ['bully', launchInProcess('solutions/bully.mjs')],
    ['bully', launchInProcess('should-warn/bully-no-second-timeout.mjs')],
    ['election', launchInProcess('solutions/ring.mjs')],
    ['chang-roberts', launchInProcess('examples/chang-roberts.mjs')],
    ['majority-election', launchInProcess('should-warn/majority-election-own-vote-not-stored.mjs')],
    ['ricart-agrawala', launcher(ricartAgrawala)],
    ...['clock', 'bully', 'ricart-agrawala'].map((name) => [name, launcher(() => () => [])]),
  ];
  expect(runs.flatMap((run) => describeRuns(...run)).join('\n')).toMatchInlineSnapshot(`
    "berkeley follower-dies, drifts -95,-100,100: 1.002869 kill n1; passes
    berkeley leader-changes, drifts 100,-100,100: 15.169 kill n3 for 70; passes
    bully last-node, drifts 45,-66,75: 13.706 kill n3; 27.509 kill n2; passes
    bully leader-returns, drifts 99,-4,1: 13.135 kill n3 for 0.829004; 13.965004 elect n3; passes
    bully unnoticed-crash, drifts -22,-95,-38: 13.71 kill n3; 14.71 elect n1; passes
    bully last-node, drifts 45,-66,75: 13.706 kill n3; 27.509 kill n2; passes
    bully leader-returns, drifts 99,-4,1: 13.135 kill n3 for 0.929005; 14.065005 elect n3; passes
    bully unnoticed-crash, drifts -22,-95,-38: 13.71 kill n3; 14.71 elect n1; 14.722001 kill n2; election.agreement
    election two-leaders-die, drifts 11,2,97,-33,77: 13 kill n5; 26 kill n4; passes
    chang-roberts last-node, drifts 45,-66,75: 13.706 kill n1; 27.509 kill n2; passes
    majority-election candidate-restarts, drifts -58,-92,-33: 13 partition n3/n1,n2 for 0.1; 13 elect n1; 13.025 partition n2/n1,n3 for 2; 13.025 kill n1 for 0.05; 13.15 elect n3; election.terms
    ricart-agrawala lone-request, drifts 45,-31,-59: 1 enter n2; 6.5 enter n1; 12 enter n3; 17.5 enter n3; passes
    ricart-agrawala long-pause, drifts 76,92,18: 1 enter n2; 1.040247 pause n2 for 70; 1.140247 enter n3; passes
    ricart-agrawala waiter-restarts, drifts -47,-100: 1 enter n1; 1.05 enter n2; 1.13 kill n2 for 0.02; 1.379314 enter n2; passes
    ricart-agrawala repeated-request, drifts 69,-42,53: 0.9 kill n3 for 0.6; 1 enter n1; 1.2 enter n2; 1.501 enter n3; passes
    ricart-agrawala repeated-request, drifts 52,-48,33: 0.9 kill n1 for 0.6; 1 enter n3; 1.2 enter n2; 1.501 enter n1; passes
    clock follower-dies, drifts -95,-100,100: 15 kill n1; clock.precision
    clock leader-changes, drifts 100,-100,100: 15.169 kill n3 for 70; clock.precision
    bully last-node, drifts 45,-66,75: 13.706 kill n3; 27.509 kill n2; election.agreement
    bully leader-returns, drifts 99,-4,1: 13.135 kill n3; election.agreement
    bully unnoticed-crash, drifts -22,-95,-38: 13.71 kill n3; 14.71 elect n1; election.agreement
    ricart-agrawala lone-request, drifts 45,-31,-59: 1 enter n2; 6.5 enter n1; 12 enter n3; 17.5 enter n3; mutex.progress
    ricart-agrawala long-pause, drifts 76,92,18: 1 enter n2; mutex.progress
    ricart-agrawala waiter-restarts, drifts -47,-100: 1 enter n1; 1.05 enter n2; 1.13 kill n2 for 0.02; mutex.progress
    ricart-agrawala repeated-request, drifts 69,-42,53: 0.9 kill n3 for 0.6; 1 enter n1; 1.2 enter n2; 1.501 enter n3; mutex.progress
    ricart-agrawala repeated-request, drifts 52,-48,33: 0.9 kill n1 for 0.6; 1 enter n3; 1.2 enter n2; 1.501 enter n1; mutex.progress"
  `);
});
