/** Says whether one part of the cluster needs attention: its clocks, its elections or its lock. */

import { worstOf } from '../../../../shared/checkers/standing.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { findAlerts } from '../../../../shared/monitor/sentences/alerts.ts';
import { summarisedProblemsOf } from '../../../../shared/monitor/sentences/caveats.ts';
import { describeAbsent } from '../../data/analysis/conditions.ts';
import type { StatusLine } from '../../data/analysis/status-line.ts';
import { describeFault } from '../../text/faults.ts';
import { describeOngoing, describeUnexplained } from '../../text/problems.ts';
import { sidesOf } from '../leader/leader-layout.ts';

const parts: Readonly<Record<Part, { readonly name: string; readonly rules: RegExp }>> = {
  clock: { name: 'the clocks', rules: /^(?:clock|berkeley)\./ },
  election: { name: 'leader election', rules: /^(?:election|ring|detector)\./ },
  lock: { name: 'the lock', rules: /^(?:mutex|ledger)\./ },
};

export type Part = 'clock' | 'election' | 'lock';

export interface PartStatus extends StatusLine {
  /** Whether the Verdicts view says more. */
  readonly hasVerdicts: boolean;
}

/**
 * `problem` is a clause for what the view itself sees. It comes first, because a checker tolerates much that a fault
 * causes, and its verdicts arrive only once a second.
 */
export function partStatusOf(state: StateView, part: Part, problem?: string): PartStatus {
  const alerts = findAlerts(state);
  const own =
    alerts.find((one) => one.part === part || one.part === 'all') ??
    (problem === undefined ? undefined : { text: `${problem}.`, tone: 'warn' as const });
  const seen = own ?? alerts[0];
  const { name, rules } = parts[part];
  // Every view shows a bug. Two leaders are the cause of what a view sees in its own part.
  const problems = summarisedProblemsOf(state).filter(
    ({ verdict, severity, of: { rule } }) =>
      severity !== 'good' &&
      (verdict === 'bug' || rules.test(rule) || (rule === 'election.one-leader' && own !== undefined)),
  );
  const ongoing = problems.filter(({ when, verdict }) => when === 'now' && (own === undefined || verdict === 'bug'));
  const tone = worstOf([seen?.tone ?? 'good', ...problems.map(({ severity }) => severity)]);
  const sentences = [
    seen?.text ?? ((tone === 'good' || tone === 'plain') && `No problems with ${name}.`),
    describeOngoing(ongoing, state),
    ongoing[0]?.verdict !== 'bug' && describeUnexplained(problems),
  ];
  return { tone, text: sentences.filter(Boolean).join(' '), hasVerdicts: problems.length > 0 };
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
