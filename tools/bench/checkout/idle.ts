/**
 * Measures the CPU use of an idle Compose cluster that nobody watches. The cluster runs as shipped, with Prometheus and
 * the health checks, but without Grafana. The two clusters run one after the other, because each would change the CPU
 * time of the other.
 */

import { devNull } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { Failure } from '../../../services/common/cli/failure.ts';
import { runDocker } from '../../../services/common/docker/docker.ts';
import { isLinux } from '../../../services/common/platform.ts';
import { type ConsoleEndpoint, fetchUncheckedState } from '../../../services/lab/client/console-client.ts';
import { waitForResult } from '../../../services/lab/client/wait.ts';
import { createTemporaryProject, type TemporaryProject } from '../../../services/lab/runner/compose-project.ts';
import { findFreePort, loopback } from '../../../services/launcher/ports.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { readCpuSeconds } from './cgroup.ts';
import { systemEnvironment } from './checkout.ts';
import { type Measurement, type MeasurementContext, type Turn, Unmeasurable } from './measurement.ts';

/** Each container's health check runs once in this time. */
const sampleSeconds = 30;
/** The time between the settling of the clocks and the first sample, in which Node still compiles code. */
const warmUpSeconds = 20;
const quickSampleSeconds = 3;
const settledSpreadUs = 5_000;
const stateTimeoutMs = 240_000;

export const idle: Measurement = {
  title: 'CPU use of a Compose cluster that nobody watches',
  rounds: 2,
  findObstacle() {
    if (!isLinux) return 'the CPU time of containers can be read only on Linux';
    if (!runDocker(['info']).ok) return 'no Docker engine answers';
    return runDocker(['compose', 'version']).ok ? undefined : 'Docker Compose v2 is not installed';
  },
  async measure(context) {
    for (const turn of context.turns(1)) await measureCluster(turn, context);
  },
};

async function measureCluster(turn: Turn, { rounds, quick, note }: MeasurementContext): Promise<void> {
  const tag = `bench-${process.pid}-${turn.side}`;
  const port = await findFreePort();
  const endpoint = { consoleUrl: `http://${loopback}:${port}` };
  const project = createTemporaryProject({
    name: `lockstep-${tag}`,
    folder: turn.checkout.folder,
    // An .env file in the checkout would change the shipped settings.
    options: ['--env-file', devNull],
    env: {
      ...systemEnvironment(),
      LOCKSTEP_VERSION: tag,
      CONSOLE_PORT: `${port}`,
      PROMETHEUS_PORT: `${await findFreePort()}`,
    },
    image: `lockstep/node:${tag}`,
  });
  try {
    turn.show('building the image and starting the containers');
    await project.compose('up', '--detach', '--build', '--scale', 'grafana=0');
    turn.show('waiting for the clocks to settle');
    const state = await waitForState('the clocks did not settle', endpoint, isSettled);
    const containers = await listRunning(project);
    if (containers.every(({ id, pid }) => readCpuSeconds(id, pid) === undefined))
      throw new Unmeasurable(
        'the cgroups of the containers cannot be read; the Docker engine may run in a virtual machine or on another host',
      );
    if (!quick) await sleep(warmUpSeconds * 1_000);
    for (let round = 1; round <= rounds; round++) {
      turn.show(`sample ${round} of ${rounds}`);
      const percents = await sampleCpu(containers, quick ? quickSampleSeconds : sampleSeconds);
      for (const [name, percent] of groupCpu(percents, state)) turn.record(name, '% of a core', percent);
    }
    const { term } = await waitForState('the console did not answer', endpoint, () => true);
    if (term !== state.term)
      note(
        `the cluster of the checkout "${turn.side}" held an election, so its figures may be too high; is the machine busy?`,
      );
  } finally {
    project.remove();
  }
}

const isSettled = ({ leader, nodes, spreadUs }: StateView): boolean =>
  leader !== null && nodes.every(({ up }) => up) && spreadUs !== null && spreadUs < settledSpreadUs;

function waitForState(
  failureMessage: string,
  endpoint: ConsoleEndpoint,
  matches: (state: StateView) => boolean,
): Promise<StateView> {
  const poll = async (): Promise<StateView | undefined> => {
    const state = await fetchUncheckedState(endpoint).catch(() => undefined);
    return state !== undefined && matches(state) ? state : undefined;
  };
  return waitForResult(stateTimeoutMs, failureMessage, poll, 1_000);
}

interface RunningContainer {
  readonly id: string;
  readonly pid: number;
  readonly service: string;
}

async function listRunning(project: TemporaryProject): Promise<readonly RunningContainer[]> {
  const ids = (await project.compose('ps', '--quiet', '--status', 'running')).trim().split('\n');
  const { ok, output } = runDocker([
    'inspect',
    '--format',
    '{{.Id}} {{.State.Pid}} {{index .Config.Labels "com.docker.compose.service"}}',
    ...ids,
  ]);
  if (!ok) throw new Failure(`docker inspect failed: ${output.trim()}`);
  return [...output.matchAll(/^(\S+) (\d+) (\S+)$/gm)].map(([, id = '', pid, service = '']) => ({
    id,
    pid: Number(pid),
    service,
  }));
}

/** Returns the CPU use of each service, in percent of a core. */
async function sampleCpu(
  containers: readonly RunningContainer[],
  seconds: number,
): Promise<ReadonlyMap<string, number>> {
  const read = ({ id, pid, service }: RunningContainer): number => {
    const cpuSeconds = readCpuSeconds(id, pid);
    if (cpuSeconds === undefined) throw new Failure(`the container of ${service} stopped during the measurement`);
    return cpuSeconds;
  };
  const startMs = performance.now();
  const starts = containers.map((container) => ({ container, before: read(container) }));
  await sleep(seconds * 1_000);
  const elapsedSeconds = (performance.now() - startMs) / 1_000;
  return new Map(
    starts.map(({ container, before }) => [container.service, (100 * (read(container) - before)) / elapsedSeconds]),
  );
}

/** Groups the CPU use of the services into the reported figures. */
export function groupCpu(
  percents: ReadonlyMap<string, number>,
  { leader, nodes }: { readonly leader: string | null; readonly nodes: readonly { readonly name: string }[] },
): readonly (readonly [name: string, percent: number])[] {
  const percentOf = (service: string): number => {
    const percent = percents.get(service);
    if (percent === undefined) throw new Failure(`the container of ${service} is not running`);
    return percent;
  };
  const sum = (services: readonly string[]): number =>
    services.reduce((total, service) => total + percentOf(service), 0);
  const names = nodes.map(({ name }) => name);
  const others = names.filter((name) => name !== leader);
  return [
    ['total of nodes and console', sum([...names, 'console'])],
    ['console', percentOf('console')],
    ['leader', sum(names.filter((name) => name === leader))],
    ['mean of the other nodes', sum(others) / others.length],
    ['Prometheus, not in the total', percentOf('prometheus')],
  ];
}
