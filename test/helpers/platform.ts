/** What the system that runs the tests can do. A test that is skipped names the ability that it needs. */
import { lstatSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isWindows } from '../../services/common/platform.ts';

/** Windows has no permissions for owner, group and others. */
export const hasFileModes = !isWindows;

/** Wine reports success, but creates no link. */
function canCreateLink(type: 'file' | 'junction'): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-link-'));
  try {
    mkdirSync(join(folder, 'folder'));
    symlinkSync(type === 'junction' ? join(folder, 'folder') : 'target', join(folder, 'link'), type);
    return lstatSync(join(folder, 'link')).isSymbolicLink();
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Windows needs an administrator or developer mode for symbolic links. */
export const hasSymbolicLinks = canCreateLink('file');

/** Every user of Windows may create a junction. Other systems create a symbolic link in its place. */
export const hasJunctions = canCreateLink('junction');
