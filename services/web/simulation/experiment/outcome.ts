/** What came out of a run that is over. */

import { type Figures, figuresOf } from '../../../../shared/report/figures.ts';
import type { Judgement } from '../../../../shared/scenario/scenario.ts';
import { digestOf } from '../../../../shared/sim/digest.ts';
import type { Played } from './played.ts';

export interface Outcome extends Judgement {
  readonly title: string;
  readonly spanUs: number;
  /** Over the whole history: where two runs agree in it, they were the same. */
  readonly digest: string;
  readonly figures: Figures;
}

export function outcomeOf(played: Pick<Played, 'run' | 'judge'>): Outcome {
  const { run } = played;
  const judgement = played.judge();
  const { title, span } = run.scenario;
  return { title, spanUs: span, digest: digestOf(run.history), figures: figuresOf(run, judgement), ...judgement };
}
