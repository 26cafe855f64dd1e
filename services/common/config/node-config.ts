/**
 * Reads a node's configuration from the environment, and reports all errors at once.
 *
 * Every value is validated before the node opens a port. Each error names the variable, its value and the allowed
 * values.
 */

import { randomInt } from 'node:crypto';
import type { Duration, Ppm } from '../../../shared/core/time.ts';
import type { LinkRule } from '../../../shared/runtime/faults/link-rules.ts';
import type { NodeConfig } from '../../../shared/runtime/node/node.ts';
import { type Cluster, type Peer, parseCluster } from '../cluster.ts';
import { checkWritable, readKey } from '../files.ts';
import type { TrueTimeSource } from '../host-clock.ts';
import { type LogFormat, sanitise } from '../log.ts';
import { validateElection } from './elections.ts';
import { validateQuorums } from './mutexes.ts';
import { linkRulesOf } from './network.ts';
import { type ProgramConfig, programConfig, validateProgramCommand, validateProgramPart } from './program.ts';
import { protocolConfig } from './protocol-config.ts';
import { readVariables, settingOf, type VariableName, type VariableValues } from './variables.ts';

export interface Config {
  readonly cluster: Cluster;
  readonly self: Peer;
  readonly key: Buffer;
  readonly listenHost: string;
  /** The Kubernetes namespace of the node's pod. */
  readonly namespace: string | undefined;
  readonly stateDir: string;
  readonly oscillator: OscillatorConfig;
  readonly node: NodeConfig;
  /** The user's own program. Only members run it. */
  readonly program: ProgramConfig | undefined;
  readonly mode: 'classic' | 'safe';
  readonly rules: readonly LinkRule[];
  readonly seed: number;
  /** The interval between pings on each connection. */
  readonly pingMs: number;
  /** The UDP port for NTP clients; `null` disables NTP. */
  readonly ntpPort: number | null;
  readonly trueTime: TrueTimeSource;
  readonly logLevel: string;
  readonly logFormat: LogFormat;
}

/** The initial error of the raw clock. */
export interface OscillatorConfig {
  readonly offset: Duration;
  readonly drift: Ppm;
  readonly wander: Ppm;
}

export type NodeConfigResult =
  | { readonly ok: true; readonly config: Config }
  /** `unlistedId` is the node's id if CLUSTER lacks it. */
  | { readonly ok: false; readonly errors: readonly string[]; readonly unlistedId?: number };

export function readConfig(env: NodeJS.ProcessEnv): NodeConfigResult {
  const errors: string[] = [];
  const addError = (name: VariableName, problem: string): void => {
    const given = settingOf(env, name);
    errors.push(
      given === undefined
        ? `${name} is not set, and ${problem}`
        : `${name}=${sanitise(given).slice(0, 200)} ${problem}`,
    );
  };
  const values = readVariables(env, (name, allowed) =>
    addError(name, settingOf(env, name) ? `is invalid: expected ${allowed}` : `must be ${allowed}`),
  );
  const cluster = readCluster(values, errors);
  const self = findSelf(values, cluster, addError);
  const key = values.KEY_FILE === undefined ? undefined : readKey(values.KEY_FILE);
  if (typeof key === 'string') errors.push(`KEY_FILE=${values.KEY_FILE} ${key}`);
  const directoryError = values.STATE_DIR === undefined ? undefined : checkWritable(values.STATE_DIR);
  if (directoryError !== undefined) errors.push(`STATE_DIR=${values.STATE_DIR} ${directoryError}`);
  errors.push(...validateElection(values), ...validateQuorums(values, cluster), ...validateProgramPart(values));
  if (self?.role === 'member') errors.push(...validateProgramCommand(values));
  const links = linkRulesOf(values, cluster ?? []);
  if (typeof links === 'string') errors.push(links);
  const node = protocolConfig(values, self?.role ?? 'member', cluster ?? []);
  if (node.berkeley.gather >= node.berkeley.period)
    errors.push(
      `BERKELEY_GATHER_MS is ${node.berkeley.gather / 1e3}: it must be less than CLOCK_PERIOD_MS, which is ${node.berkeley.period / 1e3}`,
    );

  if (
    errors.length > 0 ||
    cluster === undefined ||
    self === undefined ||
    typeof key !== 'object' ||
    typeof links === 'string'
  )
    return {
      ok: false,
      errors,
      ...(cluster && !self && values.NODE_ID !== undefined && { unlistedId: values.NODE_ID }),
    };
  const valid = values as Required<VariableValues>;
  const oscillator = { offset: valid.OFFSET_MS, drift: valid.DRIFT_PPM[valid.DRIFTS], wander: valid.WANDER_PPM };
  const seed = valid.SEED ?? randomInt(2 ** 32);
  const config = {
    cluster,
    self,
    key,
    listenHost: valid.LISTEN_HOST,
    namespace: values.KUBERNETES_NAMESPACE,
    stateDir: valid.STATE_DIR,
    oscillator,
    node,
    program: self.role === 'member' ? programConfig(values) : undefined,
    mode: valid.MODE,
    rules: buildLinkRules(values, links),
    seed,
    pingMs: valid.PING_MS,
    ntpPort: valid.NTP_PORT,
    trueTime: valid.TRUE_TIME,
    logLevel: valid.LOG_LEVEL,
    logFormat: valid.LOG_FORMAT,
  };
  return { ok: true, config };
}

function readCluster({ CLUSTER }: VariableValues, errors: string[]): Cluster | undefined {
  const parsed = CLUSTER === undefined ? undefined : parseCluster(CLUSTER);
  if (parsed?.ok === false) errors.push(...parsed.errors.map((error) => `CLUSTER ${error}`));
  return parsed?.ok === true ? parsed.cluster : undefined;
}

function findSelf(
  { NODE_ID, NODE_NAME }: VariableValues,
  cluster: Cluster | undefined,
  addError: (name: VariableName, problem: string) => void,
): Config['self'] | undefined {
  if (cluster === undefined || NODE_ID === undefined) return undefined;
  const self = cluster.find((peer) => peer.id === NODE_ID);
  if (self === undefined) {
    addError(
      'NODE_ID',
      `is invalid: expected one of the ids in CLUSTER: ${cluster.map(({ id, name }) => `${id} (${name})`).join(', ')}`,
    );
    return undefined;
  }
  if (NODE_NAME !== undefined && NODE_NAME !== self.name)
    addError('NODE_NAME', `is invalid: node ${self.id} is named ${self.name} in CLUSTER`);
  return self;
}

/** The loss rule comes before the delay rules, which then apply to the messages that are not lost. */
const buildLinkRules = (
  { LINK_LOSS = 0, LINK_DELAY }: VariableValues,
  links: readonly LinkRule[],
): readonly LinkRule[] => [
  ...(LINK_LOSS > 0 ? [{ does: 'lose', probability: LINK_LOSS } as const] : []),
  ...links,
  ...(LINK_DELAY ? [{ does: 'delay', delay: LINK_DELAY } as const] : []),
];
