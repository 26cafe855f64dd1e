/** The results of a check for `--json`. */
import type { Failure } from '../../../shared/teaching/assignments/types.ts';
import type { StageResult } from './stages.ts';

function failureToJson(failure: Failure, more: object): object {
  const { trial, invariant, message, hint = null, at, nodes, trace, output } = failure;
  return { seed: trial.seed, invariant, message, hint, atUs: at, nodes, trace, output, ...more };
}

export function stageToJson({ stage, seeds, status, failure }: StageResult, more: object = {}): object {
  const { name, points, isHidden } = stage;
  const summary = { name, status, seeds, ...(points !== 1 && { points }), ...(isHidden && { hidden: true }) };
  return failure === undefined ? summary : { ...summary, failure: failureToJson(failure, more) };
}
