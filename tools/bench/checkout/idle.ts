/**
 * Measures the CPU use of an idle Compose cluster that nobody watches. The cluster runs as shipped, with Prometheus and
 * the health checks, but without Grafana.
 */

import { devNull } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { cannotStart, Failure } from '../../../services/common/cli/failure.ts';
import { runDocker } from '../../../services/common/docker/docker.ts';
import { isLinux } from '../../../services/common/platform.ts';
import { type ConsoleEndpoint, fetchUncheckedState } from '../../../services/lab/client/console-client.ts';
import { waitForResult } from '../../../services/lab/client/wait.ts';
import { createTemporaryProject, type TemporaryProject } from '../../../services/lab/runner/compose-project.ts';
import { findFreePort, loopback } from '../../../services/launcher/ports.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { readCpuSeconds } from './cgroup.ts';
import { systemEnvironment } from './checkout.ts';
import type { Measuring } from './figures.ts';

export interface IdlePlan {
  readonly on: 'docker' | 'processes';
  /** Whether a browser shows the Overview. */
  readonly browser?: boolean;
  readonly samples: number;
  /** The length of a sample. */
  readonly seconds: number;
  /** The seconds between the start of the cluster and the first sample. */
  readonly settle: number;
}

const stateTimeoutMs = 240_000;

export async function measureIdle({ checkout, show, record }: Measuring, plan: IdlePlan): Promise<void> {
  if (!isLinux) throw cannotStart('the CPU time of containers can be read only on Linux');
  if (!runDocker(['info']).ok) throw cannotStart('no Docker engine answers');
  const tag = `bench-${process.pid}`;
  const port = await findFreePort();
  const endpoint = { consoleUrl: `http://${loopback}:${port}` };
  const project = createTemporaryProject({
    name: `lockstep-${tag}`,
    folder: checkout.folder,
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
    show('building the image and starting the containers');
    await project.compose('up', '--detach', '--build', '--scale', 'grafana=0');
    show('waiting for a leader');
    const state = await waitForState('the cluster did not start', endpoint, hasStarted);
    const containers = await listRunning(project);
    if (containers.every(({ id, pid }) => readCpuSeconds(id, pid) === undefined))
      throw cannotStart(
        'the cgroups of the containers cannot be read; the Docker engine may run in a virtual machine or on another host',
      );
    await sleep(plan.settle * 1_000);
    for (let sample = 1; sample <= plan.samples; sample++) {
      show(`sample ${sample} of ${plan.samples}`);
      const percents = await sampleCpu(containers, plan.seconds);
      for (const [name, percent] of groupCpu(percents, state)) record(name, '% of a core', percent);
    }
    const { term } = await waitForState('the console did not answer', endpoint, () => true);
    if (term !== state.term)
      console.error('The cluster held an election, so its figures may be too high. Is the machine busy?');
  } finally {
    project.remove();
  }
}

const hasStarted = ({ leader, nodes, spreadUs }: StateView): boolean =>
  leader !== null && nodes.every(({ up }) => up) && spreadUs !== null;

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
