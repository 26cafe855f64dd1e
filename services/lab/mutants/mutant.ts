/**
 * A planted bug, and the whole cluster that runs with it: a checker that never failed has proven nothing. The same cluster runs without
 * it as well, under the same misfortunes, and there no rule may find a bug.
 */
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import type { HistoryEvent } from '../../../shared/history.ts';
import type { Node } from '../../../shared/node.ts';
import type { Protocol } from '../../../shared/protocol.ts';
import { judge, type Scenario } from '../../../shared/scenario/scenario.ts';
import { play } from '../../../shared/sim/play.ts';

export interface Mutant {
  /** What it is planted into, and what it does: `lamport/does-not-queue`. */
  readonly name: string;
  readonly says: string;
  /** The rule that must find a bug. */
  readonly rule: string;
  /** The cluster as it is. */
  readonly sound: Scenario;
  /** The same cluster, told to run the bug, where an algorithm has a place for one. */
  readonly planted?: Scenario;
  /** Otherwise the bug lies around the algorithms: in what a node takes, keeps and does. */
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
  /** Or in what the oracle says. */
  readonly retell?: (event: HistoryEvent) => HistoryEvent;
}

export interface Trial {
  readonly name: string;
  readonly says: string;
  readonly rule: string;
  /** The rules that found a bug where it is planted, with their words. */
  readonly caughtBy: readonly Verdict[];
  /** And where it is not: a false alarm. */
  readonly alarms: readonly Verdict[];
  readonly isCaught: boolean;
}

/** One cluster is the control of many bugs, and is played once. */
const controls = new WeakMap<Scenario, readonly Verdict[]>();

export function trial({ name, says, rule, sound, planted = sound, mutate, retell = (event) => event }: Mutant): Trial {
  const run = play(planted, planted.seed, mutate);
  const caughtBy = bugs(judge({ ...run, history: run.history.map(retell) }).verdicts);
  const alarms = controls.get(sound) ?? bugs(judge(play(sound)).verdicts);
  controls.set(sound, alarms);
  return { name, says, rule, caughtBy, alarms, isCaught: alarms.length === 0 && caughtBy.some((verdict) => verdict.rule === rule) };
}

const bugs = (verdicts: readonly Verdict[]): readonly Verdict[] => verdicts.filter(({ verdict }) => verdict === 'bug');
