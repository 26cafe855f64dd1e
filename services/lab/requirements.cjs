/**
 * What Lockstep needs from Node, and from the path of its folder. Like lockstep.cjs, this file must run on very old
 * versions of Node.
 */
'use strict';

/**
 * Returns why this Node cannot run Lockstep, or `undefined`. A clone runs TypeScript files, and Debian builds its Node
 * without that feature.
 */
function findNodeProblem(version, lacksTypeScript) {
  if (!(parseInt(version, 10) >= 24)) return 'Lockstep runs on Node 24 or newer, not on ' + version + '.';
  return lacksTypeScript ? 'Your Node ' + version + ' cannot run TypeScript files, which Lockstep needs.' : undefined;
}

/**
 * Returns why another Node is better, although this one runs Lockstep, or `undefined`. On Windows, `rmSync` deletes
 * nothing under a path with an accent before 24.13.1 and 25.4, and a process of 24.15 can die while it connects.
 */
function findNodeBug(version, platform) {
  var parts = version.split('.');
  var firstGoodMinor = { 24: 16, 25: 4 }[parts[0]];
  return platform === 'win32' && Number(parts[1]) < firstGoodMinor
    ? 'Node ' + version + ' has known bugs on Windows.'
    : undefined;
}

/**
 * Returns why the web UI cannot be built in this folder or, with `isForTests`, why the tests cannot run. Vite reads a
 * path as a URL. npm finds its tools through the PATH, whose entries cannot contain their separator.
 */
function findFolderProblem(folder, isForTests) {
  var path = require('path');
  var match = new RegExp('[#?' + (isForTests ? '%' + path.delimiter : '') + ']').exec(folder);
  if (match === null) return undefined;
  var tools = isForTests ? 'test' : 'build';
  var cause = 'the ' + tools + ' tools cannot use a path with "' + match[0] + '" (' + folder + ')';
  return cause + ': rename that folder, or move Lockstep out of it';
}

module.exports = { findFolderProblem: findFolderProblem, findNodeBug: findNodeBug, findNodeProblem: findNodeProblem };
