/** Checks a program against the stages of an assignment, and reports the progress. */

import { type Launch, ProgramError } from '../../../../shared/runtime/program/process.ts';
import type { InputLine } from '../../../../shared/runtime/program/protocol.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import type { Failure, Stage, Trial } from '../../../../shared/teaching/assignments/types.ts';
import type { CheckRequest, FromProgramWorker, Hang, PassedRun } from './messages.ts';
import { describeCheck, runQuestion } from './report.ts';

type Send = (message: FromProgramWorker) => void;

/** The page shows the check up to its first failure. Only a report needs the stages after that. */
export function checkProgram(request: CheckRequest, launch: Launch, send: Send): void {
  const { assignment, hang, reportAs, keepsGoing = false, question } = request;
  if (question !== undefined) {
    send({ is: 'run', run: runQuestion(question, reportSteps(launch, send, hang), request.program.language) });
    send({ is: 'passed' });
    return;
  }
  if (hang?.trial !== undefined) {
    send(verdictOf(runTrial(hang.trial, reportSteps(launch, send, hang)).failure));
    return;
  }
  const failures: Failure[] = [];
  const passedRuns: PassedRun[] = [];

  function checkStage(trials: readonly Trial[]): void {
    let first: PassedRun | undefined;
    for (const [passed, trial] of trials.entries()) {
      if (failures.length === 0) send({ is: 'trial', trial, passed });
      const { failure } = runTrial(trial, reportSteps(launch, send), {
        onPass: ({ run, steps }) => (first ??= { trial, run, steps }),
      });
      if (failure === undefined) continue;
      if (failures.length === 0) send({ is: 'shrinking', failure });
      failures.push(shrinkFailure(failure, reportSteps(launch, send)));
      return;
    }
    if (first === undefined) return;
    passedRuns.push(first);
    send({ is: 'stage', first });
  }

  const unchecked = [...assignment.stages];
  while (unchecked.length > 0 && (failures.length === 0 || keepsGoing))
    checkStage(trialsOf(assignment, unchecked.shift() as Stage));
  if (reportAs !== undefined && unchecked.length === 0)
    send({ is: 'report', report: describeCheck(request, { failures, passedRuns }) });
  send(verdictOf(failures[0]));
}

const verdictOf = (failure: Failure | undefined): FromProgramWorker =>
  failure === undefined ? { is: 'passed' } : { is: 'failed', failure };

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
