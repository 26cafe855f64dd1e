/** A built-in scenario must not teach something that is only true because its run ends early. */
import { expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import type { Duration } from '../../../../shared/core/time.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { type CheckResult, checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

/** These expectations count the messages of the whole run. */
const totals: Readonly<Record<string, readonly string[]>> = {
  'lab-sheet-average': ['six messages are sent'],
  convergence: ['four rounds send 44 messages each'],
};

/** What the title describes goes on, until it also exceeds the time limit of an invariant. */
const laterViolations: Readonly<Record<string, readonly string[]>> = {
  'maekawa-deadlock': ['mutex.progress'],
  'no-majority': ['clock.progress'],
};

const violationsIn = ({ verdicts }: CheckResult): readonly string[] =>
  verdicts.filter((found) => found.verdict === 'expected-violation').map(({ rule }) => rule);

it.each(scenarios)('$name holds for three times its span', (scenario) => {
  const { name, span } = scenario;
  const longer = checkRun(runScenario({ ...scenario, span: (3 * span) as Duration }));
  expect(longer.expectations.filter(({ met }) => !met).map(({ says }) => says)).toEqual(totals[name] ?? []);
  expect(longer.verdicts.filter(isFailure)).toEqual([]);
  const expected = [...violationsIn(checkRun(runScenario(scenario))), ...(laterViolations[name] ?? [])];
  expect(violationsIn(longer).toSorted()).toEqual(expected.toSorted());
});
