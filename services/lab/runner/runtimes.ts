/** Starts a scenario's cluster in a real runtime: as processes on loopback, or in containers. */

import type { Duration } from '../../../shared/core/time.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { formatDrift, type LabNode } from '../../launcher/cluster.ts';
import { definedVariables, type Environment } from '../../launcher/environment.ts';
import { assignServices } from './compose-services.ts';
import { nodesEnvironment, sharedEnvironment } from './environment.ts';
import { type RealCluster, startContainers, startProcesses } from './real-cluster.ts';

export type RealRuntime = 'processes' | 'docker';

/** The user's own program. It runs in the current folder. */
export interface OwnProgram {
  readonly command: string;
  readonly answerMs?: number | undefined;
}

/** Starts the scenario's cluster. Each clock is first corrected `settle` after its node starts. */
export function startRealCluster(
  scenario: Scenario,
  on: RealRuntime,
  seed: number,
  settle: Duration,
  { program, interrupt }: { readonly program?: OwnProgram | undefined; readonly interrupt?: AbortSignal | undefined },
): Promise<RealCluster> {
  const env = nodesEnvironment(scenario, seed, settle);
  return on === 'processes'
    ? startProcesses({ nodes: labNodes(scenario), env: { ...env, ...programEnvironment(program) } })
    : startInContainers(scenario, env, programEnvironment(program), interrupt);
}

/**
 * Without a program, PROGRAM_COMMAND is set to an empty value, which overrides any command in the user's environment.
 */
const programEnvironment = (program: OwnProgram | undefined): Environment =>
  program === undefined
    ? { PROGRAM_COMMAND: '' }
    : definedVariables({
        PROGRAM_COMMAND: program.command,
        PROGRAM_FOLDER: process.cwd(),
        PROGRAM_TIMEOUT_MS: program.answerMs,
      });

const labNodes = ({ nodes }: Scenario): readonly LabNode[] =>
  nodes.map(({ id, name, role, offset, drift }) => ({ id, name, role, offsetMs: offset / 1_000, driftPpm: drift }));

async function startInContainers(
  scenario: Scenario,
  env: Environment,
  program: Environment,
  signal: AbortSignal | undefined,
): Promise<RealCluster> {
  const serviceOf = assignServices(scenario);
  const CLUSTER = scenario.nodes.map(({ id, name, role }) => `${id}=${name}:${role}@${serviceOf(name)}:4100`).join(',');
  const nodes = labNodes(scenario).map((node) => {
    const { id, name, offsetMs } = node;
    const own = {
      OFFSET_MS: `${offsetMs}`,
      DRIFT_PPM: formatDrift(node),
      NODE_ID: `${id}`,
      NODE_NAME: name.toLowerCase(),
    };
    return [serviceOf(name), { CLUSTER, ...env, ...own }];
  });
  const console = { CLUSTER, ...sharedEnvironment(scenario), CLOCK: scenario.clock };
  const services = { console, ...Object.fromEntries(nodes) };
  const project = `lockstep-${scenario.name.toLowerCase()}`;
  const cluster = await startContainers({ project, services, program, signal });
  return { ...cluster, control: (command, name) => cluster.control(command, serviceOf(name)) };
}
