#!/usr/bin/env node
/**
 * The entry point of `lockstep`. It checks Node and the installation before it loads anything that depends on them.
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

/** The container sees none of the user's files or programs, and can neither start a cluster nor reach Docker. */
function suggestDocker(words) {
  var needsHost = /^(new|check|grade|sockets|up|agent|compose)$/i.test(words[0]) || words.slice(1).some(isOnHost);
  return needsHost ? '' : '. With Docker alone: docker compose run --rm lockstep ' + (words.join(' ') || 'help');
}

function isOnHost(word) {
  return /^--(program(=.*)?)?$/.test(word) || fs.existsSync(word);
}

if (nodeProblem) exitWithError(nodeProblem);
else if (!fs.existsSync(main))
  exitWithError('Lockstep was installed from git without being built: install it again without --ignore-scripts');
else if (!isPacked && !fs.existsSync(path.join(root, 'node_modules', 'commander')))
  exitWithError(
    'The dependencies of Lockstep are not installed: run npm start once in ' +
      root +
      suggestDocker(process.argv.slice(2))
  );
else runProgram();
