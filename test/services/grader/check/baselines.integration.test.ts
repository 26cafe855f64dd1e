/** `check FOLDER` without a program: the scores of the skeletons, and of a program that sends nothing. */
import { expect, it } from 'vitest';
import { createWorkspace, prototypeSource } from '../../../programs/workspace.ts';

const quickly = ['--seeds', '1', '--timeout', '60s'];

function createLab(version, fields, files = {}, variables = {}) {
  const text = JSON.stringify({ 'lockstep-assignment': version, name: 'lab', ...fields });
  return createWorkspace({ 'course/assignment.yaml': text, ...files }, variables);
}

const election = {
  workload: 'election',
  winner: 'lowest',
  stages: [
    { 'built-in': 'election/leader-dies', points: 3 },
    { name: 'own', scenario: { nodes: 2 } },
  ],
};

it('shows the points that a silent program gets in version 3, with nothing but Node', async () => {
  const { lockstep } = createLab(3, election, {}, { PATH: '' });
  const { code, out } = await lockstep('check', './course', ...quickly);
  expect(code).toBe(0);
  expect(out).toContain('The skeleton lab.mjs: 0 of 4 points\n');
  expect(out).toMatch(
    /sends nothing.*: 4 of 4 points\n {2}It passes leader-dies, own\.\n {2}Advice: .*election\.causality/,
  );
});

it('gives that program no point in version 4', async () => {
  const { out } = await createLab(4, election).lockstep('check', './course', ...quickly);
  expect(out).toMatch(/sends nothing.*: 0 of 4 points\n\n/);
});

it.each([
  ['mutex', { scenario: { nodes: 2, timeline: ['1s enter n1'] } }, 'mutex/alone'],
  ['clock', { scenario: { nodes: { n1: { offset: '5ms' }, n2: { offset: '90ms' } } } }, 'clock/offsets'],
  [
    'logical',
    { scenario: { nodes: 2, timeline: ['1s send n1 n2'] }, check: 'logical.lamport' },
    'lamport-clock/two-nodes',
  ],
])('finds a stage for %s that needs no work', async (workload, weak, sound) => {
  const { lockstep } = createLab(4, { workload, stages: [{ name: 'weak', ...weak }, { 'built-in': sound }] });
  const { out } = await lockstep('check', './course', ...quickly);
  expect(out).toMatch(/A program that .*: 1 of 2 points\n {2}It passes weak\.\n\n/);
});

const withSkeleton = { workload: 'election', skeletons: ['lab.py'], stages: [{ 'built-in': 'election/start' }] };

it.each([
  ['has the solution', prototypeSource('bully.py'), {}, /lab\.py: 1 of 1 point\n {2}It passes start\./],
  ['crashes', 'def', {}, /lab\.py: 0 of 1 point\n {2}program\.protocol: .*SyntaxError/],
  ['needs a Python that is missing', '', { PATH: '' }, /lab\.py: not run\n.*python3.*\nThe skeleton lab\.mjs: 0 of/i],
])('reports a skeleton that %s', async (_, text, variables, report) => {
  const { lockstep } = createLab(4, withSkeleton, { 'course/lab.py': text }, variables);
  expect(await lockstep('check', './course', ...quickly)).toMatchObject({
    code: 0,
    out: expect.stringMatching(report),
  });
});

it('names the folder in the replay command of a report', async () => {
  const { lockstep, read } = createLab(4, election);
  await lockstep('check', './course', '--junit', 'junit.xml', ...quickly, '--', 'python3', 'bully.py');
  expect(read('junit.xml')).toContain('lockstep check ./course --stage leader-dies');
});
