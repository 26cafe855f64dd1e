/** What the system that runs the tests can do. A test that is skipped names the ability that it needs. */
import { lstatSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isWindows } from '../../services/common/platform.ts';

/** Windows has no permissions for owner, group and others. */
export const hasFileModes = !isWindows;

/** Windows needs an administrator or developer mode for symbolic links. Wine reports success, but creates none. */
export const hasSymbolicLinks = ((): boolean => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-link-'));
  try {
    symlinkSync('target', join(folder, 'link'));
    return lstatSync(join(folder, 'link')).isSymbolicLink();
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
})();
