/** The trace and the hint of a failure, for scenarios that do not depend on any stage. */
import { expect, it } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { createFailure } from '../../../../shared/teaching/assignments/failure.ts';
import { launcher, scenarioOf, send, timer } from '../../../helpers/unit/fake.ts';

function failureOf(timeline, create, violation = {}) {
  const played = runProgram(
    scenarioOf('clock', { election: undefined, span: seconds(20), timeline }),
    launcher(create),
  );
  return createFailure({}, played, {
    invariant: 'clock.precision',
    message: '',
    at: seconds(20),
    since: 0,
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
  ['few steps follow the cause', [kill('n3', 19.2), kill('n2', 19.6)], { since: seconds(19.6) }],
  ['many steps follow the cause', [kill('n3', 5.1), kill('n2', 9.1)], { since: seconds(9.1) }],
  ['the nodes involved take few steps', [], { nodes: [3] }],
])('uses all its rows, and marks each gap where it is, if %s', (_, timeline, violation) => {
  const { trace, steps } = failureOf(
    timeline,
    ticks((id) => (id === 3 ? 4.5 : 0.35)),
    violation,
  );
  expect(trace.filter(isStep)).toHaveLength(24);
  let passed = 0;
  for (const line of trace.slice(1)) {
    if (/ (?:--|!!) /.test(line)) expect(passed).toBe(steps.filter(({ at }) => at < timeOf(line)).length);
    else expect(steps[passed].at).toBe(timeOf(line));
    passed += isStep(line) ? 1 : Number(/(\d+) steps? not shown/.exec(line)?.[1] ?? 0);
  }
  expect(passed).toBe(steps.length);
  for (const [i, line] of trace.entries())
    if (line.includes('crashes')) expect(trace[i + 1]).not.toContain('not shown');
});

it.each([
  [3, false],
  [1, true],
])('if %d rounds of steps follow a long pause, showing the steps before it is %s', (rounds, isShown) => {
  const wakes =
    () =>
    ({ type }) =>
      type === 'init' ? Array.from({ length: rounds }, (_, i) => timer(`wake ${i}`, 15 + i)) : [];
  const trace = failureOf([], wakes, { since: seconds(14) }).trace.join('\n');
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
