/** What has changed in the checkout, whose root must be the current folder. Uncommitted and new files count too. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

const git = (...args: readonly string[]): string => execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe' });

/** The changed files among `paths`, or else all. Throws if git does not know the commit. */
export function listChanges(commit: string, paths: readonly string[] = []): readonly string[] {
  const tracked = git('diff', '-z', '--name-only', '--no-renames', commit, '--', ...paths);
  const added = git('ls-files', '-z', '--others', '--exclude-standard', '--', ...paths);
  return `${tracked}${added}`.split('\0').slice(0, -1);
}

export function hashCheckout(): string {
  const hash = createHash('sha1').update(git('rev-parse', 'HEAD^{tree}'));
  for (const path of listChanges('HEAD')) hash.update(path).update(existsSync(path) ? readFileSync(path) : 'removed');
  return hash.digest('hex');
}
