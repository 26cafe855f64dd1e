/** The files that a check reads, which no output may replace. */
import { dirname, join } from 'node:path';
import { isFolder } from '../../common/files.ts';
import { listWords } from '../../common/program/start-failure.ts';
import type { OpenedAssignment } from './assignment.ts';
import type { Program } from './options.ts';

/** Any word of a command may be the path of a file. */
export const listProgramFiles = ({ command, build = '' }: Pick<Program, 'command' | 'build'>): readonly string[] => [
  ...listWords(command),
  ...listWords(build),
];

export function listAssignmentFiles({ path, files }: OpenedAssignment): readonly string[] {
  if (path === undefined) return [];
  const folder = isFolder(path) ? path : dirname(path);
  return [path, ...[...files.keys()].map((name) => join(folder, name))];
}
