/**
 * The verdicts that a test of correct nodes must reject. Most tests reject every `isFailure`. These two are for tests that
 * disturb the observer, where `inconclusive` can be the right verdict.
 */
import { isFailure, observerAssumptions, type Verdict } from '../../shared/checkers/verdict.ts';

/** A bug, or a violation that may be one. */
export const isUnexplainedViolation = (found: Verdict): boolean => isFailure(found) && found.isViolated;

/** A bug, or a verdict that is inconclusive for another reason than a gap in what the observer saw. */
export const isFailureBeyondGaps = (found: Verdict): boolean =>
  found.verdict === 'bug' ||
  (isFailure(found) && !observerAssumptions.some((assumption) => assumption === found.cause?.assumption));
