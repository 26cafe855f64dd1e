/** The last step of grading: turns the results of the candidates into one score. */
import { scoreOf } from '../check/stages.ts';
import type { Grade } from './scores.ts';

export interface Ending {
  /** `broke-off` is a failure of Lockstep or of the machine, and not of the submission. */
  readonly outcome: 'checked' | 'timed-out' | 'not-started' | 'broke-off';
  readonly stopReason: string | undefined;
}

/** The check of one of the files that may be the program. */
export interface Attempt extends Grade, Ending {
  readonly remarks: readonly string[];
  /** Those of the whole submission. */
  readonly candidates: readonly string[];
  readonly mayBeForOtherTask: boolean;
}

/** Of equal scores, the first counts. A score that is not full is uncertain if that of another candidate is. */
export function chooseBest(attempts: readonly Attempt[], candidates: readonly string[]): Grade & Ending {
  const pointsIn = ({ results }: Attempt): number => scoreOf(results).score;
  const nameOf = (attempt: Attempt): string => candidates[attempts.indexOf(attempt)] as string;
  const best = attempts.reduce((a, b) => (pointsIn(b) > pointsIn(a) ? b : a));
  const { score, maxScore } = scoreOf(best.results);
  const scores = attempts.map((attempt) => `${nameOf(attempt)} has ${pointsIn(attempt)}/${maxScore}`);
  const remarks = [`the best score counts: ${scores.join(', ')}`, ...best.remarks];
  const uncertain = attempts.find(({ whyNoMark, mayBeForOtherTask }) => whyNoMark !== undefined && !mayBeForOtherTask);
  if (score === maxScore || best.whyNoMark !== undefined || uncertain === undefined) return { ...best, remarks };
  const whyNoMark = `${nameOf(uncertain)} may be the better program, but ${uncertain.whyNoMark}`;
  return {
    ...best,
    whyNoMark,
    remarks: [...remarks, whyNoMark],
    olderPython: uncertain.olderPython ?? best.olderPython,
  };
}
