#!/usr/bin/env node
/**
 * The entry point of `lockstep`. It checks Node, and installs the packages of a fresh clone, before it loads the program.
 * This file must therefore run on very old versions of Node: no import, no const, no arrow functions.
 */
'use strict';
var fs = require('fs');
var path = require('path');
var requirements = require('../installer/requirements.cjs');

var cannotStart = 78;

var root = path.join(__dirname, '..', '..');
var source = path.join(__dirname, 'main.ts');
/** The packed package and the image contain bundled programs. In the image, the source's name is a link to its bundle. */
var isPacked = !fs.existsSync(source) || fs.lstatSync(source).isSymbolicLink();
var main = isPacked ? path.join(root, 'dist', 'program', 'services', 'lab', 'main.js') : source;

var nodeProblem = requirements.findNodeProblem(!isPacked);

/** The compile cache cuts the start-up time of a command by a third. Commands still work if it is not writable. */
var compileCache = process.env.NODE_COMPILE_CACHE || path.join(root, 'node_modules', '.cache', 'lockstep');

function exitWithError(message) {
  process.stderr.write(message + '\n');
  process.exit(cannotStart);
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

function runProgram() {
  onShellExit(function () {
    process.kill(process.pid, 'SIGTERM');
  });
  require('module').enableCompileCache(compileCache);
  require(main);
}

/** A quick look, because every command waits for it. npm's list of packages arrives last, when an installation has finished. */
function hasPackages() {
  var modules = path.join(root, 'node_modules');
  return fs.existsSync(path.join(modules, 'commander')) && fs.existsSync(path.join(modules, '.package-lock.json'));
}

/** Standard input and output belong to the command. Tab must answer at once, so it installs nothing. */
function installPackages(words) {
  var isTab = words[0] === 'completion' && /^--line(=|$)/.test(words[2]);
  if (isTab) process.exit(cannotStart);
  var args = [path.join(root, 'services', 'installer', 'install.cjs'), '--for-command'];
  var result = require('child_process').spawnSync(process.execPath, args, { stdio: ['ignore', 2, 2] });
  if (result.status !== 0) process.exit(cannotStart);
}

if (nodeProblem) exitWithError(nodeProblem);
if (!fs.existsSync(main))
  exitWithError('Lockstep was installed from git without being built: install it again without --ignore-scripts');
if (!isPacked && !hasPackages()) installPackages(process.argv.slice(2));
runProgram();
