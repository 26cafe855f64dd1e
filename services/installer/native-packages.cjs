/**
 * A native package has a tool's machine code for one system, such as `lightningcss-win32-x64-msvc`. The lockfile calls
 * it optional, so npm leaves it out without a word if its download breaks. But the tool cannot run without it.
 */
'use strict';

/** fsevents names no processor, and Vite runs without it. */
const isNative = (entry) => entry !== undefined && Boolean(entry.optional && entry.os && entry.cpu);

function describeSystem() {
  const cpu = process.arch;
  if (process.platform !== 'linux') return { os: process.platform, cpu };
  // Otherwise the report looks up the name of every open socket.
  process.report.excludeNetwork = true;
  return { os: 'linux', cpu, libc: process.report.getReport().header.glibcVersionRuntime ? 'glibc' : 'musl' };
}

function allows(names, name) {
  if (names === undefined || name === undefined) return true;
  return names[0].startsWith('!') ? !names.includes(`!${name}`) : names.includes(name);
}

const fitsSystem = (entry, system) => ['os', 'cpu', 'libc'].every((key) => allows(entry[key], system[key]));

const folderOf = (name) => `node_modules/${name}`;

/**
 * Returns the folder of each tool that has native packages, with the folders of those that fit this system. A tool with
 * packages for several operating systems needs one. Vite has one only for Windows, and runs elsewhere without it.
 */
function listNativeTools({ packages }, system) {
  return Object.entries(packages).flatMap(([tool, { optionalDependencies = {} }]) => {
    const all = Object.keys(optionalDependencies)
      .map(folderOf)
      .filter((folder) => isNative(packages[folder]));
    if (all.length === 0) return [];
    const natives = all.filter((folder) => fitsSystem(packages[folder], system));
    const needsOne = new Set(all.flatMap((folder) => packages[folder].os)).size > 1;
    return [{ tool, natives, needsOne }];
  });
}

const nameOf = (folder) => folder.replace(/^.*node_modules\//, '');

/** Returns a project that requires one native package and nothing else, so that npm says why it cannot install it. */
function selectNativePackage(lockfile, folder) {
  const { version, resolved, integrity } = lockfile.packages[folder];
  const manifest = { dependencies: { [nameOf(folder)]: version } };
  const packages = { '': manifest, [folder]: { version, resolved, integrity } };
  return { manifest, lockfile: { lockfileVersion: lockfile.lockfileVersion, packages } };
}

module.exports = {
  describeSystem,
  fitsSystem,
  isNative,
  listNativeTools,
  nameOf,
  selectNativePackage,
};
