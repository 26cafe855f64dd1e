/** The rules of an assignment: which stages check them, and what the students' instructions say about them. */
import { describe, expect, it } from 'vitest';
import { readStarterFile } from '../../../../services/grader/check/assignment.ts';
import { taskOf } from '../../../../services/starter/kit.ts';
import { readBuiltIn } from '../../../../shared/teaching/assignments/catalogue.ts';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { studentsCopyOf } from '../../../../shared/teaching/assignments/folder/writer.ts';
import { requirementsOf } from '../../../../shared/teaching/assignments/requirements.ts';
import { builtInStages } from '../../../../shared/teaching/assignments/stages/built-in.ts';
import { assignmentNames } from '../../../../shared/teaching/assignments/types.ts';

const folderOf = (version, fields) =>
  new Map([['assignment.yaml', JSON.stringify({ 'lockstep-assignment': version, name: 'lab', ...fields })]]);

function read(files) {
  const result = readAssignmentFolder(files);
  return result.ok ? result : expect.fail(result.error);
}

const taskIn = (files) => taskOf(read(files).assignment, 'python', readStarterFile);
const rulesIn = (files) => read(files).assignment.stages.map(({ rules }) => requirementsOf(rules));

describe('a built-in stage, a scenario, and a scenario with a check', () => {
  const stages = [
    { 'built-in': 'election/start' },
    { name: 'plain', scenario: {} },
    { name: 'more', scenario: {}, check: 'election.terms' },
  ];
  const rulesFor = (version, more = {}) => rulesIn(folderOf(version, { workload: 'election', stages, ...more }));
  const [agreement, causality, terms] = ['election.agreement', 'election.causality', 'election.terms'];

  it('all check the defaults', () =>
    expect(rulesFor(4)).toEqual([
      [agreement, causality],
      [agreement, causality],
      [agreement, causality, terms],
    ]));

  it("all check the assignment's list in place of the defaults", () =>
    expect(rulesFor(4, { check: agreement })).toEqual([[agreement], [agreement], [agreement, terms]]));

  it.each([2, 3])('in version %i have no common rules, and require no messages', (version) =>
    expect(rulesFor(version)).toEqual([[agreement], [agreement], [terms]]),
  );
});

it.each(assignmentNames)("adds nothing to the stages of %s, so that a program's mark stays", (name) => {
  expect(readBuiltIn(name).stages.flatMap(({ rules }) => rules.invariants)).toEqual([]);
});

it('names the stages of a rule that not all stages check', () => {
  const task = taskOf(readBuiltIn('ring'), 'python', readStarterFile);
  expect(task).toContain('| `ring.round` | In each election');
  expect(task).toContain('| `ring.neighbours` | Only in `messages`: ');
});

it.each(['highest', 'lowest'])('states that the %s id wins, although only agreement is checked', (winner) => {
  const fields = { workload: 'election', winner, stages: [{ 'built-in': 'election/start' }] };
  expect(taskIn(folderOf(3, fields))).toContain(`The running node with the ${winner} id must win.`);
});

describe('a hidden stage', () => {
  const secret = { name: 'secret', description: 'A secret.', hidden: true, scenario: { timeline: ['17s kill n2'] } };
  const withSecret = (version, more) =>
    folderOf(version, {
      workload: 'election',
      stages: [
        { name: 'open', scenario: {} },
        { ...secret, ...more },
      ],
    });
  const stricter = { check: 'election.terms', messages: { limit: '7n', per: 'election', after: '1.5s' } };

  it('is not mentioned if it has the rules of all other stages', () => {
    const copy = studentsCopyOf(withSecret(4, {}));
    expect(taskIn(withSecret(4, {})) + copy.get('assignment.yaml')).not.toContain('hidden');
  });

  it('gives the students its other rules, and nothing else', () => {
    const copy = studentsCopyOf(withSecret(4, stricter));
    const task = taskIn(copy);
    expect(task).toContain('| `election.terms` | Only in hidden stages: ');
    expect(task).toContain('at most `7n` messages in an election, after the first 1.5 s');
    expect(task + copy.get('assignment.yaml')).not.toMatch(/secret|kill|17s/i);
    expect(rulesIn(copy)).toEqual([['election.agreement', 'election.causality']]);
    expect(studentsCopyOf(copy)).toEqual(copy);
  });

  it.each([...builtInStages])('such as %s gives the same instructions in both copies', (name, { workload }) => {
    const open = { name: 'open', scenario: {}, ...(workload === 'logical' && { check: 'logical.lamport' }) };
    const stages = [open, { 'built-in': name, hidden: true }];
    const files = folderOf(4, { workload, ...(workload === 'election' && { winner: 'lowest' }), stages });
    expect(taskIn(studentsCopyOf(files))).toBe(taskIn(files));
  });

  it('leaves the copy of version 3 as it was, and warns the lecturer', () => {
    const files = withSecret(3, stricter);
    expect(studentsCopyOf(files)).toEqual(studentsCopyOf(withSecret(3, {})));
    expect(read(files).warnings).toEqual([expect.stringContaining('checks election.terms, program.cost')]);
    expect([read(withSecret(3, {})).warnings, read(withSecret(4, stricter)).warnings]).toEqual([[], []]);
  });

  it('needs no warning if the task names its rule', () => {
    const stages = [{ 'built-in': 'election/start' }, { ...secret, check: 'election.causality' }];
    const warningsWith = (task) => read(folderOf(3, { workload: 'election', task, stages })).warnings;
    expect([warningsWith('Elect the highest node.').length, warningsWith('We check election.causality too.')]).toEqual([
      1,
      [],
    ]);
  });
});

it.each([
  [3, [{ 'built-in': 'election/start' }], false],
  [3, [{ 'built-in': 'election/start', check: 'election.causality' }], true],
  [3, [{ 'built-in': 'bully/start' }], true],
  [3, [], true],
  [1, [{ 'built-in': 'election/start' }], true],
])('in version %i, a scenario beside %j requires messages: %s', (version, others, isRequired) => {
  const files = folderOf(version, { workload: 'election', stages: [...others, { name: 'own', scenario: {} }] });
  expect(rulesIn(files).at(-1).includes('election.causality')).toBe(isRequired);
});
