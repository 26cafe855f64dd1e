/** The programs of release 0.2.0. A test runs a copy, because `check` and Python write files beside a program. */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { releasedPath } from '../interface/records.ts';
import { temporaryFolder } from '../run-command.ts';
import { python } from './solutions.ts';

export const hasPython = spawnSync(python, ['--version']).status === 0;

export const releasedSolutions = [
  { language: 'python', assignment: 'bully', command: 'python3 bully.py' },
  { language: 'javascript', assignment: 'cristian', command: 'node cristian.mjs' },
  { language: 'typescript', assignment: 'ricart-agrawala', command: 'node ricart-agrawala.mts' },
];

export const readReleased = (name: string): string => readFileSync(releasedPath(`6ff4177/${name}`), 'utf8');

/** Copies a folder of the release into `folder`, and returns the latter. */
export function copyReleased(name: string, folder = temporaryFolder()): string {
  cpSync(releasedPath(`6ff4177/${name}`), folder, { recursive: true });
  return folder;
}
