/** The last election of a user's program, as the console reports it. */
import { expect, it } from 'vitest';
import { ElectionChecker } from '../../../shared/checkers/election/election.ts';
import { seconds } from '../../../shared/core/time.ts';
import { toElectionView } from '../../../shared/monitor/last-election.ts';
import { electionConfigOf } from '../../../shared/runtime/tuning.ts';
import { runProgram } from '../../../shared/simulation/simulator/run-program.ts';
import { bully, launcher, scenarioOf } from '../../helpers/unit/fake.ts';

it("counts each of the program's types, and expects no particular number", () => {
  const killAt = seconds(20);
  const scenario = scenarioOf('election', { timeline: [{ at: killAt, verb: 'kill', node: 'n3' }], span: seconds(60) });
  const { history, from } = runProgram(scenario, launcher(bully)).run;
  const checker = new ElectionChecker(electionConfigOf(scenario), { equalDelays: false, members: [1, 2, 3] });
  for (const event of history) checker.observe(event);
  const last = checker.last(from + scenario.span);
  const view = toElectionView(last, scenario.nodes, last.verdict);

  const received = history.filter(
    (e) => e.kind === 'message.received' && e.message.kind === 'program.election' && e.trueUs > from + killAt,
  );
  const byType = Map.groupBy(received, ({ message }) => `program.election.${message.type}`);
  expect(byType.size).toBeGreaterThan(1);
  for (const [name, events] of byType) expect(view.messages[name].delivered).toBe(events.length);
  expect(view).toMatchObject({
    leader: 'n2',
    delivered: received.length,
    expected: { least: 0, most: null },
    verdict: { verdict: 'holds' },
  });
});
