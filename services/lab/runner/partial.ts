/** The result of a run or a replay that has ended early. */

import { describeDuration } from '../../../shared/core/text/duration.ts';
import type { Duration } from '../../../shared/core/time.ts';
import type { RunContext } from '../../../shared/scenarios/scenario.ts';
import { exitCodes, Failure } from '../../common/cli/failure.ts';

export const interruptedEarly = (): Failure =>
  new Failure('Interrupted before there was a result.', exitCodes.interrupted);

/**
 * The part of a run before Ctrl-C, or before the simulator stopped it. Its expectations and its lab sheet describe the
 * whole run, so they do not apply.
 */
export function cutRun(run: RunContext, span: Duration): RunContext {
  const { labSheet, ...scenario } = run.scenario;
  return { ...run, scenario: { ...scenario, span, expectations: [] } };
}

export const formatPartialNotice = (done: Duration, span: Duration): string =>
  `Partial result: interrupted after ${describeDuration(done)} of ${describeDuration(span)}.`;
