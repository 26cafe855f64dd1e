/**
 * What a student is told about typical mistakes: the hint, the marked steps, and the steps of the trace. The oracle checks
 * that each hint is true. The record shows when one says less, or marks other steps: run vitest with `--update`, and read
 * the diff.
 */

import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { bully, cristian, launcher, ricartAgrawala, send, timer } from '../../../helpers/unit/fake.ts';
import { centralLock, changRoberts, edited, follow } from '../../../helpers/unit/variants.ts';
import { exampleBugs, launchInProcess } from '../../../programs/examples.ts';
import { findFalseStatements } from '../../../programs/hint-oracle.ts';
import { mistakes } from '../../../programs/mistakes.ts';

const changing = (create, action) => launcher(edited(create, { action }));
const dropping = (create, isDropped) => changing(create, (...args) => (isDropped(...args) ? [] : [args[0]]));
const on = (wanted, act) =>
  launcher(
    (id) =>
      ({ type }) =>
        type === wanted ? act(id) : [],
  );
const idle = launcher(() => () => []);
const enter = { type: 'enter' };
const reenters = launcher(
  () =>
    ({ type }) =>
      ['want', 'release'].includes(type) ? [enter] : [],
);
const isReply = ({ message }) => message?.type === 'reply';

function silentAfterRestart(id) {
  let handle;
  return (line) => {
    handle ??= line.clock > 5e6 ? () => [] : bully(id);
    return handle(line);
  };
}

const programs = {
  'the lab sheet': mistakes.map(({ assignment, name, edits, failed }) => [
    assignment,
    failed.split(' ')[0],
    name,
    launchInProcess(`solutions/${assignment}.mjs`, ...edits),
  ]),
  examples: exampleBugs.map(([name, bug, stage, , edit]) => [
    name,
    stage,
    bug,
    launchInProcess(`examples/${name}.mjs`, edit),
  ]),
  locks: [
    ['alone', 'does nothing', idle],
    ['alone', 'waits for a long timer', on('want', () => [timer('wait', 60)])],
    ['alone', 'enters unasked', on('init', () => [enter])],
    ['alone', 'enters again when it leaves', reenters],
    ['crowd', 'enters at once', on('want', () => [enter])],
    [
      'crowd',
      'enters at each reply',
      launcher((id) => {
        const handle = ricartAgrawala(id);
        return (line) => (isReply(line) ? [enter] : handle(line));
      }),
    ],
    ['crowd', 'enters at once, and when it leaves', reenters],
    ['alone', 'sends too many types of message for a list', on('want', () => [...'abcd'].map((type) => send(3, type)))],
    ['alone', 'never replies', dropping(ricartAgrawala, isReply)],
    ['crowd', 'never enters', dropping(ricartAgrawala, ({ type }) => type === 'enter')],
    ['crowd', 'sends nothing when it leaves', dropping(ricartAgrawala, (_, { type }) => type === 'release')],
    [
      'crowd',
      'forgets the highest waiting node',
      dropping(ricartAgrawala, ({ to }, { type }) => type === 'release' && to >= 3),
    ],
    [
      'busy',
      'forgets the lowest waiting node',
      dropping(ricartAgrawala, ({ to }, { type }) => type === 'release' && to === 1),
    ],
    ['alone', 'does not release the coordinator', dropping(centralLock(), (_, { type }) => type === 'release')],
    ['restarts', 'does not ask again', dropping(ricartAgrawala, (_, { type }) => type === 'reset')],
    ['crowd', 'does not clear its flags', launchInProcess('hints/ra-flags-stay.mjs')],
    ['busy', 'serves the newest request', launcher(centralLock((queue) => queue.pop()))],
    ['messages', 'asks only a coordinator', launcher(centralLock())],
    [
      'messages',
      'sends more messages',
      changing(ricartAgrawala, (one) => (isReply(one) ? [one, send(one.to, 'again')] : [one])),
    ],
  ].map((row) => ['ricart-agrawala', ...row]),
  others: [
    ['bully', 'start', 'does nothing', idle],
    ['bully', 'start', 'never follows', dropping(bully, ({ type }) => type === 'leader')],
    ['bully', 'start', 'does not follow itself', dropping(bully, (action, _, id) => action.id === id)],
    ['bully', 'start', 'tells nobody', dropping(bully, ({ message }) => message?.type === 'coordinator')],
    ['bully', 'one-notices', 'ignores the command', dropping(bully, (_, { type }) => type === 'elect')],
    ['bully', 'successor-dies', 'does not try again', dropping(bully, ({ name }) => name === 'retry')],
    ['bully', 'restarts', 'is silent after a restart', launcher(silentAfterRestart)],
    [
      'bully',
      'leader-dies',
      'only gives up its leader',
      changing(bully, (one, { type }) => [type === 'suspect' ? follow(null) : one]),
    ],
    ['bully', 'messages', 'uses a ring', launcher(changRoberts)],
    ['ring', 'messages', 'uses no ring', launcher(bully)],
    ['election', 'start', 'follows itself', on('init', (id) => [follow(id)])],
    ['election', 'start', 'follows its neighbour', on('init', (id) => [follow((id % 3) + 1)])],
    ['election', 'leader-dies', 'always follows n1', launcher(() => () => [follow(1)])],
    ['majority-election', 'all', 'names no term', on('init', () => [follow(1)])],
    [
      'majority-election',
      'all',
      'counts its terms down',
      launcher(
        (id) =>
          ({ step }) =>
            id === 2 ? [{ ...follow(1), term: 100 - step }, timer('next', 1)] : [],
      ),
    ],
    [
      'cristian',
      'slow-links',
      'claims no error',
      changing(cristian, (one) => [one.type === 'adjust' ? { ...one, bound: 0 } : one]),
    ],
    ...[-1, 0.1, 2].map((factor) => [
      'cristian',
      'offsets',
      `adjusts by ${factor} times the offset`,
      changing(cristian, (one) => [
        one.type === 'adjust' ? { ...one, by: Math.round(one.by * factor), bound: null } : one,
      ]),
    ]),
    ['berkeley', 'offsets', 'takes no average', launcher(cristian)],
  ],
};

function fail(name, stageName, launch) {
  const assignment = loadAssignment(name);
  const stage = assignment.stages.find((each) => [each.name, 'all'].includes(stageName));
  const trials = trialsOf(assignment, stage).values();
  return trials.map((trial) => runTrial({ ...trial, repeat: false }, launch).failure).find(Boolean);
}

function describeFailure({ message, hint, secret, steps, shown, nodes }) {
  const marks = steps.flatMap(({ role, node, input }, i) => (role ? `${role} = ${i} (n${node} ${input.type})` : []));
  const runs = [...Map.groupBy(shown, (position, i) => position - i).values()];
  return [
    message,
    `hint: ${hint}`,
    ...(secret.hint === hint ? [] : [`secret: ${secret.hint}`]),
    `about ${nodes}; marks ${marks.join(', ')}; shows ${runs.map((run) => [...new Set([run[0], run.at(-1)])].join('-'))}`,
  ];
}

it.each(Object.keys(programs))('explains the mistakes in %s', async (group) => {
  const reports = programs[group].map(([name, stage, mistake, launch]) => {
    const title = `${name}, a program that ${mistake}`;
    const failure = fail(name, stage, launch);
    expect(failure, title).toBeDefined();
    expect.soft(findFalseStatements(failure), title).toEqual([]);
    return `${[title, ...describeFailure(failure)].join('\n  ')}\n`;
  });
  await expect(reports.join('')).toMatchFileSnapshot(`../../../golden/hints/${group.replaceAll(' ', '-')}.txt`);
});
