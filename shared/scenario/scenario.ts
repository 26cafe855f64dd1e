/**
 * A scenario: nodes, clocks, links, algorithms, a timeline of faults, and what is expected of the run.
 *
 * The same scenario runs in the simulator, as local processes and in containers. Whatever the world, the run leaves a
 * history, and the same checkers and expectations judge it here.
 */

import { progressLimitsOf } from '../checkers/clock/progress.ts';
import { type Assumed, ClockJudge } from '../checkers/clock.ts';
import { heartbeatFaults } from '../checkers/election/heartbeat-faults.ts';
import { called, ElectionJudge } from '../checkers/election.ts';
import { MutexJudge } from '../checkers/mutex.ts';
import type { Finding, Verdict } from '../checkers/verdict.ts';
import type { ElectionConfig } from '../elections/config.ts';
import type { Deed as FaultDeed, LinkDeed } from '../faults/deeds.ts';
import type { Delay } from '../faults/delay.ts';
import type { Rule } from '../faults/rules.ts';
import type { HistoryEvent } from '../history.ts';
import type { MutexConfig } from '../locks/config.ts';
import type { Choice, ClockRule, NodeConfig, Role } from '../node.ts';
import type { ClockAt } from '../oracle.ts';
import type { NodeId } from '../protocol.ts';
import { type Duration, later, longest, none, type Ppm, sum, type TrueTime } from '../time.ts';
import { atPaceOf, delaysOf, electionOf, mutexOf, nodeConfig, type Tuning } from '../tuning.ts';

export interface ScenarioNode {
  readonly id: NodeId;
  readonly name: string;
  readonly role: Role;
  readonly offset: Duration;
  readonly drift: Ppm;
}

/** Something that is done to the cluster, `at` after the start, by somebody who disturbs it or who uses it. */
export type Deed = { readonly at: Duration } & Action;

export type Action = FaultDeed<string> | Use;

export type Use =
  /** The node calls for an election. Without a node, the lowest member that is up does. */
  | { readonly verb: 'elect'; readonly node?: string }
  /** The node wants to enter the critical section. */
  | { readonly verb: 'enter'; readonly node: string }
  /** The node switches the cluster to other algorithms, if it leads. Without a node, the leader at that time does. */
  | { readonly verb: 'switch'; readonly node?: string; readonly choice: Partial<Choice> }
  /** Steps the clocks that `scrambleSteps` chooses, which depends on the leader at that time. */
  | { readonly verb: 'scramble'; readonly node?: never }
  /** A transaction begins there, and commits once its timestamp is surely past. */
  | { readonly verb: 'commit'; readonly node: string };

/** The end of a timed fault of a node. What happens then depends on the node's other faults (`NodeFaults`). */
export interface Expiry {
  readonly at: Duration;
  readonly verb: 'expire';
  readonly node: string;
}

/** A timeline with an expiry after each timed fault of a node. Links end their faults by themselves. */
export const spelledOut = (timeline: readonly Deed[]): readonly (Deed | Expiry)[] =>
  timeline.flatMap((deed): readonly (Deed | Expiry)[] =>
    'node' in deed && 'lasts' in deed && deed.lasts !== undefined
      ? [deed, { at: sum(deed.at, deed.lasts), verb: 'expire', node: deed.node }]
      : [deed],
  );

export const isUse = <A extends Action>(action: A): action is Extract<A, Use> =>
  ['elect', 'enter', 'commit', 'switch', 'scramble'].includes(action.verb);

