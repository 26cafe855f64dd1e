/**
 * A submission of release 0.2.0 in each language, with its library. A test runs a copy, because `check` and Python
 * write files beside a program.
 */
import { spawnSync } from 'node:child_process';
import { copyReleasedFolder } from '../helpers/released-files.ts';
import { temporaryFolder } from '../helpers/run-command.ts';
import { python } from './solutions.ts';

export const hasPython = spawnSync(python, ['--version']).status === 0;

export interface ReleasedSolution {
  readonly version: string;
  readonly commit: string;
  readonly language: string;
  readonly assignment: string;
  readonly command: string;
}

export const releasedSolutions: readonly ReleasedSolution[] = [
  { language: 'python', assignment: 'bully', command: 'python3 bully.py' },
  { language: 'javascript', assignment: 'cristian', command: 'node cristian.mjs' },
  { language: 'typescript', assignment: 'ricart-agrawala', command: 'node ricart-agrawala.mts' },
].map((solution) => ({ version: '0.2.0', commit: '6ff4177', ...solution }));

export const copySolution = ({ commit, language }: ReleasedSolution): string =>
  copyReleasedFolder(`${commit}/programs/${language}`, temporaryFolder());
