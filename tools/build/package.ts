/**
 * Builds the contents of the npm package: the web UI, the bundled programs, and the build context of the Docker image.
 *
 * npm runs only the script `prepare` when it installs from a git URL, but it also runs that script on every `npm ci` in
 * a checkout. With `--if-dependency`, nothing is built in the second case.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { removePath } from '../../services/common/held-files.ts';

const root = realpathSync(join(import.meta.dirname, '../..'));

/** npm leaves package-lock.json out of a package unless it is in a subfolder. */
const dockerFiles = [
  ...['Dockerfile', '.dockerignore', 'docker-compose.yml', 'docker-compose.program.yml', 'docker-stack.yml'],
  ...['LICENSE', 'package.json', 'package-lock.json', 'tsconfig.json', 'shared', 'services', 'grafana'],
  'tools/build',
];

function run(command: string): void {
  const { status } = spawnSync(command, { cwd: root, shell: true, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

/** `npm_config_local_prefix` is the project that npm was started in. */
const isDependency = realpathSync(process.env.npm_config_local_prefix ?? root) !== root;

if (isDependency || !process.argv.includes('--if-dependency')) {
  removePath(join(root, 'dist', 'docker'));
  run('vite build services/web --logLevel warn');
  run('node tools/build/programs.ts');
  for (const path of dockerFiles) cpSync(join(root, path), join(root, 'dist', 'docker', path), { recursive: true });
  run('node tools/build/docs.ts dist/docker/docs');
}
