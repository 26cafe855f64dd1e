/** Starts a scenario's cluster in a real runtime: as processes on loopback, or in containers. */

import { randomBytes } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duration } from '../../../shared/core/time.ts';
import type { ProcessCommandName } from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import type { Scenario } from '../../../shared/simulation/scenario/scenario.ts';
import { removePath } from '../../common/held-files.ts';
import type { ConsoleEndpoint } from '../client/console-client.ts';
import { controlContainer, listContainers } from '../client/containers.ts';
import { composeProject } from '../client/docker.ts';
import { cannotStart } from '../failure.ts';
import type { LabNode } from '../launcher/cluster.ts';
import { definedVariables } from '../launcher/environment.ts';
import { launch } from '../launcher/launcher.ts';
import { findFreePort, loopback } from '../launcher/ports.ts';
import { assignServices } from './compose-services.ts';
import { nodesEnvironment, sharedEnvironment } from './environment.ts';

export type RealRuntime = 'processes' | 'docker';

/** The user's own program. It runs in the current folder. */
export interface OwnProgram {
  readonly command: string;
  readonly answerMs?: number | undefined;
}

export interface RealCluster {
  readonly console: ConsoleEndpoint;
  control(command: ProcessCommandName, node: string): Promise<Result>;
  stop(): Promise<void>;
}

/** Starts the scenario's cluster. Each clock is first corrected `settle` after its node starts. */
export const startRealCluster = (
  scenario: Scenario,
  on: RealRuntime,
  seed: number,
  settle: Duration,
  program?: OwnProgram,
): Promise<RealCluster> =>
  (on === 'processes' ? startAsProcesses : startAsContainers)(scenario, seed, settle, programEnvironment(program));

type Environment = Readonly<Record<string, string>>;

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

async function startAsProcesses(
  scenario: Scenario,
  seed: number,
  settle: Duration,
  program: Environment,
): Promise<RealCluster> {
  const launcher = await launch({
    nodes: labNodes(scenario),
    env: { ...nodesEnvironment(scenario, seed, settle), ...program },
    ports: { base: 0, console: 0 },
  });
  return {
    console: { consoleUrl: launcher.consoleUrl, token: launcher.workspace.token },
    control: (command, node) => launcher.control(command, node),
    stop: () => launcher.stop(),
  };
}

/** Uses Lockstep's own Compose file, with a separate Compose project name and the scenario's settings. */
async function startAsContainers(
  scenario: Scenario,
  seed: number,
  settle: Duration,
  program: Environment,
): Promise<RealCluster> {
  const serviceOf = assignServices(scenario);
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-scenario-'));
  const override = join(folder, 'override.json');
  const token = randomBytes(16).toString('hex');
  const port = await findFreePort();
  const cluster = scenario.nodes.map(({ id, name, role }) => `${id}=${name}:${role}@${serviceOf(name)}:4100`).join(',');
  const nodeServices = labNodes(scenario).map(({ id, name, offsetMs, driftPpm }) => {
    const environment = {
      CLUSTER: cluster,
      ...nodesEnvironment(scenario, seed, settle),
      OFFSET_MS: `${offsetMs}`,
      DRIFT_PPM: `${driftPpm}`,
    };
    return [
      serviceOf(name),
      { environment: { ...environment, NODE_ID: `${id}`, NODE_NAME: name.toLowerCase() } },
    ] as const;
  });
  const console = {
    environment: { CLUSTER: cluster, ...sharedEnvironment(scenario), CLOCK: scenario.clock, OPERATOR_TOKEN: token },
  };
  writeFileSync(override, JSON.stringify({ services: { ...Object.fromEntries(nodeServices), console } }));
  const project = `lockstep-${scenario.name.toLowerCase()}`;
  const overrides = [...(program.PROGRAM_COMMAND ? ['docker-compose.program.yml'] : []), override];
  const compose = composeProject(project, overrides, {
    CONSOLE_PORT: `${port}`,
    WAIT_FOR_PROMETHEUS: 'off',
    ...program,
  });
  const cleanUp = (): void => {
    compose('down', '--volumes');
    removePath(folder);
  };
  process.once('exit', cleanUp);
  const stop = async (): Promise<void> => {
    process.off('exit', cleanUp);
    cleanUp();
  };
  const { ok, error } = compose(
    'up',
    '--detach',
    '--build',
    'console',
    ...scenario.nodes.map(({ name }) => serviceOf(name)),
  );
  if (!ok) {
    await stop();
    throw cannotStart(`docker compose up failed: ${error ?? 'no reason given'}`);
  }
  const nodes = listContainers().filter((container) => container.project === project);
  const control = async (command: ProcessCommandName, name: string): Promise<Result> => {
    const node = nodes.find(({ service }) => service === serviceOf(name));
    return node === undefined
      ? { ok: false, error: `there is no container for ${name}` }
      : controlContainer(node, command);
  };
  return { console: { consoleUrl: `http://${loopback}:${port}`, token }, control, stop };
}
