/** Says whether anything is wrong now with one part of the cluster: its clocks, its elections or its lock. */

import { type Problem, problemsOf, type Severity, worstOf } from '../../../../shared/checkers/standing.ts';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { describeAbsent } from '../../data/analysis/conditions.ts';
import type { Part } from '../../data/history/log.ts';
import { withMessageNames } from '../../text/algorithms.ts';
import { describeFault } from '../../text/faults.ts';
import { describeUnexplained } from '../../text/problems.ts';
import { sidesOf } from '../overview/leader-layout.ts';

const parts: Readonly<Record<Part, { readonly name: string; readonly rules: RegExp }>> = {
  clock: { name: 'the clocks', rules: /^(?:clock|berkeley)\./ },
  election: { name: 'the leadership', rules: /^(?:election|ring|detector)\./ },
  lock: { name: 'the lock', rules: /^(?:mutex|ledger)\./ },
};

export interface PartStatus {
  readonly tone: Severity;
  readonly text: string;
  /** The part's invariants that are violated now. `earlier` are those that were, with the latest first. */
  readonly violated: readonly Problem[];
  readonly earlier: readonly Problem[];
}

/**
 * `problem` is a clause for what the view itself sees. It comes first, because a checker tolerates much that a fault
 * causes, and its verdicts arrive only once a second.
 */
export function partStatusOf({ verdicts }: Pick<StateView, 'verdicts'>, part: Part, problem?: string): PartStatus {
  const { name, rules } = parts[part];
  const problems = problemsOf(verdicts.filter(({ rule }) => rules.test(rule)));
  const violated = problems.filter(({ when }) => when === 'now');
  const wrong = problem ?? violated[0]?.finding;
  const present = wrong === undefined ? `Nothing is wrong with ${name} now.` : `Wrong now: ${wrong}.`;
  return {
    tone: worstOf([problem === undefined ? 'good' : 'bad', ...problems.map(({ severity }) => severity)]),
    text: withMessageNames(`${present} ${describeUnexplained(problems)}`.trimEnd()),
    violated,
    earlier: problems.filter(({ when }) => when === 'earlier').sort((a, b) => (b.of.lastUs ?? 0) - (a.of.lastUs ?? 0)),
  };
}

/** The nodes that do not run and the active faults, as sentences. */
export function describeFaults(state: Pick<StateView, 'nodes' | 'faults'>): string {
  const sides = sidesOf(state).map((side) => side.map(({ name }) => name).join(', '));
  const others = state.faults.filter(
    ({ verb }) => verb !== 'kill' && verb !== 'pause' && (verb !== 'partition' || sides.length < 2),
  );
  return [
    ...describeAbsent(state).map((clause) => `${clause}.`),
    ...(sides.length < 2 ? [] : [`The network is split: ${sides.join(' | ')}.`]),
    ...(others.length === 0 ? [] : [`Active faults: ${others.map((fault) => describeFault(fault)).join('; ')}.`]),
  ].join(' ');
}
