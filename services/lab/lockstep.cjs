#!/usr/bin/env node
/**
 * The entry point of `lockstep`. It checks Node and the installation before it loads anything that depends on them.
 * A Node that is not suitable hands over to the Node that install.cjs installed or, in the packed package, to one that npm
 * downloads. If there is none, it prints what is missing. This file must therefore run on very old versions of Node: no
 * import, no const, no arrow functions.
 */
'use strict';
var fs = require('fs');
var path = require('path');
var requirements = require('./requirements.cjs');

var cannotStart = 78;

var root = path.join(__dirname, '..', '..');
var source = path.join(__dirname, 'main.ts');
/** The packed package and the image contain bundled programs. In the image, the source's name is a link to its bundle. */
var isPacked = !fs.existsSync(source) || fs.lstatSync(source).isSymbolicLink();
var main = isPacked ? path.join(root, 'dist', 'program', 'services', 'lab', 'main.js') : source;

var nodeProblem = requirements.findNodeProblem(process.versions.node, !isPacked && !process.features.typescript);
var nodeBug = requirements.findNodeBug(process.versions.node, process.platform);

/** The compile cache cuts the start-up time of a command by a third. Commands still work if it is not writable. */
var compileCache = process.env.NODE_COMPILE_CACHE || path.join(root, 'node_modules', '.cache', 'lockstep');

function exitWithError(message) {
  process.stderr.write(message + '\n');
  process.exit(cannotStart);
}

/** A Node that only has a known bug is used if there is no other. */
function reportMissingNode(advice) {
  if (nodeProblem) exitWithError(nodeProblem + ' ' + advice);
  process.stderr.write(nodeBug + ' ' + advice + '\n');
}

/** Returns the path of the Node that install.cjs installed, if there is one. */
function findInstalledNode() {
  var file = path.join(root, 'node_modules', '.bin', require('./download-node.cjs').programName);
  if (fs.existsSync(file)) return file;
  return reportMissingNode('Install Node from nodejs.org, or run npm start once in ' + root);
}

function canCreate(file) {
  try {
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.accessSync(path.dirname(file), fs.constants.W_OK);
    return true;
  } catch (_) {
    return false;
  }
}

/** The package keeps its Node in its own folder or, if that is read-only, in the user's home folder. */
function fetchNode() {
  var download = require('./download-node.cjs');
  var name = path.join('.cache', 'lockstep', download.nodePackage, download.programName);
  var file = path.join(root, 'node_modules', name);
  if (!fs.existsSync(file) && !canCreate(file)) file = path.join(require('os').homedir(), name);
  download.removeAbandonedDownloads(file);
  try {
    if (!fs.existsSync(file)) download.downloadNode(file, nodeProblem || nodeBug);
  } catch (error) {
    // Another command may have downloaded it at the same time.
    if (!fs.existsSync(file))
      return reportMissingNode(error.message + '\nCorrect this, or install Node from nodejs.org.');
  }
  return file;
}

/**
 * npm runs this program in a shell. A signal to npm alone, such as `kill $!` after `npm start &`, ends npm and that
 * shell but does not reach this process. Without this check, the cluster would keep running unnoticed.
 */
function onShellExit(callback) {
  var shell = process.ppid;
  if (!process.env.npm_lifecycle_event) return;
  var timer = setInterval(function () {
    if (process.ppid === shell) return;
    clearInterval(timer);
    callback();
  }, 500);
  timer.unref();
}

function handOver(otherNode) {
  var env = Object.assign({}, process.env, { NODE_COMPILE_CACHE: compileCache });
  var child = require('child_process').spawn(otherNode, [main].concat(process.argv.slice(2)), {
    stdio: 'inherit',
    env: env,
  });
  // The terminal signals the child directly, but a signal sent only to this process must be forwarded. This process
  // exits when the child does. On Windows, only the terminal sends signals, and `kill` would end the child at once.
  ['SIGINT', 'SIGTERM', 'SIGHUP'].forEach(function (signal) {
    process.on(signal, function () {
      if (process.platform !== 'win32') child.kill(signal);
    });
  });
  onShellExit(function () {
    child.kill('SIGTERM');
  });
  child.on('error', function (error) {
    exitWithError('The Node at ' + otherNode + ' does not run: ' + error.message);
  });
  child.on('exit', function (code, signal) {
    process.exit(code === null ? 128 + require('os').constants.signals[signal] : code);
  });
}

function runProgram() {
  var otherNode = (nodeProblem || nodeBug) && (isPacked ? fetchNode() : findInstalledNode());
  if (otherNode) return handOver(otherNode);
  onShellExit(function () {
    process.kill(process.pid, 'SIGTERM');
  });
  require('module').enableCompileCache(compileCache);
  require(main);
}

var withDocker = '. With Docker alone: docker compose run --rm lockstep ' + (process.argv.slice(2).join(' ') || 'help');

if (!fs.existsSync(main))
  exitWithError('Lockstep was installed from git without being built: install it again without --ignore-scripts');
else if (!isPacked && !fs.existsSync(path.join(root, 'node_modules', 'commander')))
  exitWithError('The dependencies of Lockstep are not installed: run npm start once in ' + root + withDocker);
else runProgram();
