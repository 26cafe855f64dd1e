/** The verdicts that a scenario expects of a run. */
import type { ProgressVerdict } from '../checkers/clock/progress.ts';
import type { Verdict, VerdictKind } from '../checkers/verdict.ts';

export interface VerdictExpectations {
  readonly timeline?: readonly { readonly verb: string }[];
  /** For each invariant, the verdict that the scenario expects instead of `holds`. */
  readonly expectedVerdicts?: Readonly<Record<string, VerdictKind>>;
  readonly tolerated?: readonly ToleratedVerdict[];
}

/** A verdict on `rule` that is shown, but does not fail the run although the scenario expects another. */
export interface ToleratedVerdict {
  readonly rule: string;
  /**
   * `always`: any verdict. `unnamed`: an expected violation that the scenario does not name. With the others, the scenario
   * expects a violation that does not happen, and the run has several elections, duplicated messages or a refused write.
   */
  readonly when: 'always' | 'unnamed' | 'several-elections' | 'duplicates' | 'refused-write';
}

export const isTolerated = (
  { tolerated = [] }: VerdictExpectations,
  { rule }: Verdict,
  when: ToleratedVerdict['when'],
): boolean => tolerated.some((each) => each.rule === rule && each.when === when);

/** The expected verdicts, and those that pass in their place. */
export function acceptedVerdictsOf(
  scenario: VerdictExpectations,
  verdicts: readonly Verdict[],
): Readonly<Record<string, VerdictKind>> {
  const { expectedVerdicts = {} } = scenario;
  const isAccepted = (found: Verdict): boolean => {
    const { rule, verdict, isViolated } = found;
    const expected = expectedVerdicts[rule];
    if (isTolerated(scenario, found, 'always') && (isViolated || expected !== undefined)) return true;
    if (expected === 'expected-violation' && !isViolated && verdict !== 'inconclusive')
      return mayLackViolation(scenario, found);
    // A file need not name these invariants, because every long fault keeps some node from the others.
    if (rule === 'clock.convergence' || rule === 'switch.agreement')
      return expected === undefined && isViolated && verdict !== 'bug';
    if (verdict !== 'expected-violation') return false;
    // The nodes cannot agree on a leader before their election has ended.
    if (expected === undefined && rule === 'election.agreement' && found.isCutShort) return true;
    // `scramble` chooses its own steps, so a file cannot know whether one of them sets a clock back.
    if (
      expected === undefined &&
      rule === 'clock.monotonic' &&
      scenario.timeline?.some(({ verb }) => verb === 'scramble')
    )
      return true;
    if (expected === undefined && isTolerated(scenario, found, 'unnamed')) return true;
    return isProgress(found) && isDelayAccepted(found, expected, verdicts);
  };
  return {
    ...expectedVerdicts,
    ...Object.fromEntries(verdicts.filter(isAccepted).map(({ rule, verdict }) => [rule, verdict])),
  };
}

/** Whether a run passes without a violation that its scenario expects. */
function mayLackViolation(scenario: VerdictExpectations, found: Verdict): boolean {
  // An unfinished election cannot show whether its counts fit.
  if (found.isCutShort) return true;
  if (isTolerated(scenario, found, 'several-elections') && 'elections' in found) return true;
  if (isTolerated(scenario, found, 'refused-write'))
    return found.evidence?.some(({ kind }) => kind === 'ledger.refused') === true;
  const hasDuplicates =
    found.cause?.assumption === 'no-duplication' ||
    scenario.timeline?.some(({ verb }) => verb === 'duplicate') === true;
  return hasDuplicates && isTolerated(scenario, found, 'duplicates');
}

const isProgress = (found: Verdict): found is ProgressVerdict => 'corrections' in found;

/**
 * A file need not say that its faults delay corrections, and may expect `at-risk` for such a delay.
 * But a run fails if no follower was ever corrected, or if its clocks end far apart
 * because the algorithm refuses to correct them.
 */
function isDelayAccepted(
  { corrections }: ProgressVerdict,
  expected: VerdictKind | undefined,
  verdicts: readonly Verdict[],
): boolean {
  if (corrections === 0) return false;
  if (expected !== undefined) return expected === 'at-risk';
  const apart = verdicts.find(({ rule }) => rule === 'clock.convergence')?.ongoing;
  return apart?.cause?.assumption !== 'agreeing-clocks';
}
