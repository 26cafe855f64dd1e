/**
 * Runs `npm ci` unless node_modules matches the lockfile, so that npm's scripts work in a fresh clone and after
 * `git pull`. With `--build-only`, as in `npm start` and the Dockerfile, it does not add the tools for development.
 *
 * If the user's Node is not suitable, it first puts another into node_modules/.bin, where npm's scripts and npx find it.
 * A user's `npm ci` runs only that step, with `--node-only`.
 *
 * A shell remembers where it first found `node`. So a script runs this file in parentheses, and then finds the new Node.
 *
 * It runs before anything is installed, so it uses no package and no recent syntax.
 */
'use strict';
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');
const { downloadNode, nodeVersion, programName, runNpm } = require('./download-node.cjs');
const { findFolderProblem, findNodeBug, findNodeProblem } = require('./requirements.cjs');
const { selectBuildPackages } = require('./select-packages.cjs');

const cannotStart = 78;

const isNodeOnly = process.argv.includes('--node-only');
const isBuildOnly = process.argv.includes('--build-only');
const root = path.join(__dirname, '..', '..');
const modules = path.join(root, 'node_modules');
const ownNode = path.join(modules, '.bin', programName);
const oldPrograms = path.join(root, 'dist', 'old-node');
/**
 * npm installs into this folder, where it can get a shorter lockfile. It also leaves the installed packages alone there:
 * a running cluster needs them, and so does the next start if the download fails.
 */
const staging = path.join(modules, '.staging-lockstep');
/** npm's list of the installed packages. It arrives last, so an installation without it did not finish. */
const recordName = '.package-lock.json';

/** The version is empty if the program is missing or does not run. */
function inspectNode(node) {
  const { stdout } = spawnSync(node, ['-p', 'process.version + " " + process.features.typescript']);
  const [version, typescript] = String(stdout || '')
    .trim()
    .slice(1)
    .split(' ');
  return {
    version,
    problem: findNodeProblem(version, typescript === 'false'),
    bug: findNodeBug(version, process.platform),
  };
}

/** The user's Node is the one that runs npm, unless node_modules/.bin was on the PATH, as it is inside an npm script. */
function inspectUsersNode() {
  const node = process.env.npm_node_execpath || process.execPath;
  const isOwn =
    [node, modules].every(fs.existsSync) && fs.realpathSync(node).startsWith(fs.realpathSync(modules) + path.sep);
  return isOwn ? { problem: "Lockstep's own Node needs an update." } : inspectNode(node);
}

/** Returns an empty object if the file is missing or incomplete. */
function readJson(...names) {
  try {
    return JSON.parse(fs.readFileSync(path.join(root, ...names), 'utf8'));
  } catch (_) {
    return {};
  }
}

/** Some packages write their version as `v1.2.3`, which the lockfile does not. */
const readVersion = (folder) => String(readJson(folder, 'package.json').version).replace(/^[v=]+/, '');

const allows = (names, name) => names === undefined || names.includes(name) || names[0].startsWith('!');
const suitsThisSystem = ({ os, cpu }) => allows(os, process.platform) && allows(cpu, process.arch);

function readProjectFile(name) {
  try {
    // Like npm, this accepts a byte order mark, which `trim` removes.
    return JSON.parse(fs.readFileSync(path.join(root, name), 'utf8').trim());
  } catch (error) {
    return fail(`Lockstep cannot read its file ${name}: ${error.message}`);
  }
}

const listFolders = ({ lockfile }) => Object.keys(lockfile.packages).filter((folder) => folder !== '');

/** Returns why the packages of this project must be installed, or `undefined`. */
function findProblem(project) {
  if (!fs.existsSync(modules)) return 'they are not installed yet';
  const installed = readJson('node_modules', recordName).packages;
  if (installed === undefined) return 'the last installation did not finish';
  if (!Object.values(installed).every(suitsThisSystem)) return 'they were installed for another system';
  const stale = listFolders(project).find((folder) => {
    const { version, optional } = project.lockfile.packages[folder];
    // npm may leave out an optional package for reasons that a second installation would not change.
    return folder in installed ? readVersion(folder) !== version : !optional;
  });
  return stale === undefined ? undefined : `${stale} is missing or has another version`;
}

/** Returns what to install and why, or `undefined`. With `isAddition`, the installed packages stay in place. */
function planInstallation() {
  const all = { manifest: readProjectFile('package.json'), lockfile: readProjectFile('package-lock.json') };
  const build = selectBuildPackages(all);
  const buildProblem = findProblem(build);
  const reason = isBuildOnly ? buildProblem : buildProblem || findProblem(all);
  if (reason === undefined) return undefined;
  const extras = listFolders(all).filter(
    (folder) => !(folder in build.lockfile.packages) && fs.existsSync(path.join(root, folder)),
  );
  if (extras.length === 0 && buildProblem === undefined)
    return { project: all, reason: 'this command uses the tools for development', isAddition: true };
  const hasTools = Object.keys(all.manifest.devDependencies).some((name) => extras.includes(`node_modules/${name}`));
  return { project: isBuildOnly && !hasTools ? build : all, reason };
}

/** This script must also run on the versions of Node whose `rmSync` is broken (requirements.cjs). */
function remove(file) {
  try {
    if (!fs.lstatSync(file).isDirectory()) return fs.unlinkSync(file);
    for (const name of fs.readdirSync(file)) remove(path.join(file, name));
    fs.rmdirSync(file);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
  }
}

function removeUnlessInUse(folder) {
  try {
    remove(folder);
  } catch (_) {
    // Windows cannot delete a file that is in use. A later run removes it.
  }
}

/**
 * This script may itself run on a Node in node_modules. Windows can delete neither a running program nor its folder,
 * but it can move one. Returns the new path.
 */
