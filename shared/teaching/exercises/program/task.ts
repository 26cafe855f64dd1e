/**
 * Turns an exercise's task into one for a student's own program. The input stays the same. The scenario changes only so
 * that it keeps the promises of the assignment for which the program was written.
 */

import type { NodeId } from '../../../core/protocol.ts';
import { type Duration, microseconds, sum } from '../../../core/time.ts';
import type { TimelineEntry } from '../../../scenarios/scenario.ts';
import { electionTime } from '../../assignments/checks/election.ts';
import { waitLimit } from '../../assignments/checks/mutex.ts';
import { never, processName } from '../cluster.ts';
import type { ExerciseName } from '../index.ts';
import { ascending, processNamer } from '../processes.ts';
import { type ElectionQuestion, readBully, readRing } from '../reader/election.ts';
import { InputError } from '../reader/form.ts';
import { readQuestion } from '../reader/index.ts';
import type { Task } from '../types.ts';
import { berkeleyTask, cristianTask } from './clock-tasks.ts';
import type { AdaptedTask, ProgramTask } from './types.ts';

/** Throws an `InputError` for an input that a program cannot be given. A task of the lab sheet has none. */
export function toProgramTask(exercise: ExerciseName, task: Task): ProgramTask {
  if (task.programError !== undefined) throw new InputError(task.programError.flag, task.programError);
  // The program chooses its own algorithm and timestamps.
  const remarks = task.remarks.filter(({ flag, kind }) => flag !== 'algorithm' && kind !== 'no-timestamps');
  return {
    exercise,
    remarks,
    hasRandomDelays: task.scenario.delay.distribution !== 'constant',
    ...adaptTask(exercise, task),
  };
}

function adaptTask(name: ExerciseName, task: Task): AdaptedTask {
  switch (name) {
    case 'cristian':
      return cristianTask(task);
    case 'berkeley':
      return berkeleyTask(task);
    case 'bully':
      return electionTask(name, task, readQuestion(readBully, task.input).question);
    case 'ring':
      return electionTask(name, task, readQuestion(readRing, task.input).question);
    case 'mutex':
      return mutexTask(task);
  }
}

/** That row describes Lockstep's algorithm, and the program may be another. */
const withoutAlgorithm = (given: Task['given']): Task['given'] => given.filter(([label]) => label !== 'Algorithm');

/**
 * A program holds an election when it starts. That election must end before the processes crash. A process that recovers
 * starts one by itself.
 */
function electionTask(
  assignment: 'bully' | 'ring',
  { given, scenario }: Task,
  election: ElectionQuestion,
): AdaptedTask {
  const { ids, down, crashing, initiators, recovering, areLetters } = election;
  const nameOf = processNamer(election);
  const firstRecovery = scenario.timeline.find(({ verb }) => verb === 'restart')?.at ?? never;
  const first = scenario.timeline
    .filter(({ at }) => at < firstRecovery)
    .map((entry) => ({ ...entry, at: sum(entry.at, electionTime) }));
  const from = microseconds(Math.min(...first.flatMap(({ verb, at }) => (verb === 'elect' ? at : []))));
  const endOf = (count: number): Duration => microseconds(from + count * electionTime);
  const recoveries = recovering.map(
    (id, i): TimelineEntry => ({ at: endOf(i + 1), verb: 'restart', node: processName(id) }),
  );
  const timeline = [...first, ...recoveries];
  const timeOf = (verb: string, id: NodeId): Duration | undefined =>
    timeline.find((entry) => entry.verb === verb && 'node' in entry && entry.node === processName(id))?.at;
  const numbers = ascending(ids).map((id) => `${nameOf(id)} is ${id}`);
  return {
    assignment,
    workload: 'election',
    election,
    given: [...withoutAlgorithm(given), ...(areLetters ? [['Ids in the program', numbers.join(', ')] as const] : [])],
    scenario: {
      ...scenario,
      // The assignment promises a failure detector if a process crashes during an election.
      election: { ...scenario.election, algorithm: 'program', begins: crashing.length > 0 ? 'auto' : 'manual' },
      tuning: { berkeley: { settle: never } },
      timeline,
      span: endOf(recovering.length + 1),
    },
    lanes: ids.map((id) => ({
      id,
      name: `Process ${nameOf(id)}`,
      isDown: down.includes(id),
      crashesUs: crashing.includes(id) ? timeOf('kill', id) : undefined,
      recoversUs: timeOf('restart', id),
      note: crashing.includes(id) ? 'crashes' : initiators.includes(id) ? 'initiator' : undefined,
    })),
    from,
  };
}

/** Only Ricart-Agrawala has an assignment of its own, so a program for another lock is checked as any lock. */
function mutexTask({ input, given, scenario }: Task): AdaptedTask {
  return {
    assignment: input.algorithm === 'ricart-agrawala' ? 'ricart-agrawala' : 'mutex',
    workload: 'mutex',
    given: withoutAlgorithm(given),
    scenario: { ...scenario, mutex: { ...scenario.mutex, algorithm: 'program' }, span: sum(scenario.span, waitLimit) },
    lanes: scenario.nodes.map(({ id }) => ({ id, name: `Process ${id}` })),
    from: microseconds(Math.min(...scenario.timeline.map(({ at }) => at))),
  };
}
