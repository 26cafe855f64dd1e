/** Runs a student's program with the input of an exercise. */
import { berkeley } from '../berkeley.ts';
import { type Account, describeRun } from './account.ts';
import type { ProgramSetting } from './old-clock.ts';
import { judgeSteps } from './outcome.ts';
import { type RunProgram, runTask } from './runs.ts';
import { toProgramTask } from './task.ts';
import type { ProgramTask } from './types.ts';

/** The assignment `berkeley` lets a program leave out clocks that are further apart than this. */
const keptSpreadUs = 400_000;
const closeClocks = '0,+190ms,+380ms';

/**
 * A rule for faulty clocks and a wrong average both make the clocks agree on another time than their mean. A second run,
 * with clocks that every such rule must keep, tells the two apart.
 */
export function playTask(task: ProgramTask, run: RunProgram, setting?: ProgramSetting): Account {
  const played = runTask(run, task);
  const account = describeRun(task, played, setting);
  if (account.isCorrect || task.assignment !== 'berkeley' || played.error !== undefined) return account;
  const starts = task.scenario.nodes.map(({ offset }) => offset);
  const { clocksAgree } = judgeSteps(task, played.steps);
  if (!clocksAgree || Math.max(...starts) - Math.min(...starts) <= keptSpreadUs) return account;
  const close = toProgramTask('berkeley', berkeley.prepare({ clocks: closeClocks }, false));
  if (!describeRun(close, runTask(run, close)).isCorrect) return account;
  const acceptance = [
    'The clocks agree, but not on the average of all.',
    `In a second run, with the clocks ${closeClocks}, they reach their average.`,
    `Allowed: a program may leave out clocks that are more than ${keptSpreadUs / 1e6} s apart.`,
  ];
  return describeRun({ ...task, acceptance }, played, setting);
}
