/** The result of a finished run. */

import type { CheckResult, Scenario } from '../../../../../shared/scenarios/scenario.ts';
import { type Figures, figuresOf } from '../../../../../shared/simulation/report/figures.ts';
import { digestOf } from '../../../../../shared/simulation/simulator/digest.ts';
import { type ClockErrors, measureClockErrors } from './clock-errors.ts';
import type { RunSource } from './run-source.ts';

export interface RunResult extends CheckResult {
  readonly title: string;
  readonly spanUs: number;
  /** A hash of the whole history. Equal digests mean equal runs. */
  readonly digest: string;
  readonly figures: Figures;
  /** The one with which the run starts. */
  readonly clockAlgorithm: Scenario['clock'];
  readonly clockErrors: ClockErrors | undefined;
  /** Present if the run ended early. The result then covers the run so far. */
  readonly stopReason?: string;
}

export function resultOf(source: Pick<RunSource, 'run' | 'check' | 'stopReason'>): RunResult {
  const { run, stopReason } = source;
  const checked = source.check();
  const { title, span, clock } = run.scenario;
  return {
    title,
    spanUs: span,
    digest: digestOf(run.history),
    figures: figuresOf(run, checked),
    clockAlgorithm: clock,
    clockErrors: measureClockErrors(run),
    ...checked,
    ...(stopReason !== undefined && { stopReason }),
  };
}
