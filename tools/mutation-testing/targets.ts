/** Finds the source files and lines for which mutants are generated. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

export interface Target {
  readonly file: string;
  /** Counted from 1. Default: all. */
  readonly lines?: ReadonlySet<number>;
}

/** A file `mutants.ts` has deliberate bugs already. */
const isSource = (path: string): boolean =>
  /^(?:shared|services|grafana)\/.*\.(?:tsx?|[cm]js)$/.test(path) && !/(?:\.d|\/mutants)\.ts$/.test(path);

function git(root: string, ...args: readonly string[]): string {
  return execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
}

function findChangedLines(root: string, file: string, commit: string): ReadonlySet<number> {
  const diff = git(root, 'diff', '--unified=0', '--no-color', '--no-ext-diff', commit, '--', file);
  return new Set(
    diff
      .matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? @@/gm)
      .flatMap(([, first, count = '1']) => Array.from({ length: Number(count) }, (_, i) => Number(first) + i)),
  );
}

/** The sources under `paths`, or under the root. With a `commit`, only what differs from it, committed or not. */
export function findTargets(root: string, paths: readonly string[], commit?: string): readonly Target[] {
  const list = (...command: readonly string[]): readonly string[] =>
    git(root, ...command, '-z', '--', ...paths)
      .split('\0')
      .filter((file) => isSource(file) && existsSync(join(root, file)));
  const tracked =
    commit === undefined
      ? list('ls-files').map((file) => ({ file }))
      : list('diff', '--name-only', commit).map((file) => ({ file, lines: findChangedLines(root, file, commit) }));
  return [...tracked, ...list('ls-files', '--others', '--exclude-standard').map((file) => ({ file }))];
}
