import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';

const root = join(import.meta.dirname, '../..');

/**
 * Returns a folder with the source of a release, which is extracted from git once. The folder is inside the checkout, so
 * the release finds the installed packages.
 */
export function extractRelease(commit: string): string {
  const folder = join(root, 'dist/released-sources', commit);
  if (existsSync(folder)) return folder;
  mkdirSync(dirname(folder), { recursive: true });
  const partial = mkdtempSync(`${folder}-`);
  try {
    // Biome refuses a second configuration in the checkout.
    const input = execFileSync('git', ['archive', commit, ':!test', ':!biome.json'], {
      cwd: root,
      maxBuffer: Infinity,
    });
    execFileSync('tar', ['-xf', '-'], { cwd: partial, input });
    renameSync(partial, folder);
  } catch (cause) {
    rmSync(partial, { recursive: true });
    // Another test may have extracted it meanwhile.
    if (!existsSync(folder))
      throw new Error(`Cannot extract commit ${commit}. In a shallow clone, run git fetch --unshallow.`, { cause });
  }
  return folder;
}
