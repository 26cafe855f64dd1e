/**
 * The run record: the data that a history file stores in addition to its events, so that the history can be checked
 * again without its scenario. Times are in microseconds.
 */

import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import type { MutexConfig } from '../../algorithms/locks/config.ts';
import type { VerdictKind } from '../../checkers/verdict.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, later } from '../../core/time.ts';
import { type Delay, formatDelay } from '../../runtime/faults/delay.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { ClockAlgorithmName, NodeConfig, Role } from '../../runtime/node/node.ts';
import { type Choice, choiceOf, isSameChoice } from '../../runtime/node/setup.ts';
import { acceptedVerdictsOf } from '../../scenarios/expected-verdicts.ts';
import { type CheckResult, configOf, type Run, type Scenario } from '../../scenarios/scenario.ts';
import { formatTimelineLine } from '../../scenarios/text.ts';

/** The event of each round names the rule that it used, and `drifts` decides the policy and the retries. */
type Settings<Config> = Omit<Config, 'plant' | 'policy' | 'firstRound' | 'retryAfter'>;

/**
 * The configuration that the nodes were started with. Defaults are written out, because a later release may change
 * them.
 */
export interface ClusterConfig {
  readonly nodes: readonly { readonly id: NodeId; readonly name: string; readonly role: Role }[];
  readonly clock: ClockAlgorithmName;
  readonly servers: 'leader' | 'all';
  /** Absent if the clocks drift like real quartz. */
  readonly drifts?: 'large';
  readonly cristian: Settings<NodeConfig['cristian']>;
  readonly berkeley: Settings<NodeConfig['berkeley']>;
  readonly election: Settings<ElectionConfig> | null;
  readonly mutex: Settings<MutexConfig> | null;
  readonly fencing: boolean;
  /** In the syntax of the environment variable LINK_DELAY; `null` if links add no delay. */
  readonly delay: string | null;
  readonly loss: number;
  /** The link faults that the environment variable LINKS sets on a live cluster, as lines of a scenario file. */
  readonly links?: readonly string[];
  /**
   * How long after its start a node may delay its first clock reading. A scenario on real nodes waits for their
   * start. In histories up to 0.15.0, a live cluster also waited for Prometheus, which gave the field its name.
   */
  readonly prometheusWait?: Duration;
}

/** A change of algorithms, at the time when the first node applied it. */
export type Switch = Pick<EventOf<'node.switched'>, 'trueUs' | 'number' | 'generation'> & Choice;

/** The part of the record that stays the same, whichever period of the run a file holds. */
export interface RunInfo {
  /** The version of Lockstep that made the run. */
  readonly release: string;
  readonly runtime: string;
  readonly config: ClusterConfig;
  /** Includes the switches before the first stored event. */
  readonly switches: readonly Switch[];
  /** Reasons why these events cannot prove a bug, such as events that the console never received. */
  readonly caveats: readonly string[];
  /** Present if the console was still waiting for a node's events from this time on. The verdicts end here. */
  readonly checkedUntilUs?: number | undefined;
}

export interface RunRecord extends RunInfo {
  readonly fromUs: number;
  readonly untilUs: number;
  /** Present if the history is a whole run of a scenario. */
  readonly scenario?: ScenarioRecord;
}

export interface ScenarioRecord {
  readonly name: string;
  readonly title: string;
  readonly seed: number;
  readonly jitterUs: number;
  /**
   * The faults, as lines of a scenario file. The checker of the failure detector needs them, because a history records
   * no heartbeats.
   */
  readonly links?: readonly string[];
  readonly timeline?: readonly string[];
  /** For each invariant, the verdict that the scenario expects instead of `holds`. */
  readonly verdicts: Readonly<Record<string, VerdictKind>>;
  /** Expectations are code, so the file stores their results. */
  readonly expectations: CheckResult['expectations'];
}

export function clusterConfigOf(
  nodes: ClusterConfig['nodes'],
  member: NodeConfig,
  delay: Delay | null,
  loss: number,
): ClusterConfig {
  const { clock, servers = 'leader', drifts, cristian, berkeley, election, mutex, ledger } = member;
  return {
    nodes: nodes.map(({ id, name, role }) => ({ id, name, role })),
    clock,
    servers,
    ...(drifts && { drifts }),
    cristian: settingsOf(cristian),
    berkeley: settingsOf(berkeley),
    election: election === undefined ? null : settingsOf(election),
    mutex: mutex === undefined ? null : settingsOf(mutex),
    fencing: ledger?.fencing ?? true,
    delay: delay && formatDelay(delay),
    loss,
  };
}

function settingsOf<Config extends object>(
  config: Config & Partial<Record<'plant' | 'policy' | 'firstRound' | 'retryAfter', unknown>>,
): Settings<Config> {
  const { plant, policy, firstRound, retryAfter, ...settings } = config;
  return settings;
}

export const scenarioConfigOf = (scenario: Scenario): ClusterConfig => ({
  ...clusterConfigOf(scenario.nodes, configOf(scenario, 'member'), scenario.delay, scenario.loss),
  ...(scenario.prometheusWait !== undefined && { prometheusWait: scenario.prometheusWait }),
});

export const switchesIn = (history: readonly HistoryEvent[]): readonly Switch[] =>
  history.filter((event) => event.kind === 'node.switched').reduce(addSwitch, []);

/** Adds a switch, unless another node has reported it already. */
export function addSwitch(switches: readonly Switch[], reported: Switch): readonly Switch[] {
  const { trueUs, number, generation } = reported;
  // The two sides of a partition can give the same number to different switches.
  const isKnown = switches.some(
    (known) => known.number === number && known.generation === generation && isSameChoice(known, reported),
  );
  return isKnown ? switches : [...switches, { trueUs, number, generation, ...choiceOf(reported) }];
}

export function scenarioRunRecord(
  { scenario, history, from, jitter }: Run,
  { expectations, verdicts = [] }: Pick<CheckResult, 'expectations'> & Partial<CheckResult>,
  { release, runtime, seed }: Pick<RunInfo, 'release' | 'runtime'> & { readonly seed: number },
): RunRecord {
  const { name, title, span, links = [], timeline } = scenario;
  return {
    release,
    runtime,
    config: scenarioConfigOf(scenario),
    switches: switchesIn(history),
    caveats: [],
    fromUs: from,
    untilUs: later(from, span),
    scenario: {
      name,
      title,
      seed,
      jitterUs: jitter,
      links: links.map(formatTimelineLine),
      timeline: timeline.map(formatTimelineLine),
      verdicts: acceptedVerdictsOf(scenario, verdicts),
      expectations: expectations,
    },
  };
}
