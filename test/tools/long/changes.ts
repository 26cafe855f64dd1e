/** What has changed in the checkout, whose root must be the current folder. Uncommitted and new files count too. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

const git = (...args: readonly string[]): string => execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe' });

/** Throws if git does not know the commit. */
export function listChanges(commit: string): readonly string[] {
  const tracked = git('diff', '-z', '--name-only', '--no-renames', '--end-of-options', commit, '--');
  const added = git('ls-files', '-z', '--others', '--exclude-standard');
  return `${tracked}${added}`.split('\0').slice(0, -1);
}

export function hashCheckout(): string {
  const hash = createHash('sha1').update(git('rev-parse', 'HEAD^{tree}'));
  for (const path of listChanges('HEAD')) hash.update(path).update(existsSync(path) ? readFileSync(path) : 'removed');
  return hash.digest('hex');
}

/** The files and folders under `test/` that a module names in quotes: its imports, workers, programs and fixtures. */
function listUsedPaths(path: string): readonly string[] {
  if (!/\.[cm]?[jt]s$/.test(path) || !existsSync(path)) return [];
  const named = readFileSync(path, 'utf8').match(/(?<=['`])(?:\.\.?|test)(?:\/[\w.-]+)+/g) ?? [];
  return named
    .map((name) => (name.startsWith('.') ? posix.join(posix.dirname(path), name) : name))
    .filter((used) => used.startsWith('test/'));
}

/** Whether the file or folder has changed, or anything under `test/` that it uses, directly or not. */
export function isAffected(path: string, changes: readonly string[]): boolean {
  const reached = new Set([path]);
  for (const each of reached) {
    if (changes.some((changed) => changed === each || changed.startsWith(`${each}/`))) return true;
    for (const used of listUsedPaths(each)) reached.add(used);
  }
  return false;
}
