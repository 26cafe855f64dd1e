/** The installer's folders are large, and a virus scanner or a running program may hold any file in them. */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const { removePath: removeWhole, removeUnlessHeld } = require('../common/held-files.ts');

function succeeds(operation) {
  try {
    operation();
    return true;
  } catch (_) {
    return false;
  }
}

/** For a caller that can copy instead. It tries once, and returns whether it has renamed. */
const renameUnlessHeld = (from, to) => succeeds(() => fs.renameSync(from, to));

/** Returns no paths for a file, a link, or a folder that cannot be read. */
function listContents(folder) {
  try {
    return fs.lstatSync(folder).isDirectory() ? fs.readdirSync(folder).map((name) => path.join(folder, name)) : [];
  } catch (_) {
    return [];
  }
}

/** Removes a file, a link, or a folder with its contents, if it exists. The limit applies to each file in a folder. */
function removePath(file) {
  if (removeUnlessHeld(file)) return;
  listContents(file).forEach(removePath);
  removeWhole(file);
}

/** Waits like `removePath`, but never fails, so that it neither hides an error nor spoils finished work. */
function removeTemporary(file) {
  succeeds(() => removePath(file));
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
  for (const file of listContents(folder)) {
    const match = pattern.exec(path.basename(file));
    if (match !== null && !isOtherProcess(Number(match[1]))) removeUnlessHeld(file);
  }
}

module.exports = { isOtherProcess, removeAbandoned, removePath, removeTemporary, removeUnlessHeld, renameUnlessHeld };