export interface Scenario {
  readonly name: string;
  /** One sentence for the list of scenarios. */
  readonly title: string;
  readonly seed: number;
  readonly nodes: readonly ScenarioNode[];
  readonly clock: ClockRule;
  /** How the leader is elected, as it departs from the live defaults; without it the highest leads, and nobody is elected. */
  readonly election?: Partial<ElectionConfig>;
  /** How the critical section is guarded, as it departs from the live defaults; without it nobody wants to enter. */
  readonly mutex?: Partial<MutexConfig>;
  /** Whether the ledger refuses stale writes, as it does unless this says otherwise. */
  readonly fencing?: boolean;
  /** One-way delay of every link, drawn for each frame, and the share of frames that is lost. */
  readonly delay: Delay;
  readonly loss: number;
  /** What is other about some links from the start, such as another delay in one direction. */
  readonly links?: readonly Exclude<LinkDeed<string>, { verb: 'heal' | 'break' }>[];
  readonly tuning?: Tuning;
  /** Only for a recorded live cluster: see `ClusterConfig`. */
  readonly prometheusWait?: Duration;
  readonly span: Duration;
  readonly timeline: readonly Deed[];
  readonly expectations: readonly Expectation[];
  /** Findings other than `holds` that a rule is expected to end in: the lesson of the scenario. */
  readonly lessons?: Readonly<Record<string, Finding>>;
  /** What happened, worded as on the lab sheet; none for a scenario that the sheet does not have. */
  readonly labSheet?: (run: Run) => readonly string[];
}

export interface Expectation {
  readonly says: string;
  readonly met: (run: Run) => boolean;
}

/** What a world made of a scenario. The history is in the order of true time. */
export interface Run {
  readonly scenario: Scenario;
  readonly history: readonly HistoryEvent[];
  readonly from: TrueTime;
  /** Wall-clock microseconds since 1970 at true time zero, to print clocks as times of day. */
  readonly epoch: number;
  /** How much longer than its link a message took at most: nothing in the simulator. Numbers worked out by hand may be off by it. */
  readonly jitter: Duration;
}

export interface Judgement {
  readonly verdicts: readonly Verdict[];
  readonly expectations: readonly { readonly says: string; readonly met: boolean }[];
  /** Each verdict that is not as it should be: `holds`, or `at-risk`, where the scenario does not teach otherwise. */
  readonly unexpected: readonly string[];
  readonly held: boolean;
}

export const namesOf = ({ nodes }: Scenario): ReadonlyMap<NodeId, string> => new Map(nodes.map((n) => [n.id, n.name]));

export const rulesOf = ({ delay, loss }: Pick<Scenario, 'delay' | 'loss'>): readonly Rule[] => [
  ...(loss > 0 ? [{ does: 'lose', probability: loss } as const] : []),
  { does: 'delay', delay },
];

/** What one node of the scenario runs. */
export const configOf = (scenario: Scenario, role: Role): NodeConfig => ({
  ...nodeConfig(
    role,
    scenario.clock,
    atPaceOf(delaysOf(scenario), scenario.tuning),
    scenario.election === undefined ? undefined : electionOf(scenario),
  ),
  ...(scenario.mutex === undefined ? {} : { mutex: mutexOf({ ...ledgerIn(scenario), ...scenario.mutex }, delaysOf(scenario)) }),
  ledger: { fencing: scenario.fencing ?? true },
});

function ledgerIn({ nodes }: Scenario): Pick<MutexConfig, 'ledger'> {
  const ledger = nodes.find(({ role }) => role === 'ledger')?.id;
  return ledger === undefined ? {} : { ledger };
}

/** What the algorithms assume, as the scenario has tuned them. */
export const assumedBy = (scenario: Scenario): Assumed => assumedByNode(configOf(scenario, 'member'), scenario.prometheusWait);

/** `heldFor`: the runtime may hold back a node's first reading until so long after its start. */
export function assumedByNode(config: Pick<NodeConfig, 'clock' | 'cristian' | 'berkeley' | 'marzullo'>, heldFor: Duration = none): Assumed {
  const progress = progressLimitsOf(config);
  const { rho, period } = config[config.clock];
  return {
    rho,
    period,
    leastDelay: config.cristian.leastDelay,
    average: config.berkeley.average,
    progress: { ...progress, settle: longest(progress.settle, heldFor) },
    gamma: config.berkeley.gamma,
  };
}

