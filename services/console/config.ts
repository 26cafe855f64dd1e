/**
 * Reads the console's configuration from the environment, and reports all errors together.
 *
 * Every value is validated here, before any port is opened, so the console never starts with an invalid configuration.
 */

import { randomBytes } from 'node:crypto';
import { isAbsolute } from 'node:path';
import { z } from 'zod';
import type { ElectionConfig } from '../../shared/algorithms/elections/config.ts';
import type { MutexConfig } from '../../shared/algorithms/locks/config.ts';
import type { ClockAssumptions } from '../../shared/checkers/clock/clock.ts';
import type { FaultPlan } from '../../shared/checkers/faults.ts';
import { type ClusterConfig, clusterConfigOf } from '../../shared/histories/file/run-record.ts';
import { type Orchestrator, podOf } from '../../shared/monitor/frames/shell-commands.ts';
import type { LastingLinkFault } from '../../shared/runtime/faults/types.ts';
import { delaysOf } from '../../shared/runtime/tuning.ts';
import { nodeClockAssumptionsOf } from '../../shared/scenarios/scenario.ts';
import { formatTimelineLine } from '../../shared/scenarios/text.ts';
import { type Cluster, parseCluster } from '../common/cluster.ts';
import { electionConfig, validateElection } from '../common/config/elections.ts';
import { validateQuorums } from '../common/config/mutexes.ts';
import { linkFaultsOf } from '../common/config/network.ts';
import { validateProgramPart } from '../common/config/program.ts';
import { protocolConfig } from '../common/config/protocol-config.ts';
import { choice, variables as nodeVariables, settingOf } from '../common/config/variables.ts';
import { readKey } from '../common/files.ts';
import type { TrueTimeSource } from '../common/host-clock.ts';
import { type LogFormat, sanitise } from '../common/log.ts';
import { type Access, loopbackHosts } from './access/access.ts';
import { readTokenFile } from './access/token-file.ts';

export interface Config {
  readonly cluster: Cluster;
  readonly key: Buffer;
  readonly keyFile: string;
  readonly listenHost: string;
  readonly consolePort: number;
  readonly metricsPort: number;
  /** `docker` stands for all containers, also on Kubernetes. */
  readonly runtime: 'processes' | 'docker';
  readonly orchestrator: Orchestrator | undefined;
  readonly isCompose: boolean;
  /** Under Compose, its folder outlives the console. */
  readonly tokenFile: string | undefined;
  /** The folder of the stored runs. Without one, no run is stored. */
  readonly runsDir: string | undefined;
  /** The assumptions under which clocks are checked. */
  readonly clocks: ClockAssumptions;
  /** The averaging method of the Berkeley algorithm. */
  readonly average: string;
  readonly election: ElectionConfig;
  /** The configured links. */
  readonly faults: FaultPlan;
  /** The mutual exclusion settings; `undefined` if the cluster runs no lock. */
  readonly mutex: (MutexConfig & { readonly fencing: boolean }) | undefined;
  /** The configuration that is written into saved histories. */
  readonly recorded: ClusterConfig;
  readonly access: Access;
  /** The URL at which users reach the published port. */
  readonly publicUrl: string;
  readonly grafanaUrl: string | null;
  readonly prometheusUrl: string | null;
  /** The interval between pings on each connection. */
  readonly pingMs: number;
  readonly trueTime: TrueTimeSource;
  readonly logLevel: string;
  readonly logFormat: LogFormat;
}

export type ConsoleConfigResult =
  { readonly ok: true; readonly config: Config } | { readonly ok: false; readonly errors: readonly string[] };

const wholeNumber = (min: number, max: number, fallback: number) =>
  z.string().regex(/^\d+$/).transform(Number).pipe(z.int().min(min).max(max)).default(fallback);
const port = (fallback: number) => wholeNumber(1, 65_535, fallback);
const token = z.string().regex(/^[\w-]{16,128}$/);

