/**
 * A scenario: nodes, clocks, links, algorithms, a timeline of faults, and expectations of the run.
 *
 * The same scenario runs in the simulator, as local processes and in containers. Every runtime produces a history,
 * which this file checks with the same checkers and expectations.
 */

import type { ElectionSettings } from '../algorithms/elections/config.ts';
import type { MutexConfig } from '../algorithms/locks/config.ts';
import type { ClockAssumptions } from '../checkers/clock/clock.ts';
import { type CheckedCluster, RunChecker } from '../checkers/run-checker.ts';
import type { Verdict } from '../checkers/verdict.ts';
import type { NodeId } from '../core/protocol.ts';
import type { Text } from '../core/text/clause.ts';
import { type Duration, later, longest, none, type Ppm, type TrueTime } from '../core/time.ts';
import type { Delay } from '../runtime/faults/delay.ts';
import type { LinkRule } from '../runtime/faults/link-rules.ts';
import type { FaultAction, LastingLinkFault } from '../runtime/faults/types.ts';
import type { HistoryEvent } from '../runtime/history.ts';
import { type Choice, type ClockAlgorithmName, type NodeConfig, type Role, settingsOf } from '../runtime/node/node.ts';
import type { ClockAt } from '../runtime/oracle.ts';
import {
  delaysOf,
  electionConfigOf,
  mutexConfigOf,
  nodeConfig,
  type Tuning,
  tuneForDelays,
} from '../runtime/tuning.ts';
import { acceptedVerdictsOf, type VerdictExpectations } from './expected-verdicts.ts';

export interface ScenarioNode {
  readonly id: NodeId;
  readonly name: string;
  readonly role: Role;
  readonly offset: Duration;
  readonly drift: Ppm;
}

/** A fault or a request, scheduled `at` after the start of the run. */
export type TimelineEntry = { readonly at: Duration } & Action;

export type Action = FaultAction<string> | ClusterRequest;

export type ClusterRequest =
  /** The node starts an election. Default: the lowest member that is up. */
  | { readonly verb: 'elect'; readonly node?: string }
  /** The node requests the critical section. */
  | { readonly verb: 'enter'; readonly node: string }
  /** The node switches the cluster to other algorithms, if it is the leader. Default: the leader at that time. */
  | { readonly verb: 'switch'; readonly node?: string; readonly choice: Partial<Choice> }
  /** Makes some clocks jump. `scrambleSteps` chooses the clocks, depending on the leader at that time. */
  | { readonly verb: 'scramble'; readonly node?: never }
  /** The node starts a transaction, and commits it once its timestamp is guaranteed to be in the past. */
  | { readonly verb: 'commit'; readonly node: string }
  | LogicalRequest;

/** An input for a user's logical clock. `recall` asks again for the timestamp of the node's latest local event. */
export type LogicalRequest =
  | { readonly verb: 'local' | 'recall'; readonly node: string }
  | { readonly verb: 'send'; readonly node: string; readonly peer: string };

export const logicalVerbs = ['local', 'send', 'recall'] as const satisfies readonly LogicalRequest['verb'][];

export const isLogicalRequest = <A extends { readonly verb: string }>(action: A): action is A & LogicalRequest =>
  logicalVerbs.some((verb) => verb === action.verb);

/** If the members run a user's program, a node that is killed at time zero does not start until that fault ends. */
export const isLateStart = (
  entry: TimelineEntry,
): entry is TimelineEntry & { readonly verb: 'kill'; readonly node: string; readonly at: 0 } =>
  entry.verb === 'kill' && entry.at === 0 && entry.lasts !== undefined;

export const isClusterRequest = <A extends Action>(action: A): action is Extract<A, ClusterRequest> =>
  ['elect', 'enter', 'commit', 'switch', 'scramble', ...logicalVerbs].includes(action.verb);

