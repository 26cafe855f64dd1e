/** Plays one seed of one stage with a program. */

import { stream } from '../../core/random.ts';
import { EndlessProgramError, type Launch, ProgramError } from '../../runtime/program/process.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { type ProgramRun, runProgram } from '../../simulation/simulator/run-program.ts';
import { compareRuns } from './checks/determinism.ts';
import { createFailure, findViolation } from './failure.ts';
import { findSpecialCase } from './stages/special-cases.ts';
import type { Draw, Setup } from './stages/stage.ts';
import type { Trial, TrialOptions, TrialResult } from './types.ts';

export interface PlayOptions extends TrialOptions {
  /** Receives the ordinary run if it passes. A result does not keep such a run. */
  readonly onPass?: (played: ProgramRun) => void;
  /** Starts the programs of the second run, which tests determinism. By default, both runs start them in the same way. */
  readonly launchAgain?: Launch;
}

/**
 * Plays the scenario that `draw` gives for the seed, and then the seed's special case, if it has one. A failure has all
 * its fields, but its scenario has not been made smaller yet.
 */
export function playTrial(trial: Trial, draw: Draw, launch: Launch, options: PlayOptions = {}): TrialResult {
  const special = findSpecialCase(trial);
  if (trial.isSpecialCase && special !== undefined) return checkRun(trial, special.draw, launch, options);
  const ordinary = checkRun(trial, draw, launch, options);
  if (ordinary.failure !== undefined || special === undefined) return ordinary;
  const { onPass: _, ...others } = options;
  const specialTrial = { ...trial, description: special.description, isSpecialCase: true, repeat: false };
  const result = checkRun(specialTrial, special.draw, launch, others);
  return { ...result, trial, steps: ordinary.steps + result.steps };
}

function checkRun(
  trial: Trial,
  draw: Draw,
  launch: Launch,
  { onPass, launchAgain = launch, ...options }: PlayOptions,
): TrialResult {
  const { assignment, stage, description, rules, seed } = trial;
  const runs: ProgramRun[] = [];

  function play(setup: Setup, launcher: Launch = launch): ProgramRun {
    const scenario: Scenario = {
      name: `${assignment}-${stage}-${seed}`,
      title: description,
      seed,
      loss: 0,
      expectations: [],
      ...setup,
    };
    const played = runProgram(scenario, launcher, options);
    runs.push(played);
    return played;
  }

  const rehearsals = new Map<Setup, ProgramRun>();
  const setup = draw({
    winner: rules.winner,
    random: stream(seed, 'stage', stage),
    cycle: <T>(cases: readonly T[]) => cases.at(seed % cases.length) as T,
    rehearse(rehearsed) {
      const rehearsal = play(rehearsed);
      rehearsals.set(rehearsed, rehearsal);
      return rehearsal;
    },
  });
  let played = runs.find(({ error }) => error !== undefined) ?? rehearsals.get(setup) ?? play(setup);
  let violation = findViolation(trial, played);
  const isEndless = played.error instanceof EndlessProgramError;
  if ((violation !== undefined || trial.repeat === true) && played.steps.length > 0 && !isEndless) {
    // The second run stops at the violation. So it skips a step that got no answer, and a program that hangs costs one
    // timeout and not two.
    const end = violation?.at;
    const second = play(
      played.run.scenario,
      end === undefined ? launchAgain : stopAfter(played.steps.filter(({ at }) => at <= end).length, launchAgain),
    );
    violation = compareRuns(played.steps, second.steps) ?? violation;
    if (violation === undefined && second.error !== undefined) {
      played = second;
      violation = findViolation(trial, second);
    }
  }
  if (violation === undefined) onPass?.(played);
  const steps = runs.reduce((total, run) => total + run.steps.length, 0);
  return { trial, steps, isEndless, failure: violation && createFailure(trial, played, violation) };
}

function stopAfter(steps: number, launch: Launch): Launch {
  let left = steps;
  return (node) => {
    const program = launch(node);
    return {
      ask(line, timeoutMs) {
        if (left-- <= 0) throw new ProgramError('the program is not asked again');
        return program.ask(line, timeoutMs);
      },
      end: () => program.end(),
    };
  };
}
