/** Programs for the special cases of the stages: wrong ones that a case must find, and unusual ones that it must not. */

import { loadAssignment } from '../../services/grader/check/assignment.ts';
import { trialsOf } from '../../shared/teaching/assignments/stage-trials.ts';
import { findSpecialCase } from '../../shared/teaching/assignments/stages/special-cases.ts';
import type { Trial } from '../../shared/teaching/assignments/types.ts';

type Edit = readonly [text: string, replacement: string];

/** The files are in `subtle-bugs/`. */
export const aimedBugs: readonly (readonly [assignment: string, file: string, stage: string, invariant: string])[] = [
  ['berkeley', 'berkeley-old-readings.mjs', 'crashes', 'clock.precision'],
  ['bully', 'bully-follows-lower.mjs', 'restarts', 'election.highest'],
  ['cristian', 'cristian-first-server.mjs', 'crashes', 'clock.precision'],
  ['cristian', 'cristian-stays-server.mjs', 'crashes', 'clock.precision'],
  ['majority-election', 'majority-election-own-vote-not-stored.mjs', 'stored-vote', 'election.terms'],
  ['mutex', 'mutex-idle-holder.mjs', 'alone', 'mutex.progress'],
  ['mutex', 'mutex-lease.mjs', 'bad-links', 'mutex.exclusion'],
  ['ricart-agrawala', 'ricart-agrawala-keeps-deferred.mjs', 'restarts', 'mutex.permission'],
  ['ricart-agrawala', 'ricart-agrawala-repeats-with-clock.mjs', 'restarts', 'mutex.progress'],
  ['ring', 'ring-last-survivor.mjs', 'leader-dies', 'election.agreement'],
  ['ring', 'ring-leader-variable-fixed.mjs', 'leader-dies', 'election.agreement'],
  ['election', 'ring-leader-variable-fixed.mjs', 'leader-dies', 'election.agreement'],
];

const mendedLock = [
  'subtle-bugs/ricart-agrawala-repeats-with-clock.mjs',
  ['stamp: this.lamport', 'stamp: this.stamp'],
] as const;

/** Fixes the idle holder for the requests for which `condition` holds. */
export const answeringHolder = (condition: string) =>
  [
    'subtle-bugs/mutex-idle-holder.mjs',
    [
      'this.seen[peer] = number;',
      `this.seen[peer] = number; if (this.token && !this.isInside && ${condition}) this.passOn();`,
    ],
  ] as const;

export const unusualPrograms: readonly (readonly [assignment: string, what: string, path: string, ...Edit[]])[] = [
  ['bully', 'slow timers', 'solutions/bully.mjs', ['ok: 0.1, coordinator: 0.5', 'ok: 2, coordinator: 4.5']],
  [
    'bully',
    'the shortest timers',
    'solutions/bully.mjs',
    ['ok: 0.1, coordinator: 0.5', 'ok: 0.031, coordinator: 0.08'],
  ],
  [
    'bully',
    'a wait of 10 s for the coordinator, which any suspicion ends',
    'solutions/bully.mjs',
    ['ok: 0.1, coordinator: 0.5', 'ok: 1, coordinator: 10'],
    ['if (peer === this.leader) this.onElect();', 'this.awaited = null; this.onElect();'],
  ],
  [
    'bully',
    'a highest node that wins at once',
    'solutions/bully.mjs',
    ["this.waitFor('ok');", "this.waitFor('ok'); if (this.id === this.nodes.at(-1)) this.onTimer();"],
  ],
  [
    'ring',
    'a wait of 4 s before an election',
    'solutions/ring.mjs',
    [
      'if (peer === this.leader) this.onElect();',
      "if (peer === this.leader) this.setTimer('wait', 4); } onTimer() { this.onElect();",
    ],
  ],
  ['cristian', 'a period of 14 s', 'solutions/cristian.mjs', ['period = 2', 'period = 14']],
  ['cristian', 'a period of 50 ms', 'solutions/cristian.mjs', ['period = 2', 'period = 0.05']],
  [
    'berkeley',
    'slow rounds',
    'solutions/berkeley.mjs',
    ['period = 3', 'period = 9'],
    ['timeout = 0.25', 'timeout = 2'],
  ],
  [
    'berkeley',
    'half of each correction',
    'solutions/berkeley.mjs',
    ['period = 3', 'period = 1'],
    ['this.adjust(by)', 'this.adjust(by / 2)'],
  ],
  ['mutex', 'a token that rests until it is asked for', ...answeringHolder('true')],
  ['mutex', 'a node that asks every 10 ms', 'should-pass/mutex-polls.mjs'],
  ['mutex', 'a node that asks every 3 ms', 'should-pass/mutex-polls.mjs', ['0.01', '0.003']],
  ['ricart-agrawala', 'a tie that the higher id wins', ...mendedLock, ['this.id < peer', 'this.id > peer']],
  ['ricart-agrawala', 'a clock that starts anywhere', ...mendedLock, ['lamport = 0', 'lamport = 100 * this.id']],
  [
    'majority-election',
    'slow timers',
    'examples/majority-election.mjs',
    ['1 + Math.random()', '2 + 2 * Math.random()'],
  ],
  ['token-ring', 'a long rest', 'examples/token-ring.mjs', ['0.05', '0.4']],
];

/** The special cases of a check from `firstSeed`, without the ordinary runs. */
export function specialTrialsOf(name: string, firstSeed = 1): readonly Trial[] {
  const assignment = loadAssignment(name);
  return assignment.stages
    .flatMap((stage) => trialsOf(assignment, stage, { firstSeed }))
    .filter(findSpecialCase)
    .map((trial) => ({ ...trial, isSpecialCase: true, repeat: false }));
}
