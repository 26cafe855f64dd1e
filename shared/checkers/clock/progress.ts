/**
 * Checks the liveness of clock synchronisation: every running follower is corrected within a few periods. A follower
 * that misses this deadline is overdue until its next correction.
 */

import type { Assumption } from '../../core/assumptions.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause } from '../../core/text/clause.ts';
import { formatTimes } from '../../core/text/plural.ts';
import type { TrueTime } from '../../core/time.ts';
import type { BrokenAssumption } from '../broken-assumptions.ts';
import type { Violation } from '../findings.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';
import type { Verdict } from '../verdict.ts';
import { onCorrection } from './bound.ts';
import { type CorrectionWaits, recordUnexplained } from './correction-waits.ts';

export interface ProgressVerdict extends Verdict {
  /** How often followers were corrected. A run without any correction has not tested the algorithm. */
  readonly corrections: number;
}

const clockFaults: readonly Assumption[] = ['bounded-drift', 'continuous-clocks'];

export function progressChecker(observer: Observer, waits: CorrectionWaits): InvariantChecker {
  // A fault puts this invariant at no risk while the corrections still come in time.
  const findings = observer.createFindings('clock.progress', []);
  let corrections = 0;

  function findOverdue(node: NodeId, at: TrueTime): Violation | undefined {
    const clock = waits.clocks.get(node);
    if (waits.running.isStopped) return undefined;
    if (clock === undefined || at <= clock.due || waits.leaderOf(node) === node) return undefined;
    const since = (at - waits.limitOf(node)) as TrueTime;
    const premises = waits.premisesOf(node, since, at);
    if (!waits.isObserved(premises.of ?? [], since, at)) return undefined;
    const { last } = clock;
    // A faulty clock delays corrections by making nodes refuse them. If none did, any disturbance explains more.
    const isClockBlameless =
      observer.brokenAssumptions.findExplanation(['agreeing-clocks'], premises) === undefined &&
      observer.calm.findDisturbance('led', premises) !== undefined;
    const canDependOn = ({ assumption }: BrokenAssumption): boolean =>
      !clockFaults.includes(assumption) || !isClockBlameless;
    return {
      ...premises,
      canDependOn,
      assumptions: clockAssumptions.progress,
      or: { since, at, of: premises.of ?? [], assumptions: clockFaults, canDependOn },
      description: clause`${observer.cluster.name(node)} was not corrected for ${amount(at - last.trueUs)}`,
      proof: [last],
    };
  }

  const findAll = (at: TrueTime): readonly Violation[] =>
    [...waits.clocks.keys()].flatMap((node) => findOverdue(node, at) ?? []);

  return {
    on: {
      each: recordUnexplained(findings, findAll),
      ...onCorrection((_, node) => {
        if (waits.leaderOf(node) !== node) corrections += 1;
      }),
    },
    verdicts(at): readonly ProgressVerdict[] {
      const ongoing = findAll(at);
      const outcome = ongoing.length === 0 ? findings.ifNoViolation(', and no correction is overdue') : '';
      const summary = `followers were corrected ${formatTimes(corrections)}${outcome}`;
      return findings.verdicts(at, corrections, summary, ongoing).map((verdict) => ({ ...verdict, corrections }));
    },
  };
}