function moveAway(program) {
  fs.mkdirSync(oldPrograms, { recursive: true });
  const moved = path.join(fs.mkdtempSync(oldPrograms + path.sep), programName);
  moveFile(program, moved);
  return moved;
}

function moveFile(from, to) {
  try {
    fs.renameSync(from, to);
  } catch (error) {
    // node_modules may be on another drive or volume.
    if (error.code !== 'EXDEV') throw error;
    fs.copyFileSync(from, to);
    fs.unlinkSync(from);
  }
}

/** Moves what `to` lacks. Windows cannot rename a folder while a virus scanner reads in it, but can copy its files. */
function mergeFolder(from, to) {
  fs.mkdirSync(to, { recursive: true });
  for (const entry of fs.readdirSync(from, { withFileTypes: true })) {
    const [source, target] = [from, to].map((folder) => path.join(folder, entry.name));
    const exists = fs.existsSync(target);
    if (entry.name === recordName || (!exists && tryRename(source, target))) continue;
    if (entry.isDirectory()) mergeFolder(source, target);
    else if (!exists) fs.copyFileSync(source, target);
  }
}

function tryRename(from, to) {
  try {
    fs.renameSync(from, to);
    return true;
  } catch (_) {
    return false;
  }
}

/** Earlier releases installed Node in node_modules/node, and links or scripts that start it in node_modules/.bin. */
function removeOwnNode() {
  for (const name of ['node', 'node.cmd', 'node.ps1']) remove(path.join(modules, '.bin', name));
  ['.bin', 'node/bin', `node/node_modules/node-win-${process.arch}/bin`]
    .map((folder) => path.join(modules, folder, 'node.exe'))
    .filter((program) => fs.existsSync(program))
    .forEach(moveAway);
}

/** The version is empty for the link of an earlier release, which would not survive `npm ci`. */
const inspectOwnNode = () =>
  fs.existsSync(ownNode) && fs.lstatSync(ownNode).isFile() ? inspectNode(ownNode) : { version: '' };

/** On Windows, npx and Git Bash look for a file without an extension. */
function writeShellScript() {
  if (process.platform === 'win32')
    fs.writeFileSync(path.join(modules, '.bin', 'node'), '#!/bin/sh\nexec "$0.exe" "$@"\n');
}

function fail(message) {
  console.error(message);
  process.exit(cannotStart);
}

function installNode({ version, problem, bug }) {
  try {
    downloadNode(ownNode, problem || bug, removeOwnNode);
  } catch (error) {
    console.error(error.message);
    const old = inspectOwnNode();
    if (old.version && !old.problem)
      return console.error(`Lockstep keeps Node ${old.version}, which it installed earlier.`);
    if (!problem) return console.error(`Lockstep continues with your Node ${version}.`);
    fail(`${problem} Correct the error above, install Node from nodejs.org, or use Docker.`);
  }
  writeShellScript();
  if (isNodeOnly) console.error(`You can ignore any warning EBADENGINE: Lockstep has installed Node ${nodeVersion}.`);
}

function stagePackages({ manifest, lockfile }) {
  remove(staging);
  fs.mkdirSync(staging, { recursive: true });
  fs.writeFileSync(path.join(staging, 'package.json'), JSON.stringify(manifest));
  fs.writeFileSync(path.join(staging, 'package-lock.json'), JSON.stringify(lockfile));
  if (fs.existsSync(path.join(root, '.npmrc')))
    fs.copyFileSync(path.join(root, '.npmrc'), path.join(staging, '.npmrc'));
  // Standard output belongs to the command that follows, which may print JSON.
  const options = { cwd: staging, stdio: ['ignore', 2, 2] };
  const { status } = runNpm(['ci', '--include=dev', '--include=optional', '--no-audit', '--no-fund'], options);
  if (status !== 0)
    fail("The installation failed. npm's message above gives the cause; see also docs/troubleshooting.md.");
}

function removePackages() {
  const savedNode = fs.existsSync(ownNode) ? moveAway(ownNode) : undefined;
  try {
    removeOwnNode();
    for (const name of fs.readdirSync(modules)) if (name !== path.basename(staging)) remove(path.join(modules, name));
  } finally {
    if (savedNode !== undefined) {
      fs.mkdirSync(path.dirname(ownNode), { recursive: true });
      moveFile(savedNode, ownNode);
      writeShellScript();
    }
  }
}

function installPackages({ project, reason, isAddition }) {
  console.error(`Installing the packages that Lockstep needs, because ${reason}. This can take a few minutes.`);
  const staged = path.join(staging, 'node_modules');
  try {
    stagePackages(project);
    remove(path.join(modules, recordName));
    if (!isAddition) removePackages();
    mergeFolder(staged, modules);
    fs.copyFileSync(path.join(staged, recordName), path.join(modules, recordName));
  } catch (error) {
    fail(`The installation failed: ${error.message}. See also docs/troubleshooting.md.`);
  }
  removeUnlessInUse(staging);
}

const isForTests = process.env.npm_lifecycle_event === 'test';
const folderProblem = isBuildOnly || isForTests ? findFolderProblem(root, isForTests) : undefined;
if (folderProblem !== undefined) fail(`Lockstep cannot start, because ${folderProblem}.`);

const plan = isNodeOnly ? undefined : planInstallation();
const usersNode = inspectUsersNode();
if (!usersNode.problem && !usersNode.bug) {
  // A Node that an earlier start installed would hide the user's.
  if (!isNodeOnly) removeOwnNode();
} else if (inspectOwnNode().version !== nodeVersion) installNode(usersNode);
if (plan !== undefined) installPackages(plan);
removeUnlessInUse(oldPrograms);