/** The schema of each variable, and a description of its allowed values. */
export const variables = {
  LISTEN_HOST: { type: z.string().min(1).default('0.0.0.0'), allowed: 'a host name or an IP address' },
  CONSOLE_PORT: { type: port(8080), allowed: 'a port, 1 to 65535' },
  METRICS_PORT: { type: port(4100), allowed: 'a port, 1 to 65535' },
  RUNS_DIR: { type: z.string().refine(isAbsolute).optional(), allowed: 'the absolute path of a directory' },
  RUNTIME: { type: choice(['processes', 'docker']).default('docker'), allowed: 'processes or docker' },
  KUBERNETES_NAMESPACE: nodeVariables.KUBERNETES_NAMESPACE,
  SWARM_STACK: {
    type: z
      .string()
      .regex(/^\w[\w.-]{0,62}$/)
      .optional(),
    allowed: 'the name of a stack',
  },
  DRIFTS: nodeVariables.DRIFTS,
  RHO_PPM: nodeVariables.RHO_PPM,
  CLOCK_PERIOD_MS: nodeVariables.CLOCK_PERIOD_MS,
  ELECTION: nodeVariables.ELECTION,
  ELECTION_BEGINS: nodeVariables.ELECTION_BEGINS,
  ELECTION_RING: nodeVariables.ELECTION_RING,
  MODE: nodeVariables.MODE,
  MUTEX: nodeVariables.MUTEX,
  MUTEX_THINK_MS: nodeVariables.MUTEX_THINK_MS,
  MUTEX_HOLD_MS: nodeVariables.MUTEX_HOLD_MS,
  MUTEX_LEASE_MS: nodeVariables.MUTEX_LEASE_MS,
  MUTEX_ON_CRASH: nodeVariables.MUTEX_ON_CRASH,
  MUTEX_QUORUMS: nodeVariables.MUTEX_QUORUMS,
  MUTEX_YIELDS: nodeVariables.MUTEX_YIELDS,
  MUTEX_TREE: nodeVariables.MUTEX_TREE,
  FENCING: nodeVariables.FENCING,
  HEARTBEAT_MS: nodeVariables.HEARTBEAT_MS,
  ELECTION_OK_MS: nodeVariables.ELECTION_OK_MS,
  ELECTION_OK_MIN_MS: nodeVariables.ELECTION_OK_MIN_MS,
  LINK_DELAY: nodeVariables.LINK_DELAY,
  LINKS: nodeVariables.LINKS,
  LINK_LOSS: nodeVariables.LINK_LOSS,
  CLOCK: nodeVariables.CLOCK,
  SETTLE_MS: nodeVariables.SETTLE_MS,
  SERVERS: nodeVariables.SERVERS,
  DISCIPLINE: nodeVariables.DISCIPLINE,
  CRISTIAN_SAMPLES: nodeVariables.CRISTIAN_SAMPLES,
  ESTIMATOR: nodeVariables.ESTIMATOR,
  AVERAGE: nodeVariables.AVERAGE,
  BERKELEY_PROBES: nodeVariables.BERKELEY_PROBES,
  BERKELEY_GATHER_MS: nodeVariables.BERKELEY_GATHER_MS,
  BERKELEY_GAMMA_MS: nodeVariables.BERKELEY_GAMMA_MS,
  TUNING: nodeVariables.TUNING,
  PING_MS: nodeVariables.PING_MS,
  TRUE_TIME: nodeVariables.TRUE_TIME,
  OPERATOR_TOKEN: { type: token.optional(), allowed: '16 to 128 letters, digits, underscores or dashes' },
  VIEWER_TOKEN: { type: token.optional(), allowed: '16 to 128 letters, digits, underscores or dashes' },
  ALLOWED_HOSTS: {
    type: z
      .string()
      .regex(/^[\w.:[\]-]+(,[\w.:[\]-]+)*$/)
      .optional(),
    allowed: 'comma-separated host names without ports',
  },
  PUBLIC_URL: { type: z.url({ protocol: /^https?$/ }).optional(), allowed: 'an http or https URL' },
  GRAFANA_URL: { type: z.url({ protocol: /^https?$/ }).optional(), allowed: 'an http or https URL' },
  PROMETHEUS_URL: { type: z.url({ protocol: /^https?$/ }).optional(), allowed: 'an http or https URL' },
  LOG_LEVEL: nodeVariables.LOG_LEVEL,
  LOG_FORMAT: nodeVariables.LOG_FORMAT,
} as const;

type Name = keyof typeof variables;
type Values = { readonly [N in Name]: z.output<(typeof variables)[N]['type']> };

