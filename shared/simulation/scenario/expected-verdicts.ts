/** The verdicts that a scenario expects of a run. */
import type { ProgressVerdict } from '../../checkers/clock/progress.ts';
import type { Verdict, VerdictKind } from '../../checkers/verdict.ts';

export interface VerdictExpectations {
  readonly timeline?: readonly { readonly verb: string }[];
  /** For each invariant, the verdict that the scenario expects instead of `holds`. */
  readonly expectedVerdicts?: Readonly<Record<string, VerdictKind>>;
  /**
   * Set if the scenario comes from a file of format version 1, or from a history of the release that wrote such files.
   */
  readonly isVersion1?: true;
  /** Set for a file of format version 1 or 2. The releases of those files did not check a round in which a clock jumped. */
  readonly isBeforeVersion3?: true;
  /** Set for a file of format version 1 to 3, whose first Berkeley round takes the median if no majority agrees. */
  readonly isBeforeVersion4?: true;
  /** Set for a file of format version 1 to 4, and a history of their releases, which counted each copy of a message. */
  readonly mayCountCopies?: true;
  /** Set for a history that a release up to 0.5 recorded. */
  readonly hasJointElectionCount?: true;
  /** Set for a history that a release up to 0.4 recorded. */
  readonly hasOlderChecks?: true;
}

/** The invariants that are new or stricter since release 0.4. */
const changedInvariants: readonly string[] = ['berkeley.average', 'clock.convergence', 'switch.agreement'];

/** Whether a verdict comes from a check that is newer than the history. It is then shown, but fails nothing. */
export const isNewerCheck = ({ hasOlderChecks }: VerdictExpectations, { rule }: Verdict): boolean =>
  hasOlderChecks === true && changedInvariants.includes(rule);

/** The invariants that a file of version 1 could name. This list never changes. */
const invariantsOfVersion1: readonly string[] = [
  'clock.bound',
  'clock.steady',
  'clock.monotonic',
  'berkeley.average',
  'detector.suspicions',
  'election.one-leader',
  'election.one-lease',
  'election.one-per-term',
  'election.term-order',
  'election.no-stale-command',
  'election.agreement',
  'election.calm',
  'election.counts',
  'ring.winner',
  'ring.hops',
  'mutex.exclusion',
  'mutex.progress',
  'mutex.entries',
  'mutex.order',
  'mutex.bypass',
  'mutex.votes',
  'mutex.census',
  'mutex.counts',
  'mutex.fencing',
  'ledger.value',
];

/**
 * The expected verdicts, and those that pass in their place. The author of a version 1 file could not expect the
 * violation of a later invariant, so that counts as expected too.
 */
export function acceptedVerdictsOf(
  scenario: VerdictExpectations,
  verdicts: readonly Verdict[],
): Readonly<Record<string, VerdictKind>> {
  const { expectedVerdicts = {}, isVersion1, isBeforeVersion3 } = scenario;
  const isAccepted = (found: Verdict): boolean => {
    const { rule, verdict, isViolated } = found;
    const expected = expectedVerdicts[rule];
    if (isNewerCheck(scenario, found) && (isViolated || expected !== undefined)) return true;
    if (expected === 'expected-violation' && !isViolated && verdict !== 'inconclusive')
      return wasViolationEarlier(scenario, found);
    // No file of an earlier release could name these invariants, and every long fault keeps some node from the others.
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
    if (isBeforeVersion3 && expected === undefined && rule === 'berkeley.average') return true;
    if (isVersion1 && expected === undefined && !invariantsOfVersion1.includes(rule)) return true;
    return isProgress(found) && isDelayAccepted(found, expected, verdicts);
  };
  return {
    ...expectedVerdicts,
    ...Object.fromEntries(verdicts.filter(isAccepted).map(({ rule, verdict }) => [rule, verdict])),
  };
}

/** Whether an earlier release found a violation where there is none, so that its files expect one. */
function wasViolationEarlier(scenario: VerdictExpectations, found: Verdict): boolean {
  // The refusal of the last node to enter counted as a violation of fencing.
  const wasRefused = found.rule === 'mutex.fencing' && found.evidence?.some(({ kind }) => kind === 'ledger.refused');
  // Several elections counted as one, which never fitted the formula.
  const wereJoined = 'elections' in found && (scenario.isBeforeVersion4 ?? scenario.hasJointElectionCount);
  // The messages that an unfinished election had not yet sent counted as missing.
  return wasRefused || wereJoined || found.isCutShort || countedCopies(scenario, found);
}

/** Whether the release of the scenario would have counted duplicated messages against this invariant. */
const countedCopies = ({ mayCountCopies, timeline = [] }: VerdictExpectations, { rule, cause }: Verdict): boolean =>
  mayCountCopies === true &&
  (rule === 'election.counts' || rule === 'mutex.counts') &&
  (cause?.assumption === 'no-duplication' || timeline.some(({ verb }) => verb === 'duplicate'));

const isProgress = (found: Verdict): found is ProgressVerdict => 'corrections' in found;

/**
 * A file need not say that its faults delay corrections. Earlier releases gave `at-risk` during such a delay,
 * and files expect that. But a run fails if no follower was ever corrected, or if its clocks end far apart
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
