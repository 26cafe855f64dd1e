/**
 * What Lockstep needs from Node, and from the path of its folder. Like lockstep.cjs, this file must run on very old
 * versions of Node.
 */
'use strict';
var path = require('path');

/**
 * Returns why this Node cannot run Lockstep and what to do, or `undefined`. A clone runs TypeScript files, and Debian
 * builds its Node without that feature.
 */
function findNodeProblem(needsTypeScript) {
  var version = process.versions.node;
  var advice = 'Install Node from nodejs.org, or use Docker.';
  // npm and npx prefer a Node in node_modules to the user's.
  if (process.execPath.indexOf(path.sep + 'node_modules' + path.sep + '.bin') !== -1)
    advice = 'This Node is ' + process.execPath + '. Delete that node_modules folder, and run npm start.';
  if (parseInt(version, 10) < 26) return 'Lockstep needs Node 26 or newer, not ' + version + '. ' + advice;
  if (needsTypeScript && !process.features.typescript)
    return 'Your Node ' + version + ' cannot run TypeScript files, which Lockstep needs. ' + advice;
  return undefined;
}

/**
 * Returns why the web UI cannot be built in this folder or, with `isForTests`, why the tests cannot run. Vite reads a
 * path as a URL. npm finds its tools through the PATH, whose entries cannot contain their separator.
 */
function findFolderProblem(folder, isForTests) {
  var match = new RegExp('[#?' + (isForTests ? '%' + path.delimiter : '') + ']').exec(folder);
  if (match === null) return undefined;
  var tools = isForTests ? 'test' : 'build';
  var cause = 'the ' + tools + ' tools cannot use a path with "' + match[0] + '" (' + folder + ')';
  return cause + ': rename that folder, or move Lockstep out of it';
}

module.exports = { findFolderProblem: findFolderProblem, findNodeProblem: findNodeProblem };
