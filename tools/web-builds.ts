/** Builds the web UI for the tools that open it in a browser. */
import { spawnSync } from 'node:child_process';
import { packageFolder } from '../services/common/package.ts';

/** Builds the console's page and the static site. If a build fails, Vite prints why, and this process exits. */
export function buildWebUi(): void {
  for (const mode of [[], ['--mode', 'site']]) {
    const args = ['node_modules/vite/bin/vite.js', 'build', 'services/web', ...mode, '--logLevel', 'warn'];
    const { status } = spawnSync(process.execPath, args, { cwd: packageFolder, stdio: 'inherit' });
    if (status !== 0) process.exit(1);
  }
}
