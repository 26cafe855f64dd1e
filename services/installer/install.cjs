/**
 * Makes node_modules match the lockfile, so that npm's scripts work in a fresh clone, after `git pull`, and after a broken
 * download.
 *
 * - `--build-only`, as in `npm start` and the Dockerfile, does not add the tools for development.
 * - `--for-command` installs the same for a `lockstep` command, which can run without the build tools.
 * - `--prepare` ends a user's own `npm ci`. It adds only the native packages that npm has left out.
 *   It removes nothing that is installed, because `npm pack` runs it too.
 *
 * This folder's files run before anything is installed, so they use no package. This one uses no recent syntax either,
 * and loads the others only on a Node that it accepts.
 */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const { findFolderProblem, findNodeProblem } = require('./requirements.cjs');

function exitWithError(message) {
  const cannotStart = 78;
  console.error(message);
  process.exit(cannotStart);
}

const nodeProblem = findNodeProblem(true);
if (nodeProblem !== undefined) exitWithError(nodeProblem);

const { findProblem, findUnsupportedTools, listMissingNatives, readProject } = require('./inspect.cjs');
const { removeAbandonedClaims, withLock } = require('./lock.cjs');
const { describeSystem, nameOf } = require('./native-packages.cjs');
const { addNativePackage, installPackages } = require('./packages.cjs');
const { selectBuildPackages } = require('./select-packages.cjs');

const isPrepare = process.argv.includes('--prepare');
const isForCommand = process.argv.includes('--for-command');
const isBuildOnly = isForCommand || process.argv.includes('--build-only');
const script = process.env.npm_lifecycle_event;
const root = path.join(__dirname, '..', '..');
const claims = path.join(root, 'node_modules', '.staging-lockstep');

function checkFolder() {
  const isForTests = script === 'test';
  const problem = isBuildOnly || isForTests ? findFolderProblem(root, isForTests) : undefined;
  if (problem !== undefined) throw new Error(`Lockstep cannot start, because ${problem}.`);
}

/** Returns what to install and why, or `undefined`. With `isAddition`, the installed packages stay in place. */
function planInstallation({ all, build }, system) {
  if (isPrepare) return undefined;
  const buildProblem = findProblem(root, build.lockfile, system);
  const reason = isBuildOnly ? buildProblem : buildProblem || findProblem(root, all.lockfile, system);
  if (reason === undefined) return undefined;
  const extras = Object.keys(all.lockfile.packages).filter(
    (folder) => !(folder in build.lockfile.packages) && fs.existsSync(path.join(root, folder)),
  );
  if (extras.length === 0 && buildProblem === undefined)
    return { project: all, reason: 'this command uses the tools for development', isAddition: true };
  const hasTools = Object.keys(all.manifest.devDependencies).some((name) => extras.includes(`node_modules/${name}`));
  return { project: isBuildOnly && !hasTools ? build : all, reason };
}

const isComplete = (projects, system) =>
  planInstallation(projects, system) === undefined &&
  listMissingNatives(root, projects.used.lockfile, system).length === 0;

/** Another installation may have done the work while this one waited, so this looks again. */
function install(projects, system, staging) {
  const target = { root, staging, system };
  const plan = planInstallation(projects, system);
  if (plan !== undefined) installPackages(plan, target, claims);
  const { lockfile } = projects.used;
  for (const folder of listMissingNatives(root, lockfile, system)) addNativePackage(lockfile, folder, target);
}

/** A cluster runs without the build tools, and says itself why it has no web UI. */
const needsBuildTools = script !== 'start' && !isPrepare && !isForCommand;

function checkNativePackages({ build, used }, system) {
  const unsupported = findUnsupportedTools(used.lockfile, system);
  if (unsupported !== undefined && needsBuildTools) {
    if (isBuildOnly) throw new Error(`The web UI cannot be built, because ${unsupported}.`);
    console.error(`This command may fail, because ${unsupported}.`);
  }
  const missing = listMissingNatives(root, used.lockfile, system);
  if (missing.length === 0) return;
  const message = `Lockstep could not install ${missing.map(nameOf).join(' and ')}. The message above gives the cause. The same command tries again.`;
  if (needsBuildTools && missing.some((folder) => folder in build.lockfile.packages)) throw new Error(message);
  console.error(message);
}

/** An error of the system, such as a full or read-only disk, has a code. */
const describeError = ({ code, message }) =>
  code === undefined ? message : `The installation failed: ${message}. See also docs/troubleshooting.md.`;

function main() {
  if (!isForCommand) checkFolder();
  removeAbandonedClaims(claims);
  const system = describeSystem();
  const all = readProject(root);
  const build = selectBuildPackages(all);
  const projects = { all, build, used: isBuildOnly ? build : all };
  try {
    if (!isComplete(projects, system)) withLock(claims, (staging) => install(projects, system, staging));
  } catch (error) {
    // A failed repair must not stop a cluster that has all that it needs to run.
    if (planInstallation(projects, system) !== undefined) throw error;
    console.error(describeError(error));
  }
  checkNativePackages(projects, system);
}

try {
  main();
} catch (error) {
  exitWithError(describeError(error));
}
