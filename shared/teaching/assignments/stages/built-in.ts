/** The built-in stages, which an assignment file names as `bully/start`. */
import type { Workload } from '../../../runtime/program/protocol.ts';
import type { AssignmentName, Winner } from '../types.ts';
import { clockStages } from './clock.ts';
import { bullyStages, electionStages, ringStages } from './election.ts';
import { lamportStages, vectorStages } from './logical.ts';
import { mutexStages, ricartAgrawalaStages } from './mutex.ts';
import type { Draw, StagePlan } from './stage.ts';

export interface BuiltInStage extends StagePlan {
  readonly workload: Workload;
  /** The winner in an assignment that names none. */
  readonly winner: Winner;
}

const groups: Readonly<Record<AssignmentName, readonly [Workload, readonly StagePlan[], Winner?]>> = {
  cristian: ['clock', clockStages('leader')],
  berkeley: ['clock', clockStages('average')],
  bully: ['election', bullyStages, 'highest'],
  ring: ['election', ringStages, 'highest'],
  'ricart-agrawala': ['mutex', ricartAgrawalaStages],
  'lamport-clock': ['logical', lamportStages],
  'vector-clock': ['logical', vectorStages],
  clock: ['clock', clockStages('range')],
  election: ['election', electionStages],
  mutex: ['mutex', mutexStages],
};

export const builtInStages: ReadonlyMap<string, BuiltInStage> = new Map(
  Object.entries(groups).flatMap(([group, [workload, stages, winner = 'any']]) =>
    stages.map((stage) => [`${group}/${stage.name}`, { ...stage, workload, winner }] as const),
  ),
);

export function findBuiltInDraw(name: string): Draw {
  const stage = builtInStages.get(name);
  if (stage === undefined) throw new Error(`there is no built-in stage ${name}`);
  return stage.draw;
}