export interface Scenario extends VerdictExpectations {
  readonly name: string;
  /** A short description for the list of scenarios. */
  readonly title: string;
  readonly seed: number;
  readonly nodes: readonly ScenarioNode[];
  readonly clock: ClockAlgorithmName;
  /** Whether the clock algorithm `program` is a logical clock. */
  readonly isLogical?: true;
  /**
   * Election settings that differ from a real cluster's defaults. If omitted, the highest node is the leader and no
   * election runs.
   */
  readonly election?: ElectionSettings;
  /**
   * Mutual exclusion settings that differ from a real cluster's defaults. If omitted, no node requests the critical
   * section.
   */
  readonly mutex?: Partial<MutexConfig>;
  /** Whether the ledger rejects stale writes. Default: true. */
  readonly fencing?: boolean;
  /** The one-way delay of every link, sampled for each frame. `loss` is the fraction of frames that is lost. */
  readonly delay: Delay;
  readonly loss: number;
  /** Link faults that apply from the start, such as a different delay in one direction. */
  readonly links?: readonly LastingLinkFault<string>[];
  readonly tuning?: Tuning;
  /** Set only for a run on real nodes, or for its recorded history: see `ClusterConfig`. */
  readonly prometheusWait?: Duration;
  readonly span: Duration;
  readonly timeline: readonly TimelineEntry[];
  readonly expectations: readonly Expectation[];
  /** Formats the run in the lab sheet's wording. Only for scenarios from the lab sheet. */
  readonly labSheet?: (run: Run) => readonly string[];
}

export interface Expectation {
  /** The expectation as a sentence. */
  readonly says: Text;
  readonly met: (run: Run) => boolean;
  /** Describes what happened in a run that does not meet the expectation. */
  readonly instead?: (run: Run) => Text;
  /**
   * Starts the same check as a fold over the events. If an expectation has no fold, `ScenarioChecker` retains the whole
   * history for it.
   */
  readonly fold?: () => ExpectationFold;
  /** The expectation as part of the `expect` field of a scenario file, if a file can state it. */
  readonly field?: Readonly<Record<string, string | number | Readonly<Record<string, string | number>>>>;
}

/** Receives the events of one run in order, and then answers like the `Expectation` itself. */
export interface ExpectationFold {
  readonly observe?: (event: HistoryEvent) => void;
  readonly met: (run: RunContext) => boolean;
  readonly instead?: (run: RunContext) => Text;
}

/** The result of running a scenario. The history is ordered by true time. */
export interface Run extends RunContext {
  readonly history: readonly HistoryEvent[];
}

/** A run without its history. */
export interface RunContext {
  readonly scenario: Scenario;
  readonly from: TrueTime;
  /** Wall-clock microseconds since 1970 at true time zero, to print clocks as times of day. */
  readonly epoch: number;
  /**
   * The maximum delay that the runtime added to a message beyond its link delay; zero in the simulator. Results may
   * differ from calculated values by this much.
   */
  readonly jitter: Duration;
  /** Set if the run may have had faults that are not in the scenario's timeline. */
  readonly hasUnknownFaults?: boolean;
  /** See `CheckedCluster`. */
  readonly checkedUntil?: TrueTime | undefined;
  /** Set if the history does not tell a silent node from a crashed one, so a node that counts as down may still send. */
  readonly lacksSilences?: boolean | undefined;
}

export interface CheckResult {
  readonly verdicts: readonly Verdict[];
  readonly expectations: readonly {
    readonly says: string;
    readonly met: boolean;
    readonly instead?: string | undefined;
  }[];
  /**
   * One message for each verdict that differs from the expected one. For an invariant that `expectedVerdicts` does not name,
   * `holds` and `at-risk` both pass.
   */
  readonly unexpected: readonly string[];
  readonly held: boolean;
}

export const namesOf = ({ nodes }: Scenario): ReadonlyMap<NodeId, string> => new Map(nodes.map((n) => [n.id, n.name]));

