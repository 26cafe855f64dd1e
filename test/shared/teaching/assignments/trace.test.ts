/** The trace and the hint of a failure, for scenarios that do not depend on any stage. */
import { expect, it } from 'vitest';
import { describeCheck } from '../../../../services/web/coursework/program-runner/report.ts';
import { seconds } from '../../../../shared/core/time.ts';
import { ProgramError } from '../../../../shared/runtime/program/process.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { checkAgreement } from '../../../../shared/teaching/assignments/checks/election.ts';
import { createFailure, findViolation } from '../../../../shared/teaching/assignments/failure.ts';
import { launcher, scenarioOf, send, timer } from '../../../helpers/unit/fake.ts';

function failureOf(timeline, create, { marked = [], ...violation } = {}) {
  const played = runProgram(
    scenarioOf('clock', { election: undefined, span: seconds(20), timeline }),
    launcher(create),
  );
  return createFailure({}, played, {
    invariant: 'clock.precision',
    message: '',
    at: seconds(20),
    evidence: marked.map((i) => played.steps.at(i)),
    nodes: [1, 2, 3],
    ...violation,
  });
}

const kill = (node, at) => ({ at: seconds(at), verb: 'kill', node });
const loseAll = (at) => ({ at: seconds(at), verb: 'lose', links: {}, probability: 1, lasts: seconds(5) });
const ticks =
  (periodOf) =>
  (id) =>
  ({ type }) =>
    type === 'init' || type === 'timer' ? [timer('tick', periodOf(id))] : [];
const isStep = (line) => /^ *[\d.]+ +n\d /.test(line);
const timeOf = (line) => Math.round(Number.parseFloat(line) * 1e6);

it.each([
  ['the last step is marked', [kill('n3', 12.2), kill('n2', 19.6)], { marked: [-1] }],
  ['steps far apart are marked', [kill('n3', 5.1), kill('n2', 9.1)], { marked: [10, 40, -1] }],
  ['no step is marked', [], { marked: [] }],
])('uses all its rows, and marks each gap where it is, if %s', (_, timeline, violation) => {
  const { trace, steps } = failureOf(
    timeline,
    ticks((id) => (id === 3 ? 4.5 : 0.35)),
    violation,
  );
  // A fault splits a gap into two lines.
  const rows = trace.slice(1).filter((line) => !/ (?:--|!!) /.test(line));
  // One more step can take two rows, because it splits a gap.
  expect(rows.filter((line, i) => i === 0 || isStep(line) || isStep(rows[i - 1])).length).toBeOneOf([24, 25]);
  expect(trace.filter((line) => / n\d +[A-C] /.test(line))).toHaveLength(violation.marked.length);
  let passed = 0;
  for (const line of trace.slice(1)) {
    if (/ (?:--|!!) /.test(line)) expect(passed).toBe(steps.filter(({ at }) => at < timeOf(line)).length);
    else expect(steps[passed].at).toBe(timeOf(line));
    passed += isStep(line) ? 1 : Number(/(\d+) steps? not shown/.exec(line)?.[1] ?? 0);
  }
  expect(passed).toBe(steps.length);
});

it('folds the steps from before the last series of faults, unless they are marked', () => {
  const { shown, steps } = failureOf(
    [kill('n3', 2), kill('n2', 19)],
    ticks(() => 0.35),
    { marked: [0, -1] },
  );
  expect(shown.filter((i) => steps[i].at < seconds(18))).toEqual([0]);
});

/** Each node has three early steps, and one at 19 s. */
function listShownBeforeCrash(actionsOf) {
  const create = (id) => (line) =>
    line.type === 'init' ? [timer('a', 1), timer('b', 2), timer('last', 19)] : actionsOf(id, line.name);
  const { shown, steps } = failureOf([kill('n2', 18), kill('n3', 18)], create, { marked: [-1] });
  return shown.flatMap((i) => (steps[i].at < seconds(18) ? [[steps[i].node, steps[i].input.name]] : []));
}
const print = { type: 'log', text: 'the leader is None' };

