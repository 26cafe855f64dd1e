/** A hint names a timer that was still running when the time ran out. */
import { expect, it } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { checkPrecisionFor } from '../../../../shared/teaching/assignments/checks/clock.ts';
import { checkAgreement } from '../../../../shared/teaching/assignments/checks/election.ts';
import { checkProgress } from '../../../../shared/teaching/assignments/checks/mutex.ts';
import { markEvidence } from '../../../../shared/teaching/assignments/evidence.ts';
import { formatFacts } from '../../../../shared/teaching/assignments/hint.ts';
import { launcher, scenarioOf, timer } from '../../../helpers/unit/fake.ts';

/** Only n2 acts. */
function hintOf(check, workload, handle, timeline = []) {
  const scenario = scenarioOf(workload, { span: seconds(20), timeline });
  const played = runProgram(
    scenario,
    launcher((id) => (id === 2 ? handle : () => [])),
  );
  return formatFacts(markEvidence(played.steps, check(played)).facts);
}
const atInit =
  (...actions) =>
  ({ type }) =>
    type === 'init' ? actions : [];
const agreement = checkAgreement;

it.each([
  ['election', agreement, []],
  ['clock', checkPrecisionFor('range'), []],
  ['mutex', checkProgress, [{ at: seconds(1), verb: 'enter', node: 'n1' }]],
])('names the timer that expires first: %s', (workload, check, timeline) => {
  expect(hintOf(check, workload, atInit(timer('later', 60), timer('wait', 30)), timeline)).toMatch(
    /The timer "wait" of n2 was still running\. It was set to 30 s \(.\)\./,
  );
});

it.each([
  ['has expired', atInit(timer('wait', 1)), []],
  ['was cancelled', atInit(timer('wait', 30), { type: 'cancel_timer', name: 'wait' }), []],
  ['repeats', ({ type }) => (type === 'init' || type === 'timer' ? [timer('ping', 3)] : []), []],
  [
    'is too short to matter',
    ({ type, step }) => (type === 'init' || type === 'timer' ? [timer(`round ${step}`, 0.3)] : []),
    [],
  ],
  ['ended with its node', atInit(timer('wait', 30)), [{ at: seconds(1), verb: 'kill', node: 'n2' }]],
])('does not blame a timer that %s', (_, handle, timeline) => {
  expect(hintOf(agreement, 'election', handle, timeline)).not.toContain('still running');
});
