/**
 * Selects the packages that build and run the cluster: the `dependencies` of package.json, and those `devDependencies`
 * that its list `buildDependencies` names. npm has no such group. As dependencies, they would be installed with the
 * packed package too, and a workspace needs a link, which some file systems cannot make.
 */
'use strict';

/** Finds `name` as Node does for the package in `folder`: in its own node_modules, and then in those of its parents. */
function resolvePackage(packages, folder, name) {
  const candidate = `${folder === '' ? '' : `${folder}/`}node_modules/${name}`;
  if (candidate in packages) return candidate;
  if (folder === '') return undefined;
  return resolvePackage(packages, folder.slice(0, Math.max(0, folder.lastIndexOf('/node_modules/'))), name);
}

function listNeededNames(entry) {
  const { dependencies, devDependencies, optionalDependencies, peerDependencies, peerDependenciesMeta = {} } = entry;
  const isOptional = (name) => name in peerDependenciesMeta && peerDependenciesMeta[name].optional;
  const peers = Object.keys(peerDependencies || {}).filter((name) => !isOptional(name));
  return Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies }).concat(peers);
}

const pick = (object, keys) => Object.fromEntries(Object.entries(object).filter(([key]) => keys.has(key)));

/** Takes the contents of package.json and of the lockfile, and returns both without the tools for development. */
function selectBuildPackages({ manifest, lockfile }) {
  const devDependencies = pick(manifest.devDependencies, new Set(manifest.buildDependencies));
  const packages = { ...lockfile.packages, '': { ...lockfile.packages[''], devDependencies } };
  const needed = new Set(['']);
  // The loop also visits the folders that it adds.
  for (const folder of needed)
    for (const name of listNeededNames(packages[folder])) {
      const found = resolvePackage(packages, folder, name);
      if (found !== undefined) needed.add(found);
    }
  return { manifest: { ...manifest, devDependencies }, lockfile: { ...lockfile, packages: pick(packages, needed) } };
}

module.exports = { resolvePackage, selectBuildPackages };
