/** Reads a scenario from the fields of a scenario file. */
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';

export function scenarioOf(fields: object): Scenario {
  const read = readScenario({ lockstep: 2, name: 'test', ...fields });
  if (!read.ok) throw new Error(JSON.stringify(read));
  return read.scenario;
}
