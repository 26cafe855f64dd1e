/** Checks a program against the stages of an assignment, up to the first failure, and reports the progress. */

import { type Launch, ProgramError } from '../../../../../shared/runtime/program/process.ts';
import type { InputLine } from '../../../../../shared/runtime/program/protocol.ts';
import { runTrial } from '../../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../../shared/teaching/assignments/stage-trials.ts';
import type { Trial } from '../../../../../shared/teaching/assignments/types.ts';
import type { CheckRequest, FromProgramWorker, Hang, PassedRun } from './messages.ts';

type Send = (message: FromProgramWorker) => void;

export function checkProgram({ assignment, hang }: Omit<CheckRequest, 'program'>, launch: Launch, send: Send): void {
  const stages: readonly (readonly Trial[])[] =
    hang === undefined ? assignment.stages.map((stage) => trialsOf(assignment, stage)) : [[hang.trial]];
  for (const trials of stages) {
    let first: PassedRun | undefined;
    for (const [passed, trial] of trials.entries()) {
      if (hang === undefined) send({ is: 'trial', trial, passed });
      const { failure } = runTrial(trial, reportSteps(launch, send, hang), {
        onPass: ({ run, steps }) => (first ??= { trial, run, steps }),
      });
      if (failure === undefined) continue;
      if (hang === undefined) send({ is: 'shrinking', failure });
      send({ is: 'failed', failure: hang === undefined ? shrinkFailure(failure, reportSteps(launch, send)) : failure });
      return;
    }
    if (first !== undefined && hang === undefined) send({ is: 'stage', first });
  }
  send({ is: 'passed' });
}

/**
 * Reports each step to the page before the program runs that step. The step that `hang` names is not run, and fails
 * instead.
 */
function reportSteps(launch: Launch, send: Send, hang?: Hang): Launch {
  let ask = 0;
  return (node) => {
    const process = launch(node);
    return {
      ask(line, timeoutMs) {
        ask += 1;
        if (ask === hang?.ask) throw new ProgramError(noAnswer(timeoutMs));
        const { step, type } = JSON.parse(line) as InputLine;
        send({ is: 'step', ask, position: { node, step, input: type } });
        return process.ask(line, timeoutMs);
      },
      end() {
        process.end();
        send({ is: 'idle' });
      },
    };
  };
}

const noAnswer = (timeoutMs: number): string =>
  `the program gave no answer within ${timeoutMs / 1_000} s. Look for an endless loop`;
