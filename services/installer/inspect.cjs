/** Compares the node_modules in a folder with a lockfile. The installer, the build of the web UI and `doctor` all ask here. */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const { listFolder, readJson } = require('./files.cjs');
const { describeSystem, fitsSystem, isNative, listNativeTools, nameOf } = require('./native-packages.cjs');
const { selectBuildPackages } = require('./select-packages.cjs');

/**
 * npm's list of the installed packages. It arrives last, so an installation without it did not finish. Its content is
 * private to npm, and differs between versions.
 */
const record = path.join('node_modules', '.package-lock.json');

function readProjectFile(root, name) {
  try {
    // Like npm, this accepts a byte order mark, which `trim` removes.
    return JSON.parse(fs.readFileSync(path.join(root, name), 'utf8').trim());
  } catch (error) {
    throw new Error(`Lockstep cannot read its file ${name}: ${error.message}`);
  }
}

const readProject = (root) => ({
  manifest: readProjectFile(root, 'package.json'),
  lockfile: readProjectFile(root, 'package-lock.json'),
});

/** Some packages write their version as `v1.2.3`, which the lockfile does not. */
const hasVersion = (root, folder, version) =>
  String(readJson(root, folder, 'package.json').version).replace(/^[v=]+/, '') === version;

const hasPackage = (root, folder) => fs.existsSync(path.join(root, folder, 'package.json'));

/** Returns a clause that names a missing package, or `undefined`. A native package does not count: it can be added. */
function findMissingPackage(root, { packages }) {
  const missing = Object.keys(packages).find((folder) => {
    const entry = packages[folder];
    if (folder === '' || isNative(entry)) return false;
    return hasPackage(root, folder) ? !hasVersion(root, folder, entry.version) : !entry.optional;
  });
  return missing === undefined ? undefined : `${missing} is missing or has another version`;
}

/** Returns why the packages must be installed, or `undefined`. */
function findProblem(root, lockfile, { os, cpu }) {
  if (listFolder(path.join(root, 'node_modules')).every((name) => name.startsWith('.')))
    return 'they are not installed yet';
  if (!fs.existsSync(path.join(root, record))) return 'the last installation did not finish';
  const isForeign = ([folder, entry]) => isNative(entry) && !fitsSystem(entry, { os, cpu }) && hasPackage(root, folder);
  if (Object.entries(lockfile.packages).some(isForeign)) return 'they were installed for another system';
  return findMissingPackage(root, lockfile);
}

/** A virus scanner may remove only the machine code, which is the package's main file. */
function isWhole(root, folder, version) {
  const { main = '' } = readJson(root, folder, 'package.json');
  return hasVersion(root, folder, version) && fs.existsSync(path.join(root, folder, main));
}

/** Returns the folders of the native packages that an installed tool lacks. */
const listMissingNatives = (root, lockfile, system) =>
  listNativeTools(lockfile, system)
    .filter(({ tool }) => fs.existsSync(path.join(root, tool)))
    .flatMap(({ natives }) => natives)
    .filter((folder) => !isWhole(root, folder, lockfile.packages[folder].version));

/** Returns a sentence that names the tools for which no native package fits, or `undefined`. */
function findUnsupportedTools(lockfile, system) {
  const tools = listNativeTools(lockfile, system).filter(({ natives, needsOne }) => needsOne && natives.length === 0);
  if (tools.length === 0) return undefined;
  const names = tools.map(({ tool }) => nameOf(tool)).join(' or ');
  return `there is no package of ${names} for this system (${Object.values(system).join('-')})`;
}

/** Returns why the build tools of a clone cannot run, and what to do, or `undefined`. The package and the image need none. */
function findBuildToolProblem(root) {
  if (!fs.existsSync(path.join(root, 'package-lock.json'))) return undefined;
  const { lockfile } = selectBuildPackages(readProject(root));
  const system = describeSystem();
  const unsupported = findUnsupportedTools(lockfile, system);
  if (unsupported !== undefined) return `${unsupported}: use the package of a release, which needs no build`;
  const problem = findProblem(root, lockfile, system);
  if (problem !== undefined) return `the packages must be installed, because ${problem}: npm start does that`;
  const missing = listMissingNatives(root, lockfile, system).map(nameOf);
  if (missing.length === 0) return undefined;
  return `the build tools lack ${missing.join(' and ')}: the next npm start downloads what is missing`;
}

module.exports = {
  findBuildToolProblem,
  findMissingPackage,
  findProblem,
  findUnsupportedTools,
  listMissingNatives,
  readProject,
  record,
};
