/** A special case has the faults that its description names, at the moments that the program's own steps decide. */

import { expect, it } from 'vitest';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { assignmentNames, exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { launcher, ricartAgrawala } from '../../../helpers/unit/fake.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { specialTrialsOf } from '../../../programs/special-cases.ts';

it('has special cases for each assignment with crashes', () => {
  const namesOf = (name) => specialTrialsOf(name).map(({ stage }) => stage);
  expect([...assignmentNames, ...exampleNames].map((name) => `${name}: ${namesOf(name)}`)).toMatchInlineSnapshot(`
    [
      "cristian: crashes",
      "berkeley: crashes,crashes",
      "bully: leader-dies,restarts",
      "ring: leader-dies",
      "ricart-agrawala: alone,bad-links,restarts,restarts,restarts",
      "lamport-clock: ",
      "vector-clock: ",
      "clock: crashes,crashes",
      "election: leader-dies",
      "mutex: alone,bad-links",
      "majority-election: leader-dies",
      "token-ring: alone,bad-links",
      "chang-roberts: leader-dies",
    ]
  `);
});

function describeRuns(name, launch) {
  return specialTrialsOf(name).map((trial) => {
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
    ['election', launchInProcess('solutions/ring.mjs')],
    ['chang-roberts', launchInProcess('examples/chang-roberts.mjs')],
    ['ricart-agrawala', launcher(ricartAgrawala)],
    ...['clock', 'bully', 'ricart-agrawala'].map((name) => [name, launcher(() => () => [])]),
  ];
  expect(runs.flatMap((run) => describeRuns(...run)).join('\n')).toMatchInlineSnapshot(`
    "berkeley crashes, drifts -95,-100,100: 1.002869 kill n1; passes
    berkeley crashes, drifts 100,-100,100: 15.525 kill n3 for 70; passes
    bully leader-dies, drifts -19,-68,32: 13.238 kill n3; 27.164 kill n2; passes
    bully restarts, drifts 36,-92,32: 13.831 kill n3 for 0.88165; 14.71365 elect n3; passes
    election leader-dies, drifts -19,-68,32,48,-73: 13 kill n5; 26 kill n4; passes
    chang-roberts leader-dies, drifts -19,-68,32: 13.238 kill n1; 27.164 kill n2; passes
    ricart-agrawala alone, drifts 6,55,-75: 1 enter n2; 6.5 enter n1; 12 enter n3; 17.5 enter n3; passes
    ricart-agrawala bad-links, drifts 64,14,-72: 1 enter n2; 1.040247 pause n2 for 70; 1.140247 enter n3; passes
    ricart-agrawala restarts, drifts 36,-92: 1 enter n1; 1.05 enter n2; 1.13 kill n2 for 0.02; 1.381113 enter n2; passes
    ricart-agrawala restarts, drifts 43,-18,-76: 0.9 kill n3 for 0.6; 1 enter n1; 1.2 enter n2; 1.501 enter n3; passes
    ricart-agrawala restarts, drifts -97,92,-50: 0.9 kill n1 for 0.6; 1 enter n3; 1.2 enter n2; 1.501 enter n1; passes
    clock crashes, drifts -95,-100,100: 15 kill n1; clock.precision
    clock crashes, drifts 100,-100,100: 15.525 kill n3 for 70; clock.precision
    bully leader-dies, drifts -19,-68,32: 13.238 kill n3; 27.164 kill n2; election.agreement
    bully restarts, drifts 36,-92,32: 13.831 kill n3; election.agreement
    ricart-agrawala alone, drifts 6,55,-75: 1 enter n2; 6.5 enter n1; 12 enter n3; 17.5 enter n3; mutex.progress
    ricart-agrawala bad-links, drifts 64,14,-72: 1 enter n2; mutex.progress
    ricart-agrawala restarts, drifts 36,-92: 1 enter n1; 1.05 enter n2; 1.13 kill n2 for 0.02; mutex.progress
    ricart-agrawala restarts, drifts 43,-18,-76: 0.9 kill n3 for 0.6; 1 enter n1; 1.2 enter n2; 1.501 enter n3; mutex.progress
    ricart-agrawala restarts, drifts -97,92,-50: 0.9 kill n1 for 0.6; 1 enter n3; 1.2 enter n2; 1.501 enter n1; mutex.progress"
  `);
});