export function readConfig(env: NodeJS.ProcessEnv): ConsoleConfigResult {
  const errors: string[] = [];
  const values = Object.fromEntries(
    Object.entries(variables).map(([name, { type, allowed }]) => {
      const given = settingOf(env, name);
      const parsed = type.safeParse(given);
      if (!parsed.success) errors.push(`${name}=${formatValue(name, given)} is invalid: expected ${allowed}`);
      return [name, parsed.data];
    }),
  ) as Values;
  errors.push(...validateElection(values), ...validateProgramPart(values));
  const parsed = parseCluster(settingOf(env, 'CLUSTER') ?? '');
  if (!parsed.ok) errors.push(...parsed.errors.map((error) => `CLUSTER ${error}`));
  errors.push(...validateQuorums(values, parsed.ok ? parsed.cluster : undefined));
  const links = parsed.ok ? linkFaultsOf(values, parsed.cluster) : [];
  if (typeof links === 'string') errors.push(links);
  const keyFile = settingOf(env, 'KEY_FILE') ?? '/run/lockstep/cluster.key';
  const key = readKey(keyFile);
  if (typeof key === 'string') errors.push(`KEY_FILE=${keyFile} ${key}`);
  if (!parsed.ok || typeof key === 'string' || typeof links === 'string' || errors.length > 0)
    return { ok: false, errors };
  const OPERATOR_TOKEN = values.OPERATOR_TOKEN ?? token.safeParse(readTokenFile(env)).data;
  return {
    ok: true,
    config: {
      ...buildConfig({ ...values, OPERATOR_TOKEN }, parsed.cluster, key, links),
      keyFile,
      tokenFile: env.TOKEN_FILE,
    },
  };
}

function buildConfig(
  values: Values,
  cluster: Cluster,
  key: Buffer,
  links: readonly LastingLinkFault<string>[],
): Omit<Config, 'keyFile' | 'tokenFile'> {
  // Not `localhost`: the URL carries the token, and `localhost` may resolve to another program on [::1].
  const publicUrl = values.PUBLIC_URL ?? `http://127.0.0.1:${values.CONSOLE_PORT}`;
  const member = protocolConfig(values, 'member', cluster);
  const election = electionConfig(values);
  const network = {
    nodes: cluster,
    delay: values.LINK_DELAY,
    loss: values.LINK_LOSS,
    links,
  };
  const orchestrator = orchestratorOf(values, cluster);
  const isCompose = values.RUNTIME === 'docker' && orchestrator === undefined;
  const { hostname, origin, pathname } = new URL(publicUrl);
  const names = values.ALLOWED_HOSTS?.toLowerCase().split(',') ?? [];
  return {
    cluster,
    key,
    listenHost: values.LISTEN_HOST,
    consolePort: values.CONSOLE_PORT,
    metricsPort: values.METRICS_PORT,
    runtime: values.RUNTIME,
    orchestrator,
    isCompose,
    runsDir: values.RUNS_DIR,
    average: member.berkeley.average,
    clocks: nodeClockAssumptionsOf(member),
    election,
    faults: {
      ...network,
      settings: {
        servers: 'leader',
        ...member,
        nodes: cluster,
        delays: delaysOf({ ...network, delay: network.delay ?? undefined }),
      },
    },
    mutex: member.mutex && { ...member.mutex, fencing: values.FENCING },
    recorded: {
      ...clusterConfigOf(cluster, member, network.delay, network.loss),
      ...(links.length > 0 && { links: network.links.map(formatTimelineLine) }),
    },
    access: {
      hosts: new Set([...loopbackHosts, hostname, ...names]),
      // A configured host name is assumed to be served by a TLS proxy on the default port.
      origins: new Set([origin, ...names.map((name) => `https://${name}`)]),
      basePath: pathname.replace(/\/+$/, ''),
      operatorToken: values.OPERATOR_TOKEN ?? randomBytes(16).toString('hex'),
      viewerToken: values.VIEWER_TOKEN,
    },
    publicUrl,
    grafanaUrl: values.GRAFANA_URL ?? (isCompose ? 'http://127.0.0.1:3000' : null),
    prometheusUrl: values.PROMETHEUS_URL ?? (isCompose ? 'http://127.0.0.1:9090' : null),
    pingMs: values.PING_MS,
    trueTime: values.TRUE_TIME,
    logLevel: values.LOG_LEVEL,
    logFormat: values.LOG_FORMAT,
  };
}

function orchestratorOf(
  { RUNTIME, KUBERNETES_NAMESPACE: namespace, SWARM_STACK: stack }: Values,
  cluster: Cluster,
): Orchestrator | undefined {
  if (RUNTIME !== 'docker') return undefined;
  if (namespace !== undefined)
    return {
      name: 'kubernetes',
      namespace,
      pods: Object.fromEntries(cluster.map(({ name, host }) => [name, podOf(host)])),
    };
  return stack === undefined ? undefined : { name: 'swarm', stack };
}

/** Formats a rejected value for an error message. A token is hidden, because it is secret even if it is invalid. */
const formatValue = (name: string, given: string | undefined): string =>
  name.endsWith('_TOKEN') ? '...' : sanitise(given ?? '').slice(0, 80);
