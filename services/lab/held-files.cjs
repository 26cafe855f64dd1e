/**
 * Renames and removes the installer's files, which a virus scanner or a running program may hold. The rules are those of
 * common/held-files.ts, which the installer cannot load: like lockstep.cjs, this file must run on very old versions of Node.
 */
'use strict';
var fs = require('fs');
var path = require('path');

var refusalCodes = ['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'];
var pauseMs = 25;
var usualLimitMs = 5000;
/** A scanner reads all of a new program, and Node has over 100 MB. The next start would only give it another to read. */
var newProgramLimitMs = 60000;

/** Only the pauses count, so that a laptop that has slept meanwhile does not give up. */
function retryWhileHeld(limitMs, operation) {
  var waitedMs;
  for (waitedMs = 0; ; waitedMs += pauseMs) {
    try {
      return operation();
    } catch (error) {
      if (!refusalCodes.includes(error.code) || waitedMs >= limitMs) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    }
  }
}

function succeeds(operation, first, second) {
  try {
    operation(first, second);
    return true;
  } catch (_) {
    return false;
  }
}

function renamePath(from, to) {
  retryWhileHeld(usualLimitMs, function () {
    fs.renameSync(from, to);
  });
}

/** Does nothing if `to` exists. Another command may have put it there, and Windows cannot replace a running program. */
function renameNewProgram(from, to) {
  retryWhileHeld(newProgramLimitMs, function () {
    if (!fs.existsSync(to)) fs.renameSync(from, to);
  });
}

/** For a caller that can copy instead. It tries once, and returns whether it has renamed. */
function renameUnlessHeld(from, to) {
  return succeeds(fs.renameSync, from, to);
}

/** Returns no paths for a file, a link, or a folder that cannot be read. */
function listContents(folder) {
  try {
    if (!fs.lstatSync(folder).isDirectory()) return [];
    return fs.readdirSync(folder).map(function (name) {
      return path.join(folder, name);
    });
  } catch (_) {
    return [];
  }
}

/** Some versions of Node lack `rmSync`, and in others it is broken (requirements.cjs). */
function removeOnce(file) {
  try {
    if (!fs.lstatSync(file).isDirectory()) return fs.unlinkSync(file);
    listContents(file).forEach(removeOnce);
    fs.rmdirSync(file);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
  }
}

/** For a clean-up that a later one repeats. It tries once, and returns whether the path is gone. */
function removeUnlessHeld(file) {
  return succeeds(removeOnce, file);
}

/** Removes a file, a link, or a folder with its contents, if it exists. The limit applies to each file in a folder. */
function removePath(file) {
  if (removeUnlessHeld(file)) return;
  listContents(file).forEach(removePath);
  retryWhileHeld(usualLimitMs, function () {
    removeOnce(file);
  });
}

/** Waits like `removePath`, but never fails, so that it neither hides an error nor spoils finished work. */
function removeTemporary(file) {
  succeeds(removePath, file);
}

function isOtherProcess(pid) {
  try {
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return error.code === 'EPERM';
  }
}

/**
 * Removes the temporary files in a folder that no other process uses. They stay behind if they are held for long, or if
 * their process is stopped. `pattern` matches their names, and its first group is the process id.
 */
function removeAbandoned(folder, pattern) {
  listContents(folder).forEach(function (file) {
    var match = pattern.exec(path.basename(file));
    if (match !== null && !isOtherProcess(Number(match[1]))) removeUnlessHeld(file);
  });
}

module.exports = {
  isOtherProcess: isOtherProcess,
  removeAbandoned: removeAbandoned,
  removePath: removePath,
  removeTemporary: removeTemporary,
  removeUnlessHeld: removeUnlessHeld,
  renameNewProgram: renameNewProgram,
  renamePath: renamePath,
  renameUnlessHeld: renameUnlessHeld,
};
