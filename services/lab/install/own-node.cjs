/** Keeps another Node in node_modules/.bin for as long as the user's is not suitable. npm's scripts and npx find it there. */
'use strict';
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');
const {
  downloadNode,
  nodeVersion,
  programName,
  removeAbandonedDownloads,
  temporaryName,
} = require('../download-node.cjs');
const { removePath, removeUnlessHeld } = require('../held-files.cjs');
const { findNodeBug, findNodeProblem } = require('../requirements.cjs');
const { listFolder, moveFile } = require('./files.cjs');

const root = path.join(__dirname, '..', '..', '..');
const modules = path.join(root, 'node_modules');
const ownNode = path.join(modules, '.bin', programName);
/** On Windows, npx and Git Bash look for a file without an extension. */
const shellScript = path.join(modules, '.bin', 'node');
const oldPrograms = path.join(root, 'dist', 'old-node');

/** The version is empty if the program is missing or does not run. */
function inspectNode(file) {
  const { stdout } = spawnSync(file, ['-p', '[process.version, process.features.typescript, process.arch].join(" ")']);
  const [version, typescript, cpu] = String(stdout || '')
    .trim()
    .slice(1)
    .split(' ');
  return {
    file,
    version,
    cpu,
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

const inspectOwnNode = () => (fs.existsSync(ownNode) ? inspectNode(ownNode) : { version: '' });

const isSuitable = ({ problem, bug }) => !problem && !bug;

/**
 * The installer may itself run on a Node in node_modules. Windows can delete neither a running program nor its folder,
 * but it can move one.
 */
function moveAway(program) {
  if (!fs.existsSync(program)) return;
  fs.mkdirSync(oldPrograms, { recursive: true });
  moveFile(program, path.join(fs.mkdtempSync(oldPrograms + path.sep), programName));
}

function removeOwnNode() {
  removePath(shellScript);
  moveAway(path.join(modules, '.bin', 'node.exe'));
}

/** Returns the Node that will run Lockstep. That may be a worse one than the download, if the download fails. */
function installNode(usersNode) {
  const { version, problem, bug } = usersNode;
  try {
    downloadNode(ownNode, problem || bug, removeOwnNode);
  } catch (error) {
    const old = inspectOwnNode();
    if (old.version && !old.problem) {
      console.error(`${error.message}\nLockstep keeps Node ${old.version}, which it installed earlier.`);
      return old;
    }
    if (problem)
      throw new Error(
        `${error.message}\n${problem} Correct the error above, install Node from nodejs.org, or use Docker.`,
      );
    console.error(`${error.message}\nLockstep continues with your Node ${version}.`);
    return usersNode;
  }
  if (process.platform === 'win32') fs.writeFileSync(shellScript, '#!/bin/sh\nexec "$0.exe" "$@"\n');
  return { ...inspectOwnNode(), isNew: true };
}

/**
 * Returns the Node that will run Lockstep, or `undefined` if `prepareNode` must first change something. With `keepsOwn`,
 * Lockstep's own Node stays although the user's is suitable.
 */
function findReadyNode(keepsOwn, usersNode = inspectUsersNode()) {
  if (isSuitable(usersNode)) return keepsOwn || ![ownNode, shellScript].some(fs.existsSync) ? usersNode : undefined;
  const own = inspectOwnNode();
  return own.version === nodeVersion ? own : undefined;
}

/** Installs, updates or removes Lockstep's own Node, and returns the Node that will run Lockstep. */
function prepareNode(keepsOwn) {
  const usersNode = inspectUsersNode();
  const ready = findReadyNode(keepsOwn, usersNode);
  if (ready !== undefined) return ready;
  if (!isSuitable(usersNode)) return installNode(usersNode);
  // A Node that an earlier start installed would hide the user's.
  removeOwnNode();
  return usersNode;
}

const removeOldPrograms = () => removeUnlessHeld(oldPrograms);
const removeFailedDownloads = () => removeAbandonedDownloads(ownNode);

/** The files that stay when the packages are replaced. What a download has left is still held, and must not stop that. */
function listOwnFiles({ file }) {
  const folder = path.dirname(ownNode);
  const held = listFolder(folder)
    .filter((name) => temporaryName.test(name))
    .map((name) => path.join(folder, name));
  return file === ownNode ? [ownNode, shellScript, ...held] : held;
}

module.exports = {
  findReadyNode,
  listOwnFiles,
  prepareNode,
  removeFailedDownloads,
  removeOldPrograms,
};
