/**
 * Runs `npm ci` unless node_modules matches the lockfile, so that `npm start` and `npm test` work in a fresh clone and
 * after `git pull`. It runs before anything is installed, so it uses no package and no recent syntax.
 */
'use strict';
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');

const minNodeVersion = 24;
const cannotStart = 78;

const root = path.join(__dirname, '..', '..');
const nodePackage = path.join(root, 'node_modules', 'node');
const oldPrograms = path.join(root, 'dist', 'old-node');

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

/** Returns why the packages must be installed, or `undefined`. */
function findProblem() {
  if (!fs.existsSync(path.join(root, 'node_modules'))) return 'they are not installed yet';
  // npm writes this record at the end of an installation.
  const installed = readJson('node_modules', '.package-lock.json').packages;
  if (installed === undefined) return 'the last installation did not finish';
  if (!Object.values(installed).every(suitsThisSystem)) return 'they were installed for another system';
  // npm may leave out an optional package for reasons that a second installation would not change.
  const stale = Object.entries(readJson('package-lock.json').packages || {}).find(
    ([folder, { version, optional }]) =>
      folder !== '' && (!optional || folder in installed) && readVersion(folder) !== version,
  );
  if (stale !== undefined) return `${stale[0]} is missing or has another version`;
  const hasNode = ['node', 'node.exe'].some((name) => fs.existsSync(path.join(nodePackage, 'bin', name)));
  const needsNode = Number.parseInt(process.versions.node, 10) < minNodeVersion;
  // With ignore-scripts, npm does not fetch Node. lockstep.cjs explains that.
  const canFetchNode = process.env.npm_config_ignore_scripts !== 'true';
  return needsNode && !hasNode && canFetchNode ? `Node ${minNodeVersion} is missing` : undefined;
}

function removeOldPrograms() {
  try {
    fs.rmSync(oldPrograms, { recursive: true, force: true });
  } catch (_) {
    // One of them is still running. A later start removes it.
  }
}

/**
 * This script may itself run on the node.exe in node_modules. Windows lets npm delete neither a running program nor its
 * folder, but a running program can be moved.
 */
function moveProgramsAway() {
  const programs = [nodePackage, path.join(nodePackage, 'node_modules', `node-win-${process.arch}`)]
    .map((folder) => path.join(folder, 'bin', 'node.exe'))
    .filter((program) => fs.existsSync(program));
  // These two would start the moved program. Without them, an interrupted installation can be repeated.
  for (const name of programs.length === 0 ? [] : ['node.cmd', 'node.ps1'])
    fs.rmSync(path.join(root, 'node_modules', '.bin', name), { force: true });
  programs.forEach((program, index) => {
    fs.mkdirSync(oldPrograms, { recursive: true });
    fs.renameSync(program, path.join(oldPrograms, `${process.pid}-${index}.exe`));
  });
}

/** Returns whether it succeeded. npm's warnings are off: on Node 20, they name packages that will run on Node 24. */
function install() {
  const args = ['ci', '--include=dev', '--include=optional', '--no-audit', '--no-fund', '--loglevel=error'];
  const { npm_execpath: npm = '', npm_node_execpath: node = '' } = process.env;
  // Standard output belongs to the command that follows, which may print JSON.
  const options = { cwd: root, stdio: ['ignore', 2, 2] };
  moveProgramsAway();
  const { status } =
    npm.endsWith('npm-cli.js') && fs.existsSync(node)
      ? spawnSync(node, [npm, ...args], options)
      : spawnSync(`npm ${args.join(' ')}`, { ...options, shell: true });
  return status === 0;
}

removeOldPrograms();
const problem = findProblem();
if (problem !== undefined) {
  console.error(`Installing the packages that Lockstep needs, because ${problem}. This can take a few minutes.`);
  if (!install()) {
    console.error('The installation failed. Check your network, stop other Lockstep commands, and try again.');
    process.exitCode = cannotStart;
  }
}
