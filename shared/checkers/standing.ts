/**
 * Sorts verdicts by what is true now. A verdict's kind covers the whole run, so on its own it cannot tell a cluster
 * that is broken from one that has recovered. Every summary of verdicts starts here.
 */
import { bySeverity, type Verdict } from './verdict.ts';

/** The console of an earlier release sends only the kind. */
type Judged = Pick<Verdict, 'verdict'> & Partial<Pick<Verdict, 'isViolated' | 'ongoing'>>;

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
  const sorted = verdicts.toSorted(bySeverity);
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

/** The violations that are over and that no fault explains. A milder one of the same invariant may be going on. */
export function pastProblemsOf<V extends Judged>({ wrongNow, wrongEarlier }: Standings<V>) {
  const over = [...wrongEarlier, ...wrongNow.filter(({ verdict, ongoing }) => ongoing?.verdict !== verdict)];
  const having = (kind: V['verdict']): readonly V[] => over.filter(({ verdict }) => verdict === kind);
  return { bugs: having('bug'), unexplained: having('inconclusive') };
}
