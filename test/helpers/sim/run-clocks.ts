/** Simulates a scenario file, and says where its clocks end. */
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { none, type TrueTime } from '../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { errorAt, targetErrorAt } from '../../../shared/runtime/oracle.ts';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../shared/simulation/simulator/run-scenario.ts';

export function runClocks(fields: object, seed = 1) {
  const read = readScenario({ lockstep: 2, name: 'clocks', ...fields });
  if (!read.ok) throw new Error(read.errors.join());
  const { scenario } = read;
  const history: HistoryEvent[] = [];
  const simulator = createScenarioSimulator(scenario, { seed, vectors: false, observe: (e) => history.push(e) });
  simulator.run(scenario.span);
  const end = simulator.now();
  const clocks = scenario.nodes.flatMap(({ id }) => {
    const last = history.findLast(
      ({ node, kind }) => node === id && (kind === 'clock.line' || kind === 'node.stopped'),
    );
    if (last?.kind !== 'clock.line') return [];
    return { errorMs: errorAt(last, end) / 1_000, targetMs: targetErrorAt(last, end) / 1_000, ratePpm: last.ratePpm };
  });
  const run = { scenario, history, from: 0 as TrueTime, epoch: 0, jitter: none };
  const failures = () =>
    verdictsOf(run)
      .filter((verdict) => isFailure(verdict) && /^(clock|berkeley)\./.test(verdict.rule))
      .map(({ verdict, rule, detail }) => `${verdict} ${rule}: ${detail}`);
  return { ...run, clocks, failures };
}
