/** The trace and the hint of a failure, for scenarios that do not depend on any stage. */
import { expect, it } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { createFailure } from '../../../../shared/teaching/assignments/failure.ts';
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
  ['the last step is marked', [kill('n3', 19.2), kill('n2', 19.6)], { marked: [-1] }],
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
