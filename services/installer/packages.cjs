/**
 * Lets npm install into a staging folder, and moves the result into node_modules. npm can get a shorter lockfile there.
 * It also leaves the installed packages alone: a running cluster needs them, and so does the next start if the download fails.
 *
 * `target` has the clone's folder `root`, the folder `staging`, and the `system` that will use the packages.
 */
'use strict';
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');
const { listFolder, mergeFolder, readJson } = require('./files.cjs');
const { removePath } = require('./held-files.cjs');
const { findMissingPackage, record } = require('./inspect.cjs');
const { nameOf, selectNativePackage } = require('./native-packages.cjs');

/** The user's settings choose the registry and the proxy. These options override the settings that would change the result. */
const listFixedOptions = (system) => [
  ...['--include=dev', '--include=optional', '--include=peer'],
  ...['--install-strategy=hoisted', '--engine-strict=false', '--ignore-scripts'],
  // The lockfile has no URLs, so npm would refuse a locked version that is too new, such as a security fix.
  '--min-release-age=0',
  ...['--no-audit', '--no-fund', '--loglevel=error'],
  ...Object.entries(system).map(([name, value]) => `--${name}=${value}`),
];

/** npm would wait for 70 s before it gives up, and a cluster can start without the package. */
const quickRetries = ['--fetch-retry-mintimeout=1000', '--fetch-retry-maxtimeout=2000'];

/**
 * Runs the npm that started this script, or else the one on the PATH. npm passes its settings to scripts as variables.
 * `global` and `dry-run` are meant only for the user's command, and some versions refuse `allow-scripts` as a variable.
 */
function runNpm(args, cwd) {
  const isPassed = ([name]) => !/^npm_config_(allow[-_]scripts|dry[-_]run|global)$/i.test(name);
  const env = Object.fromEntries(Object.entries(process.env).filter(isPassed));
  // Standard output belongs to the command that follows, which may print JSON.
  const settings = { cwd, env, stdio: ['ignore', 2, 2] };
  const npm = process.env.npm_execpath || '';
  if (npm.endsWith('npm-cli.js')) return spawnSync(process.execPath, [npm, ...args], settings);
  // On Windows, only a shell can start npm.
  return spawnSync(['npm', ...args].join(' '), { ...settings, shell: true });
}

/** Returns whether npm reports success. */
function stage({ manifest, lockfile }, { root, staging, system }, options = []) {
  removePath(staging);
  fs.mkdirSync(staging);
  fs.writeFileSync(path.join(staging, 'package.json'), JSON.stringify(manifest));
  fs.writeFileSync(path.join(staging, 'package-lock.json'), JSON.stringify(lockfile));
  if (fs.existsSync(path.join(root, '.npmrc')))
    fs.copyFileSync(path.join(root, '.npmrc'), path.join(staging, '.npmrc'));
  return runNpm(['ci', ...listFixedOptions(system), ...options], staging).status === 0;
}

/** With `isAddition`, the installed packages stay in place. `claims` is the folder in node_modules that contains `staging`. */
function installPackages({ project, reason, isAddition }, target, claims) {
  const { root, staging } = target;
  console.error(`Installing the packages that Lockstep needs, because ${reason}. This can take a few minutes.`);
  if (!stage(project, target))
    throw new Error(
      "The installation failed. npm's message above gives the cause. If a download broke, type the same command again; see also docs/troubleshooting.md.",
    );
  const problem = findMissingPackage(staging, project.lockfile);
  if (problem !== undefined)
    throw new Error(
      `The installation failed. npm reported no error, but its packages cannot be used, because ${problem}. If this happens again, check your settings with npm config list.`,
    );
  const newRecord = readJson(staging, record);
  removePath(path.join(staging, record));
  removePath(path.join(root, record));
  const modules = path.join(root, 'node_modules');
  const old = isAddition ? [] : listFolder(modules).map((name) => path.join(modules, name));
  for (const file of old) if (file !== claims) removePath(file);
  mergeFolder(path.join(staging, 'node_modules'), modules);
  fs.writeFileSync(path.join(root, record), JSON.stringify(newRecord));
}

/** Changes nothing if npm fails, which prints the cause. */
function addNativePackage(lockfile, folder, target) {
  console.error(`Installing ${nameOf(folder)}, because it is missing.`);
  const staged = path.join(target.staging, folder);
  if (!stage(selectNativePackage(lockfile, folder), target, quickRetries) || !fs.existsSync(staged)) return;
  removePath(path.join(target.root, folder));
  mergeFolder(staged, path.join(target.root, folder));
}

module.exports = { addNativePackage, installPackages };
