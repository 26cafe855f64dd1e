/** Programs in the style of students' work, with the score that each must get. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createProgramLauncher, type ProgramLauncher } from '../../services/common/program/launcher.ts';
import type { Launch } from '../../shared/runtime/program/process.ts';
import { runTrial } from '../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../shared/teaching/assignments/stage-trials.ts';
import type { AssignmentName, Failure } from '../../shared/teaching/assignments/types.ts';
import { assignments } from '../helpers/built-in-assignments.ts';
import { temporaryFolder } from '../helpers/run-command.ts';
import { type Solution, toSolution } from './solutions.ts';

/** Correct variants, which must get full marks. */
export const correctSubmissions: readonly (readonly [AssignmentName, string])[] = [
  ['cristian', 'should-pass/cristian_slew.py'],
  ['bully', 'should-pass/bully_garcia_molina.py'],
  ['bully', 'should-pass/bully_wikipedia.py'],
  ['bully', 'should-pass/Bully.java'],
  ['ring', 'should-pass/ring_active_list.py'],
  ['ring', 'should-pass/ring_chang_roberts.py'],
  ['ring', 'should-pass/ring_successor_ping.py'],
  ['mutex', 'should-pass/token_ring_rest.py'],
  ['berkeley', 'should-pass/berkeley_sends_time.py'],
  ['bully', 'should-pass/bully_broadcasts.py'],
  ['election', 'should-pass/election_by_detector.py'],
  ['cristian', 'should-pass/cristian-bursts.mjs'],
  ['cristian', 'should-pass/cristian-multicast.mjs'],
  ['berkeley', 'should-pass/berkeley_bound_open_round.py'],
  ['berkeley', 'should-pass/berkeley-bound-stops.mjs'],
  ['berkeley', 'should-pass/berkeley-in-turn.mjs'],
  ['berkeley', 'should-pass/berkeley-shared-medium.mjs'],
  ['bully', 'should-pass/bully-datagrams.mjs'],
  ['bully', 'should-pass/bully-main-loop.mjs'],
  ['bully', 'should-pass/bully-one-by-one.mjs'],
  ['bully', 'should-pass/bully-no-second-timeout.mjs'],
  ['ring', 'should-pass/ring-rounds.mjs'],
  ['ring', 'should-pass/ring-stop-and-wait.mjs'],
  ['ricart-agrawala', 'should-pass/ricart-agrawala-piggyback.mjs'],
  ['mutex', 'should-pass/raymond.mjs'],
  ['vector-clock', 'should-pass/vector_own_entry.py'],
];

/**
 * Other algorithms than the assignment asks for, each with the points that it gets and an invariant that its report
 * names.
 */
export const wrongSubmissions: readonly (readonly [AssignmentName, string, points: number, invariant: string])[] = [
  ['bully', 'should-not-score/bully_no_election.py', 0, 'election.causality'],
  ['bully', 'should-not-score/election_silent.py', 0, 'election.causality'],
  ['ring', 'should-not-score/election_silent.py', 0, 'election.causality'],
  ['election', 'should-not-score/election_silent.py', 3, 'election.agreement'],
  ['berkeley', 'should-not-score/berkeley_no_average.py', 2, 'clock.validity'],
  ['ricart-agrawala', 'should-not-score/ra_try_again.py', 5, 'program.cost'],
  ['ricart-agrawala', 'should-not-score/ra_central_server.py', 0, 'mutex.permission'],
  ['ricart-agrawala', 'solutions/suzuki_kasami.py', 1, 'mutex.permission'],
  ['ricart-agrawala', 'solutions/lamport.py', 2, 'mutex.permission'],
  ['mutex', 'should-not-score/mutex_time_slots.py', 0, 'mutex.causality'],
  ['cristian', 'should-not-score/clock_now_as_reference.py', 0, 'clock.causality'],
];

/** Bugs that only a well-aimed fault shows, each with the stage that must fail. */
export const subtleBugs: readonly (readonly [AssignmentName, string, stage: string, invariant: string])[] = [
  ['bully', 'subtle-bugs/bully_ping_no_relay.py', 'successor-dies', 'election.agreement'],
  ['cristian', 'subtle-bugs/cristian_forward_only.py', 'offsets', 'clock.precision'],
  ['berkeley', 'subtle-bugs/berkeley_old_master_goes_on.py', 'crashes', 'clock.precision'],
];

export const hasJava = spawnSync('javac', ['-version']).status === 0;

/** Compiles a Java program into a temporary folder. The options make Java start sooner. */
export function prepareSubmission(name: string): Solution {
  if (!name.endsWith('.java')) return toSolution(name);
  const cwd = temporaryFolder();
  const { status, stderr } = spawnSync(
    'javac',
    ['-XDstringConcat=inline', '-d', cwd, join(import.meta.dirname, name)],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(stderr);
  return { name, command: ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData', 'Bully'], cwd };
}

/** The programs end with the test. */
function createLauncher({ command, ...context }: Omit<Solution, 'name'>): ProgramLauncher {
  const launcher = createProgramLauncher(command, context);
  onTestFinished(launcher.close);
  return launcher;
}

export const launchProgram = (program: Omit<Solution, 'name'>): Launch => createLauncher(program).launch;

/** A fork takes half the time of an ordinary start, but does not explain a crash. */
export function forkProgram(program: Omit<Solution, 'name'>): Launch {
  const { fork, launch } = createLauncher(program);
  return fork ?? launch;
}

export const launchSubmission = (name: string): Launch => launchProgram(prepareSubmission(name));
export const forkSubmission = (name: string): Launch => forkProgram(prepareSubmission(name));

/** The time for an answer is the only limit that depends on the machine, and it is not what these tests check. */
export const answerMs = 60_000;

interface Selection {
  readonly stage?: string;
  readonly firstSeed?: number;
  readonly seeds?: number;
}

/** The first failure of each stage that fails. */
export const failuresOf = (
  name: AssignmentName,
  launch: Launch,
  { stage, ...seeds }: Selection = {},
): readonly Failure[] =>
  assignments[name].stages
    .filter((each) => stage === undefined || each.name === stage)
    .flatMap(
      (each) =>
        trialsOf(assignments[name], each, seeds)
          .values()
          .map((trial) => runTrial({ ...trial, repeat: false }, launch, { answerMs }).failure)
          .find((failure) => failure !== undefined) ?? [],
    );
