/**
 * Plays a trial of any stage. A lecturer's stage needs the reader of scenario files, which `trial.ts` does not load.
 */
import type { Launch } from '../../runtime/program/process.ts';
import { findBuiltInDraw } from './stages/built-in.ts';
import type { Draw } from './stages/stage.ts';
import { drawFromTemplate } from './stages/template.ts';
import { type PlayOptions, playTrial } from './trial.ts';
import type { Trial, TrialResult } from './types.ts';

export function runTrial(trial: Trial, launch: Launch, options: PlayOptions = {}): TrialResult {
  const { source, workload } = trial.rules;
  const draw: Draw =
    typeof source === 'string' ? findBuiltInDraw(source) : (context) => drawFromTemplate(source, workload, context);
  return playTrial(trial, draw, launch, options);
}