export const baseLinkRulesOf = ({ delay, loss }: Pick<Scenario, 'delay' | 'loss'>): readonly LinkRule[] => [
  ...(loss > 0 ? [{ does: 'lose', probability: loss } as const] : []),
  { does: 'delay', delay },
];

/** The configuration of one node in the scenario. */
export const configOf = (scenario: Scenario, role: Role): NodeConfig => ({
  ...nodeConfig(
    role,
    scenario.clock,
    tuneForDelays(delaysOf(scenario), scenario.tuning),
    scenario.election === undefined ? undefined : electionConfigOf(scenario),
  ),
  ...(scenario.mutex === undefined
    ? {}
    : {
        mutex: mutexConfigOf({ ...ledgerConfigOf(scenario), ...scenario.mutex }, delaysOf(scenario), scenario.tuning),
      }),
  ...(scenario.mutex === undefined &&
    scenario.timeline.some((entry) => entry.verb === 'switch' && entry.choice.mutex) && {
      laterMutex: mutexConfigOf({}, delaysOf(scenario), scenario.tuning),
    }),
  ...(scenario.isLogical && { isLogical: true }),
  ledger: { fencing: scenario.fencing ?? true },
});

function ledgerConfigOf({ nodes }: Scenario): Pick<MutexConfig, 'ledger'> {
  const ledger = nodes.find(({ role }) => role === 'ledger')?.id;
  return ledger === undefined ? {} : { ledger };
}

/** The assumptions of the clock algorithms, with the scenario's tuning. */
export function clockAssumptionsOf(scenario: Scenario): ClockAssumptions {
  const config = configOf(scenario, 'member');
  const hasDevice = scenario.nodes.some(({ role }) => role === 'device');
  const ofDevices = config.servers === 'all' ? 'marzullo' : 'cristian';
  const switched = scenario.timeline.flatMap((entry) =>
    entry.verb === 'switch' && entry.choice.clock ? [settingsOf(entry.choice.clock)] : [],
  );
  return nodeClockAssumptionsOf(config, scenario.prometheusWait, hasDevice ? [ofDevices, ...switched] : switched);
}

/**
 * `heldFor`: how long after its start the runtime may delay a node's first reading. `alsoUsed`: the algorithms of the
 * devices, and those that a switch may start. Every clock must keep to the lowest drift limit of them all.
 */
export function nodeClockAssumptionsOf(
  config: Pick<NodeConfig, 'clock' | 'servers' | 'drifts' | 'cristian' | 'berkeley' | 'marzullo'>,
  heldFor: Duration = none,
  alsoUsed: readonly ('cristian' | 'berkeley' | 'marzullo')[] = ['cristian', 'berkeley', 'marzullo'],
): ClockAssumptions {
  const { rho, period } = config[settingsOf(config.clock)];
  return {
    rho: Math.min(rho, ...alsoUsed.map((name) => config[name]?.rho ?? rho)) as Ppm,
    period: longest(period, ...alsoUsed.map((name) => config[name]?.period ?? period)),
    leastDelay: config.cristian.leastDelay,
    average: config.berkeley.average,
    setup: { ...config, heldFor },
    gamma: config.berkeley.gamma,
  };
}

/** What the checkers need to know about a run before its first event. */
export type RunStart = Omit<RunContext, 'epoch'>;

interface ScenarioCluster extends CheckedCluster {
  readonly clocks: ClockAssumptions;
  readonly mutex: (MutexConfig & { readonly fencing: boolean }) | null;
}

