/** The runs of `lockstep compare` as a job. Each part simulates and checks one scenario, and retains no event. */
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { checkerOf, endOf, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { type Figures, FiguresFold } from '../../../shared/simulation/report/figures.ts';
import { type Sliced, withVerdictsSoFar } from '../../../shared/simulation/simulator/slices.ts';
import { simulatedContextOf, simulateInSlices } from '../runner/simulated.ts';
import type { JobDefinition } from './job.ts';

/** Returns `undefined` if it is stopped, because the figures of runs with different lengths cannot be compared. */
function* measureScenario(scenario: Scenario): Sliced<Figures | undefined> {
  const run = simulatedContextOf(scenario);
  const checker = checkerOf(scenario);
  const figures = new FiguresFold(run);
  function observe(event: HistoryEvent): void {
    checker.observe(event);
    figures.observe(event);
  }
  function* simulate(): Sliced<Figures | undefined> {
    for (const done of simulateInSlices(scenario, { seed: scenario.seed, vectors: false, observe }))
      if (yield done / scenario.span) return undefined;
    return figures.figures({ verdicts: checker.finalVerdicts(endOf(run)) });
  }
  return yield* withVerdictsSoFar(simulate(), (at) => checker.verdicts(at));
}

export const job: JobDefinition<readonly Scenario[], Figures> = {
  url: import.meta.url,
  create: (scenarios) => ({ parts: scenarios.length, run: (part) => measureScenario(scenarios[part] as Scenario) }),
};