it('does not fold a step in which the program printed', () => {
  const shown = listShownBeforeCrash((id, name) => (id === 2 && name === 'a' ? [print] : [timer('never', 60)]));
  expect(shown.filter(([, name]) => name !== undefined)).toEqual([[2, 'a']]);
});

it.each([
  [[], true],
  [[print], true],
  [[timer('never', 60)], false],
])("if a marked step does %j, showing the node's step before it is %s", (actions, isShown) => {
  const shown = listShownBeforeCrash((_, name) => (name === 'last' ? actions : []));
  expect(shown.filter(([, name]) => name !== undefined)).toEqual(isShown ? [[1, 'b']] : []);
});

it('never cuts a marked step, or the step that set its timer', () => {
  const marked = Array.from({ length: 15 }, (_, i) => 10 * (i + 1));
  const { shown, steps } = failureOf(
    [],
    ticks(() => 0.35),
    { marked },
  );
  const causes = marked.map((i) => steps.slice(0, i).findLastIndex(({ node }) => node === steps[i].node));
  expect(shown).toEqual(expect.arrayContaining([...marked, ...causes]));
});

it.each([
  [3, false],
  [1, true],
])('if %d rounds of steps follow a long pause, showing the steps before it is %s', (rounds, isShown) => {
  const wakes =
    () =>
    ({ type }) =>
      type === 'init' ? Array.from({ length: rounds }, (_, i) => timer(`wake ${i}`, 15 + i)) : [];
  const trace = failureOf([], wakes).trace.join('\n');
  expect([trace.includes(' init '), trace.includes('steps not shown')]).toEqual([isShown, !isShown]);
});

/** n1 asks n2 and n3 once, and they reply. */
const asksAt =
  (at) =>
  (id) =>
  ({ type, peer, message }) => {
    if (id === 1 && type === 'init' && at > 0) return [timer('ask', at)];
    if (id === 1 && (type === 'init' || type === 'timer')) return [send(2, 'ask'), send(3, 'ask')];
    return message?.type === 'ask' ? [send(peer, 'reply', { text: 'x'.repeat(200) })] : [];
  };

it.each([
  [0, 0],
  [1, 1.001],
])('shows that a message of %d s was sent before a fault at %d s, and that its reply is lost', (sentAt, faultAt) => {
  expect(failureOf([loseAll(faultAt)], asksAt(sentAt)).trace.join('\n')).toMatch(
    /to n2, n3: ask\n[\s\S]*is lost, for 5 s\n.*from n1: ask \[sent before the fault\] +to n1: reply.*\.\.\. \[lost\]\n[\s\S]*the fault that began at .* ends/,
  );
});

it('shows the last messages between two rivals, however many steps follow', () => {
  const create = (id) => (line) => [
    ...(line.name === 'tick' ? [] : asksAt(1)(id)(line)),
    ...ticks(() => 0.35)(id)(line),
  ];
  const trace = failureOf([], create, { nodes: [1, 2], marked: [-1] }).trace.join('\n');
  expect(trace).toMatch(/to n2, n3: ask.*n2 [^\n]*from n1: ask.*from n2: reply/s);
});

it('marks only the copy of a message whose receiver is down', () => {
  expect(failureOf([kill('n3', 0.5)], asksAt(1)).trace.join('\n')).toMatch(
    /to n2: ask\n +to n3: ask \[lost: n3 is down\]\n.*from n1: ask {2}/,
  );
});

it('moves the warnings of a library from the trace to the hint, once', () => {
  const warns =
    () =>
    ({ type }) =>
      type === 'init' ? [{ type: 'log', text: 'Lockstep warning: Lockstep never calls P.on_exit.' }] : [];
  const { hint, trace } = failureOf([], warns, { hint: 'Look here.' });
  expect(hint).toBe('Lockstep never calls P.on_exit. Look here.');
  expect(trace.join('\n')).not.toContain('on_exit');
});

