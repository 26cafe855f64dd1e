/**
 * Says whether anything is wrong, now or earlier, and how serious it is.
 * A verdict's kind covers the whole run, so on its own it cannot tell a cluster
 * that is broken from one that has recovered. Every summary of verdicts starts here.
 * A summary of a running cluster also needs `shared/monitor/frames/leaders.ts`.
 */
import { bySeverity, type Judgement, type Verdict, type VerdictKind } from './verdict.ts';

interface Judged extends Pick<Verdict, 'verdict' | 'isViolated' | 'ongoing'> {
  /** The last verdict that showed a violation which the invariant's own verdict no longer has. */
  readonly earlier?: this;
}

export type ShownVerdict = Verdict & Judged;

/**
 * Some invariants only promise to reach a state, such as agreement on a leader. Their verdict holds again when that is
 * reached. A violation that a screen has shown must not vanish, so this keeps it with each later verdict.
 */
export class ShownViolations {
  readonly #last = new Map<string, Verdict>();

  addTo(verdict: Verdict): ShownVerdict {
    if (verdict.ongoing?.verdict === 'expected-violation')
      this.#last.set(verdict.rule, { ...verdict, ongoing: undefined });
    const earlier = verdict.isViolated || verdict.verdict === 'inconclusive' ? undefined : this.#last.get(verdict.rule);
    return earlier === undefined ? verdict : { ...verdict, earlier };
  }
}

export type Standing = 'wrongNow' | 'wrongEarlier' | 'undecided' | 'atRisk' | 'held';

/** Each verdict is in the list of its standing, most severe first. */
export interface Standings<V> extends Readonly<Record<Standing, readonly V[]>> {
  /** The bugs, which are also in `wrongNow` or `wrongEarlier`. A summary always names a bug, even if it is over. */
  readonly bugs: readonly V[];
}

/**
 * - `wrongNow`: a violation lasts at this moment. `ongoing` describes it, and may be less severe than the verdict.
 * - `wrongEarlier`: the invariant was violated, and is not now. This includes a violation that is `inconclusive`.
 * - `undecided`: no violation was seen, but one may have been missed.
 * - `atRisk`: no violation, but an assumption is broken now.
 */
function standingOf({ verdict, isViolated, ongoing }: Judged): Standing {
  if (ongoing !== undefined) return 'wrongNow';
  if (isViolated || verdict === 'bug' || verdict === 'expected-violation') return 'wrongEarlier';
  return verdict === 'inconclusive' ? 'undecided' : verdict === 'at-risk' ? 'atRisk' : 'held';
}

export function splitByStanding<V extends Judged>(verdicts: readonly V[]): Standings<V> {
  const sorted = verdicts.map((one) => one.earlier ?? one).toSorted(bySeverity);
  const having = (standing: Standing): readonly V[] => sorted.filter((one) => standingOf(one) === standing);
  return {
    wrongNow: having('wrongNow'),
    wrongEarlier: having('wrongEarlier'),
    undecided: having('undecided'),
    atRisk: having('atRisk'),
    held: having('held'),
    bugs: sorted.filter(({ verdict }) => verdict === 'bug'),
  };
}

/** How serious something is, the most serious first. */
const severities = ['bad', 'warn', 'plain', 'good'] as const;
export type Severity = (typeof severities)[number];
export const worstOf = (all: readonly Severity[]): Severity => severities.find((one) => all.includes(one)) ?? 'good';

/** A violation, or an invariant that cannot be decided. Its finding, its cause and its time belong together. */
export interface Problem extends Judgement {
  readonly when: 'now' | 'earlier' | 'undecided';
  readonly severity: Severity;
  readonly of: Verdict;
}

/** Two leaders, two holders of the lock, a deadlock and damaged data need attention, even if a fault explains them. */
const urgentRules: ReadonlySet<string> = new Set([
  'election.one-leader',
  'election.one-lease',
  'mutex.exclusion',
  'mutex.votes',
  'mutex.fencing',
  'ledger.value',
]);

function severityOf(when: Problem['when'], verdict: VerdictKind, rule: string): Severity {
  if (verdict === 'bug') return 'bad';
  if (when === 'now') return urgentRules.has(rule) ? 'bad' : 'warn';
  if (when === 'undecided') return 'plain';
  return verdict === 'expected-violation' ? 'good' : 'warn';
}

/** Bugs come first, and then the present. An invariant is listed twice if it had a worse violation than it has now. */
export function problemsOf(verdicts: readonly Verdict[]): readonly Problem[] {
  const { wrongNow, wrongEarlier, undecided } = splitByStanding(verdicts);
  const toProblem = (when: Problem['when'], of: Verdict): Problem => {
    const { verdict, kind, finding, nodes, amountsUs, cause, possibleCauses, atUs } =
      (when === 'now' && of.ongoing) || of;
    const severity = severityOf(when, verdict, of.rule);
    return { when, severity, of, verdict, kind, finding, nodes, amountsUs, cause, possibleCauses, atUs };
  };
  const wasWorse = wrongNow.filter(({ verdict, ongoing }) => verdict !== ongoing?.verdict);
  return [
    ...wrongNow.map((one) => toProblem('now', one)).sort(bySeverity),
    ...[...wasWorse, ...wrongEarlier].map((one) => toProblem('earlier', one)).sort(bySeverity),
    ...undecided.map((one) => toProblem('undecided', one)),
  ].sort((a, b) => Number(b.verdict === 'bug') - Number(a.verdict === 'bug'));
}
