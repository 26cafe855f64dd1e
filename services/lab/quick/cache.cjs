/**
 * Caches the quick build of a checkout. The cache holds a copy of every source file that it was made from, and is used only if each file still has
 * exactly those bytes. It is one file that is replaced atomically, so its script always belongs to its copies.
 *
 * The first line of the file lists the paths of the sources and the length of each part. The parts follow: the script, V8's compiled code, and the
 * sources.
 */
'use strict';
const fs = require('node:fs');
const { dirname, join } = require('node:path');
const { Script } = require('node:vm');

const lab = dirname(__dirname);
const root = join(lab, '..', '..');
const cacheFile = join(root, 'node_modules', '.cache', 'lockstep', `quick-${process.version}`);

const compile = (code, cachedData) => new Script(`(function (require, __dirname) {${code}\n})`, { filename: cacheFile, cachedData });

function writeCache({ code, sources }) {
  // V8 compiles a function at its first call, unless it is told to compile all of them at once.
  const { setFlagsFromString } = require('node:v8');
  setFlagsFromString('--no-lazy');
  const script = compile(code);
  setFlagsFromString('--lazy');
  const parts = [Buffer.from(code), script.createCachedData(), ...sources.values()];
  const header = JSON.stringify({ paths: [...sources.keys()], lengths: parts.map(({ length }) => length) });
  const temporary = `${cacheFile}.${process.pid}`;
  try {
    fs.writeFileSync(temporary, Buffer.concat([Buffer.from(`${header}\n`), ...parts]));
    fs.renameSync(temporary, cacheFile);
  } finally {
    fs.rmSync(temporary, { force: true });
  }
}

/** Returns `undefined` if the cache is missing, incomplete or out of date. */
function readCache() {
  try {
    const file = fs.readFileSync(cacheFile);
    let end = file.indexOf('\n') + 1;
    const { paths, lengths } = JSON.parse(file.toString('utf8', 0, end));
    const [code, cachedData, ...copies] = lengths.map((length) => {
      end += length;
      return file.subarray(end - length, end);
    });
    const isCurrent = end === file.length && paths.every((path, i) => copies[i].equals(fs.readFileSync(join(root, path))));
    return isCurrent ? compile(code.toString(), cachedData) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns `undefined` if Vite is not installed, as in the Docker image, or if the folder is read-only or a source has an error. */
function refreshCache() {
  if (!fs.existsSync(join(root, 'node_modules', 'vite'))) return undefined;
  try {
    fs.mkdirSync(dirname(cacheFile), { recursive: true });
    fs.accessSync(dirname(cacheFile), fs.constants.W_OK);
  } catch {
    return undefined;
  }
  require('node:child_process').spawnSync(process.execPath, [join(__dirname, 'build.mjs')], { stdio: 'ignore', timeout: 30_000 });
  return readCache();
}

/** Runs the command line of this process. Returns false if there is no quick build, so that the caller runs the sources. */
function runCachedBuild() {
  const script = readCache() ?? refreshCache();
  script?.runInThisContext()(require, lab);
  return script !== undefined;
}

module.exports = { runCachedBuild, writeCache };