it('has each fault and its end in its place, and the clock of each step', () => {
  const timeline = [
    { at: 0, verb: 'kill', node: 'n3', lasts: seconds(2) },
    { at: seconds(3), verb: 'pause', node: 'n2', lasts: seconds(1) },
    loseAll(4),
    { ...kill('n2', 5), lasts: seconds(5) },
    kill('n3', 6),
    kill('n1', 11),
  ];
  const { trace } = failureOf(timeline, asksAt(4), { at: seconds(10) });
  expect(trace.join('\n')).toMatchInlineSnapshot(`
    "time (s)   node  its clock  input                                 actions
     0.000000  n1    0.100000   init                                  set timer "ask" to 4 s
     0.000000  n1    0.100000   leader n3                             (nothing)
     0.000000  n2    0.200000   init                                  (nothing)
     0.000000  n2    0.200000   leader n3                             (nothing)
     2.000000  -- n3 starts
     2.000000  n3    2.300060   init                                  (nothing)
     2.000000  n3    2.300060   leader n3                             (nothing)
     3.000000  -- n2 is paused, for 1 s
     3.999960  n1    4.100000   timer "ask"                           to n2, n3: ask
     4.000000  -- 100 % of traffic between all nodes is lost, for 5 s
     4.006967  n3    4.307087   from n1: ask [sent before the fault]  to n1: reply(text="xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx... [lost]
     4.007592  n2    4.207672   from n1: ask [sent before the fault]  to n1: reply(text="xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx... [lost]
     5.000000  -- n2 crashes
     6.000000  -- n3 crashes
     9.000000  -- the fault that began at 4 s ends
    10.000000  -- n2 restarts
    10.000000  n2    10.200200  init                                  (nothing)
    10.000000  n2    10.200200  leader n3                             (nothing)
    10.000000  !! clock.precision is violated"
  `);
});

it('ends with a step that has no valid answer, and shows the message that led to it', () => {
  const create = (id) => (line) => {
    if (line.message?.type === 'reply') throw new ProgramError('it crashed', '');
    return [...(line.name === 'tick' ? [] : asksAt(1)(id)(line)), ...ticks(() => 0.001)(id)(line)];
  };
  const played = runProgram(scenarioOf('clock', { election: undefined }), launcher(create));
  const failure = createFailure({}, played, findViolation({}, played));
  expect(failure.trace.join('\n')).toMatch(/from n1: ask +to n1: reply.*: reply[^\n]*\(no valid answer\)\n[^\n]*!!/s);
  expect(Math.max(...failure.shown)).toBeLessThan(failure.steps.length);
});

it('gives the report the same trace as the terminal', () => {
  const trial = { stage: 'one', seed: 1 };
  const failure = { ...failureOf([kill('n3', 0.5)], asksAt(1), { marked: [-1] }), trial };
  const program = { language: 'python', main: { name: 'a.py' } };
  const request = { assignment: { name: 'own', stages: [{ name: 'one' }] }, program, reportAs: 'own' };
  const [, table] = describeCheck(request, { failures: [failure], passedRuns: [] }).shows.sections;
  const wordsOf = (text) =>
    text
      .replaceAll(/<[^>]*>|&[#\w]+;|"/g, ' ')
      .trim()
      .split(/\s+/);
  expect(wordsOf(table)).toEqual(wordsOf(failure.trace.join(' ')));
  expect(table.replaceAll(/<(t[dh])\b.*?<\/\1>/gs, '')).toMatch(/^(?:<[^>]*>|\n)+$/);
});

it('if all nodes follow the wrong leader, marks the step in which the highest node chose it', () => {
  // The other nodes choose later, so the step of n3 is not simply the last one.
  const followN1 =
    (id) =>
    ({ type }) => {
      if (type === 'init') return [timer('choose', 4 - id)];
      return type === 'timer' ? [{ type: 'leader', id: 1 }] : [];
    };
  const played = runProgram(scenarioOf('election', { span: seconds(12) }), launcher(followN1));
  expect(checkAgreement(played)).toMatchObject({
    invariant: 'election.highest',
    evidence: [{ node: 3, actions: [{ type: 'leader', id: 1 }] }],
  });
});