export function checkedClusterOf({
  scenario,
  from,
  jitter,
  hasUnknownFaults = false,
  checkedUntil,
  lacksSilences,
}: RunStart): ScenarioCluster {
  const { nodes, delay, loss, links, timeline, mutex, fencing = true } = scenario;
  const election = scenario.election && electionConfigOf(scenario);
  const settings = { servers: 'leader' as const, ...configOf(scenario, 'member'), nodes, delays: delaysOf(scenario) };
  const isCounted = election !== undefined && election.algorithm !== 'program' && election.begins === 'manual';
  return {
    clocks: clockAssumptionsOf(scenario),
    election,
    mutex: mutex === undefined ? null : { ...mutexConfigOf(mutex, delaysOf(scenario), scenario.tuning), fencing },
    faults: { nodes, delay, loss, links, timeline, from, isComplete: jitter === 0 && !hasUnknownFaults, settings },
    checkedUntil,
    isFromConsole: hasUnknownFaults && !lacksSilences,
    counting: isCounted ? { equalDelays: delay.distribution === 'constant' } : undefined,
  };
}

/** A checker for a run of the scenario in the simulator. */
export const checkerOf = (scenario: Scenario): RunChecker =>
  new RunChecker(checkedClusterOf({ scenario, from: 0 as TrueTime, jitter: none }));

export const endOf = ({ from, scenario }: Pick<RunContext, 'scenario' | 'from'>): TrueTime =>
  later(from, scenario.span);

function checkHistory(run: Run): RunChecker {
  const checker = new RunChecker(checkedClusterOf(run));
  for (const event of run.history) checker.observe(event);
  return checker;
}

export const checkRun = (run: Run): CheckResult => compareWithExpectations(run, verdictsOf(run));

export const verdictsOf = (run: Run): readonly Verdict[] => checkHistory(run).finalVerdicts(endOf(run));

/** The clock of every node that is running at the end of the history. */
export const finalClocks = (run: Run): ReadonlyMap<NodeId, ClockAt> =>
  clocksOf(run.scenario, checkHistory(run), run.history.at(-1)?.trueUs);

/** The clock of every running node at `at`, which must not be before the last event. */
export function clocksOf(
  { nodes }: Scenario,
  checker: RunChecker,
  at: TrueTime = checker.now,
): ReadonlyMap<NodeId, ClockAt> {
  const clocks = nodes.map(({ id }) => [id, checker.clocks?.bound.at(id, at)] as const);
  return new Map(clocks.filter((entry): entry is readonly [NodeId, ClockAt] => entry[1] !== undefined));
}

/** The verdicts that the scenario does not accept. Their messages come first in `unexpected`, in this order. */
export function findMismatches(scenario: Scenario, verdicts: readonly Verdict[]): readonly Verdict[] {
  const accepted = acceptedVerdictsOf(scenario, verdicts);
  // On a busy machine a frame may take longer than assumed. `at-risk` means that the invariant still held, so it
  // passes.
  return verdicts.filter(
    ({ rule, verdict }) => !(accepted[rule] === undefined ? ['holds', 'at-risk'] : [accepted[rule]]).includes(verdict),
  );
}

/** Compares the verdicts and the run with what the scenario expects. */
export function compareWithExpectations(run: Run, verdicts: readonly Verdict[]): CheckResult {
  const { scenario } = run;
  const accepted = acceptedVerdictsOf(scenario, verdicts);
  const unchecked = Object.keys(accepted).filter((name) => !verdicts.some(({ rule }) => rule === name));
  const unexpected = [
    ...findMismatches(scenario, verdicts).map(
      ({ rule, verdict }) =>
        `${rule} was expected to end as ${accepted[rule] ?? 'holds'}, but its verdict is ${verdict}`,
    ),
    ...unchecked.map((rule) => `there is no verdict on ${rule}`),
  ];
  const expectations = scenario.expectations.map((expectation) => {
    const { says } = expectation;
    const met = expectation.met(run);
    const instead = met ? undefined : expectation.instead?.(run);
    return { says: String(says), met, ...(instead !== undefined && { instead: String(instead) }) };
  });
  return { verdicts, expectations, unexpected, held: unexpected.length === 0 && expectations.every(({ met }) => met) };
}
