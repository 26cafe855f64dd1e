/**
 * Checks one scenario as `lockstep run` does, as `lockstep replay` does with the saved history, and as the web UI does
 * while it plays.
 */
import { SimulatedCluster } from '../../../services/web/data/simulation/worker/cluster.ts';
import { release } from '../../../shared/core/release.ts';
import { writeHistory } from '../../../shared/histories/file/history.ts';
import { scenarioRunRecord } from '../../../shared/histories/file/run-record.ts';
import { checkReplay, replayOf } from '../../../shared/histories/replay/replay.ts';
import { checkRun, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { parseHistory } from '../released-history.ts';

const kindsOf = (verdicts) => Object.fromEntries(verdicts.map(({ rule, verdict }) => [rule, verdict]));

/** The verdict of each invariant. `web` is what the page shows at the end of the run. */
export function verdictsAtEntryPoints(scenario: Scenario) {
  const run = runScenario(scenario);
  const result = checkRun(run);
  const record = scenarioRunRecord(run, result, { release, runtime: 'simulator', seed: scenario.seed });
  const replayed = checkReplay(replayOf(parseHistory(writeHistory({ run: record }, run.history))));
  const cluster = new SimulatedCluster({ scenario, edits: [] });
  let shown = [];
  while (!cluster.isOver) shown = cluster.tick().find(({ type }) => type === 'state')?.state.verdicts ?? shown;
  return { run: kindsOf(result.verdicts), replay: kindsOf(replayed.verdicts), web: kindsOf(shown) };
}
