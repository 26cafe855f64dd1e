/**
 * The built-in assignments as folders, which are read like any other. A named assignment asks for one algorithm; an
 * open one accepts any that is correct.
 */

import { assignmentFormat } from '../../formats/version.ts';
import type { Workload } from '../../runtime/program/protocol.ts';
import { mainFileName, versionKey } from './folder/fields.ts';
import { readAssignmentFolder } from './folder/reader.ts';
import { formatAssignmentFile } from './folder/writer.ts';
import type { AssignmentInvariant } from './invariants.ts';
import { hasInvariant } from './requirements.ts';
import { type BuiltInStage, builtInStages } from './stages/built-in.ts';
import { checksByInvariant } from './stages/checks.ts';
import type { Assignment, AssignmentName } from './types.ts';

const descriptions: Readonly<Record<AssignmentName, string>> = {
  cristian: 'Set every clock to the leader’s, with Cristian’s algorithm.',
  berkeley: 'Move all clocks to their mean, with the Berkeley algorithm.',
  bully: 'Elect the highest running node, with the Bully algorithm.',
  ring: 'Elect the highest running node, with messages that go round a ring.',
  'ricart-agrawala': 'Let one node at a time enter the critical section, with the algorithm of Ricart and Agrawala.',
  'lamport-clock': 'Give each event a timestamp that is higher than those of its causes, with Lamport’s clock.',
  'vector-clock': 'Give each event a vector that shows exactly which events happened before it.',
  clock: 'Keep all clocks within 10 ms of each other, with any algorithm.',
  election: 'Make all running nodes follow one running node, with any algorithm.',
  mutex: 'Let one node at a time enter the critical section, with any algorithm.',
};

type Texts = Partial<Pick<Assignment, 'task' | 'skeletons'>>;
const taskFileName = 'task.md';

function stagesOf(name: AssignmentName): readonly (readonly [string, BuiltInStage])[] {
  const all = [...builtInStages].filter(([fullName]) => fullName.startsWith(`${name}/`));
  return all.filter(([, stage]) => !all.some(([, { replaces }]) => replaces === stage.name));
}

export const builtInWorkloadOf = (name: AssignmentName): Workload | undefined => stagesOf(name)[0]?.[1].workload;

export function builtInFolderOf(name: AssignmentName, { task, skeletons = [] }: Texts): ReadonlyMap<string, string> {
  const stages = stagesOf(name);
  const first = stages[0]?.[1] as BuiltInStage;
  const { workload, winner } = first;
  // Only `winner` says who wins, so that a lecturer can change it in one place.
  const invariants = (Object.keys(checksByInvariant[workload]) as AssignmentInvariant[]).filter(
    (invariant) => invariant !== `election.${winner}`,
  );
  const main = formatAssignmentFile({
    [versionKey]: assignmentFormat.version,
    name,
    description: descriptions[name],
    workload,
    ...(workload === 'election' && { winner }),
    check: invariants.filter((invariant) => stages.every(([, stage]) => hasInvariant(stage, winner, invariant))),
    ...(task !== undefined && { task: taskFileName }),
    skeletons: skeletons.map((skeleton) => skeleton.name),
    stages: stages.map(([fullName, { name: stage, replaces, seeds }]) => ({
      name: replaces ?? stage,
      'built-in': fullName,
      points: 1,
      seeds,
    })),
  });
  return new Map([
    [mainFileName, main],
    ...(task === undefined ? [] : [[taskFileName, task] as const]),
    ...skeletons.map((skeleton) => [skeleton.name, skeleton.text] as const),
  ]);
}

export function readBuiltIn(name: AssignmentName, texts: Texts = {}): Assignment {
  const result = readAssignmentFolder(builtInFolderOf(name, texts));
  if (!result.ok) throw new Error(result.error);
  return result.assignment;
}
