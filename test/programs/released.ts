/** The programs of each release. A test runs a copy, because `check` and Python write files beside a program. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { copyReleasedFolder } from '../helpers/released-files.ts';
import { releasesSince } from '../helpers/releases.ts';
import { temporaryFolder } from '../helpers/run-command.ts';
import { python } from './solutions.ts';

export const hasPython = spawnSync(python, ['--version']).status === 0;

export interface ReleasedSolution {
  readonly version: string;
  readonly commit: string;
  readonly language: string;
  /** A name, or the path of a folder from that of the solution. */
  readonly assignment: string;
  readonly command: string;
}

const solutionsOf = (
  version: string,
  commit: string,
  rows: readonly (readonly [language: string, assignment: string, command: string])[],
): readonly ReleasedSolution[] =>
  rows.map(([language, assignment, command]) => ({ version, commit, language, assignment, command }));

export const releasedSolutions: readonly ReleasedSolution[] = [
  ...solutionsOf('0.2.0', '6ff4177', [
    ['python', 'bully', 'python3 bully.py'],
    ['javascript', 'cristian', 'node cristian.mjs'],
    ['typescript', 'ricart-agrawala', 'node ricart-agrawala.mts'],
  ]),
  ...solutionsOf('0.3.0', '9d941c63', [
    ['python', '../../assignments/lowest', 'python3 lowest.py'],
    ['javascript', 'majority-election', 'node majority-election.mjs'],
    ['typescript', 'ricart-agrawala', 'node ricart-agrawala.mts'],
  ]),
  ...releasesSince('0.4.0').flatMap(({ version, commit }) =>
    solutionsOf(version, commit, [
      ['python', 'lamport-clock', 'python3 lamport_clock.py'],
      ['javascript', 'vector-clock', 'node vector-clock.mjs'],
      ['typescript', 'vector-clock', 'node vector-clock.mts'],
    ]),
  ),
];

/** Copies all files of a release, so that paths between its folders hold, and returns the solution's folder. */
export const copySolution = ({ commit, language }: ReleasedSolution): string =>
  join(copyReleasedFolder(commit, temporaryFolder()), 'programs', language);
