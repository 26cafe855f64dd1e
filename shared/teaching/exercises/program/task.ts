/**
 * Turns an exercise's task into one for a student's own program. The input stays the same. The scenario changes only so
 * that it keeps the promises of the assignment for which the program was written.
 */

import { type NodeId, nodeId } from '../../../core/protocol.ts';
import { type Duration, microseconds, none, sum } from '../../../core/time.ts';
import type { Workload } from '../../../runtime/program/protocol.ts';
import type { Scenario } from '../../../simulation/scenario/scenario.ts';
import { labSheetEpoch, runScenario } from '../../../simulation/simulator/run-scenario.ts';
import { convergenceTime } from '../../assignments/checks/clock.ts';
import { electionTime } from '../../assignments/checks/election.ts';
import { waitLimit } from '../../assignments/checks/mutex.ts';
import type { AssignmentName } from '../../assignments/types.ts';
import { never } from '../cluster.ts';
import { dayUs } from '../format.ts';
import type { ExerciseName } from '../index.ts';
import { readBerkeley } from '../reader/berkeley.ts';
import { InputError } from '../reader/form.ts';
import { readQuestion } from '../reader/index.ts';
import type { Lane, Task } from '../types.ts';

export interface ProgramTask {
  readonly exercise: ExerciseName;
  readonly remarks: Task['remarks'];
  /** The assignment that the program is checked against. */
  readonly assignment: AssignmentName;
  readonly workload: Workload;
  readonly given: Task['given'];
  readonly scenario: Scenario;
  /** If so, the program's messages take other times than those of the worked answer. */
  readonly hasRandomDelays: boolean;
  readonly lanes: readonly Lane[];
  /** When the exercise begins. The steps before it only start the nodes. */
  readonly from: Duration;
  /** Only in the clock exercises. */
  readonly clocks?: ClockGoal;
  /** If set, clocks that miss their goal are correct, and these sentences say why. */
  readonly acceptance?: readonly string[];
}

export interface ClockGoal {
  /** What every clock should show at the start of the run, once it is corrected. */
  readonly targetUs: number;
  /** Names the target, as in `the server's time`. */
  readonly target: string;
  /** Whether the clocks count from midnight. Otherwise they are offsets. */
  readonly isTimeOfDay: boolean;
}

/** Throws an `InputError` for an input that a program cannot be given. */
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

type Adapted = Omit<ProgramTask, 'exercise' | 'remarks' | 'hasRandomDelays'>;

function adaptTask(name: ExerciseName, task: Task): Adapted {
  switch (name) {
    case 'cristian':
      return cristianTask(task);
    case 'berkeley':
      return berkeleyTask(task);
    case 'bully':
    case 'ring':
      return electionTask(name, task);
    case 'mutex':
      return mutexTask(task);
  }
}

/**
 * A clock program follows the node with the highest id, so the node `leader` comes last. Its clock starts at
 * `leaderUs`, so that the program reads the times that the student typed.
 */
function clockTask({ given, scenario }: Task, leader: NodeId, leaderUs: number, note?: string) {
  const { tuning: _, ...rest } = scenario;
  const shift = leaderUs - (scenario.nodes.find(({ id }) => id === leader)?.offset ?? 0);
  const nodes = scenario.nodes
    .toSorted((a, b) => Number(a.id === leader) - Number(b.id === leader))
    .map((node, i) => ({
      ...node,
      id: nodeId(i + 1),
      role: 'member' as const,
      offset: microseconds(node.offset + shift),
    }));
  const lanes = nodes.map(({ id, name }) => ({
    id,
    name: name.toUpperCase(),
    note: id === nodes.length ? note : undefined,
  }));
  return {
    workload: 'clock',
    given: [...given, ['Ids in the program', lanes.map(({ id, name }) => `${name} is ${id}`).join(', ')]],
    scenario: { ...rest, nodes, clock: 'program', span: convergenceTime },
    lanes: [...lanes.slice(-1), ...lanes.slice(0, -1)],
    from: none,
  } as const;
}

function cristianTask(task: Task): Adapted {
  const serverUs = labSheetEpoch % dayUs;
  return {
    ...clockTask(task, nodeId(1), serverUs),
    assignment: 'cristian',
    clocks: { targetUs: serverUs, target: "the server's time", isTimeOfDay: true },
  };
}

function berkeleyTask(task: Task): Adapted {
  const { masterUs, notation } = readQuestion(readBerkeley, task.input).question;
  const averageUs = Number(task.answer(runScenario(task.scenario))?.result.averageUs);
  return {
    ...clockTask(task, nodeId(task.scenario.nodes.length), masterUs, 'master'),
    assignment: 'berkeley',
    clocks: { targetUs: masterUs + averageUs, target: 'the average', isTimeOfDay: notation !== 'duration' },
  };
}

/** That row describes Lockstep's algorithm, and the program may be another. */
const withoutAlgorithm = (given: Task['given']): Task['given'] => given.filter(([label]) => label !== 'Algorithm');

function requireRingOfIds(ring: readonly NodeId[]): void {
  const descents = ring.filter((id, i) => id > (ring[(i + 1) % ring.length] ?? id));
  if (descents.length > 1)
    throw new InputError('order', { kind: 'program-ring', source: 'order', ids: ring.toSorted((a, b) => a - b) });
}

/** A program holds an election when it starts. That election must end before the processes crash. */
function electionTask(assignment: 'bully' | 'ring', { given, scenario }: Task): Adapted {
  requireRingOfIds(scenario.election?.ring ?? []);
  const timeline = scenario.timeline.map((entry) => ({ ...entry, at: sum(entry.at, electionTime) }));
  const starts = timeline.filter(({ verb }) => verb === 'elect').map(({ at }) => at);
  const has = (verb: string, name: string): boolean =>
    timeline.some((entry) => entry.verb === verb && 'node' in entry && entry.node === name);
  return {
    assignment,
    workload: 'election',
    given: withoutAlgorithm(given),
    scenario: {
      ...scenario,
      election: { algorithm: 'program', begins: 'manual' },
      tuning: { berkeley: { settle: never } },
      timeline,
      span: sum(microseconds(Math.max(...starts)), electionTime),
    },
    lanes: scenario.nodes.map(({ id, name }) => ({
      id,
      name: `Process ${id}`,
      isDown: has('kill', name),
      note: has('elect', name) ? 'initiator' : undefined,
    })),
    from: microseconds(Math.min(...starts)),
  };
}

/** Only Ricart-Agrawala has an assignment of its own, so a program for another lock is checked as any lock. */
function mutexTask({ input, given, scenario }: Task): Adapted {
  return {
    assignment: input.algorithm === 'ricart-agrawala' ? 'ricart-agrawala' : 'mutex',
    workload: 'mutex',
    given: withoutAlgorithm(given),
    scenario: { ...scenario, mutex: { ...scenario.mutex, algorithm: 'program' }, span: sum(scenario.span, waitLimit) },
    lanes: scenario.nodes.map(({ id }) => ({ id, name: `Process ${id}` })),
    from: microseconds(Math.min(...scenario.timeline.map(({ at }) => at))),
  };
}