/** Every checker that has something to say of a scenario, told of its events one by one, in the order of true time. */
export class Judges {
  readonly clocks: ClockJudge;
  readonly #elections: ElectionJudge | undefined;
  readonly #sections: MutexJudge | undefined;

  /** `switchesLockOn`: the cluster starts without a lock and gets one by a switch. `from`: when the timeline starts. */
  constructor(scenario: Scenario, switchesLockOn = false, from: TrueTime = 0 as TrueTime) {
    const { election, mutex, fencing = true } = scenario;
    this.clocks = new ClockJudge(assumedBy(scenario));
    const config = electionOf(scenario);
    this.#elections = election && new ElectionJudge(config, undefined, heartbeatFaults(scenario, config.detector, from));
    const lock = mutex && { ...mutexOf(mutex, delaysOf(scenario)), fencing };
    this.#sections = lock !== undefined || switchesLockOn ? new MutexJudge(lock, config.detector.every) : undefined;
  }

  observe(event: HistoryEvent): void {
    this.clocks.observe(event);
    this.#elections?.observe(event);
    this.#sections?.observe(event);
  }

  /** As of `at`. Lines of clocks are judged where they bend, and the last ones end with the history. */
  verdicts(at: TrueTime, last: TrueTime = at): readonly Verdict[] {
    this.clocks.bound.judge(last);
    return [...this.clocks.verdicts(at), ...(this.#elections?.verdicts(at) ?? []), ...(this.#sections?.verdicts(at) ?? [])];
  }
}

export const judge = (run: Run): Judgement => judgementOf(run, verdictsOf(run));

export function verdictsOf(run: Run): readonly Verdict[] {
  const { history, scenario, from } = run;
  return [...judged(run).verdicts(later(from, scenario.span), history.at(-1)?.trueUs), ...costOfCall(run)];
}

/** Compares the verdicts and the run with what the scenario expects. */
export function judgementOf(run: Run, verdicts: readonly Verdict[]): Judgement {
  const { scenario } = run;
  const { lessons = {} } = scenario;
  // On a busy machine a frame may take longer than was assumed: what held all the same, held.
  const surprises = verdicts.filter(({ rule, verdict }) => !(lessons[rule] === undefined ? ['holds', 'at-risk'] : [lessons[rule]]).includes(verdict));
  const unjudged = Object.keys(lessons).filter((lesson) => !verdicts.some(({ rule }) => rule === lesson));
  const unexpected = [
    ...surprises.map(({ rule, verdict }) => `${rule} was to end as ${lessons[rule] ?? 'holds'}, and is ${verdict}`),
    ...unjudged.map((rule) => `there is no verdict on ${rule}`),
  ];
  const expectations = scenario.expectations.map(({ says, met }) => ({ says, met: met(run) }));
  return { verdicts, expectations, unexpected, held: unexpected.length === 0 && expectations.every(({ met }) => met) };
}

/** What the election that was called by command cost. */
function costOfCall({ history, scenario }: Run): readonly Verdict[] {
  if (scenario.election === undefined) return [];
  const config = electionOf(scenario);
  const counted = config.begins === 'when-told' ? called(history, config, scenario.delay.distribution === 'constant') : undefined;
  return counted === undefined ? [] : [counted.verdict];
}

function judged({ history, scenario, from }: Run): Judges {
  const switchesLockOn = scenario.mutex === undefined && history.some((event) => event.kind === 'node.switched' && event.mutex !== null);
  const judges = new Judges(scenario, switchesLockOn, from);
  for (const event of history) judges.observe(event);
  return judges;
}

/** Every clock that runs at the end of the history. */
export function finalClocks(run: Run): ReadonlyMap<NodeId, ClockAt> {
  const end = run.history.at(-1)?.trueUs;
  if (end === undefined) return new Map();
  const { bound } = judged(run).clocks;
  bound.judge(end);
  const clocks = run.scenario.nodes.map((n) => [n.id, bound.at(n.id, end)] as const);
  return new Map(clocks.filter((entry): entry is readonly [NodeId, ClockAt] => entry[1] !== undefined));
}
