/** The file operations of the installer. On Windows, a running program or a virus scanner may hold any file. */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const { renameUnlessHeld } = require('./held-files.cjs');

/** Returns an empty object if the file is missing or incomplete. */
function readJson(...names) {
  try {
    return JSON.parse(fs.readFileSync(path.join(...names), 'utf8'));
  } catch (_) {
    return {};
  }
}

const listFolder = (folder) => (fs.existsSync(folder) ? fs.readdirSync(folder) : []);

/**
 * Moves what `to` lacks. Windows cannot rename a folder while a virus scanner reads in it, but can copy its files.
 * package.json comes last, so that an interrupted copy does not look like a package.
 */
function mergeFolder(from, to) {
  fs.mkdirSync(to, { recursive: true });
  const rank = (entry) => Number(entry.name === 'package.json');
  for (const entry of fs.readdirSync(from, { withFileTypes: true }).sort((a, b) => rank(a) - rank(b))) {
    const source = path.join(from, entry.name);
    const target = path.join(to, entry.name);
    const exists = fs.existsSync(target);
    if (!exists && renameUnlessHeld(source, target)) continue;
    if (entry.isDirectory()) mergeFolder(source, target);
    else if (!exists) fs.copyFileSync(source, target);
  }
}

module.exports = { listFolder, mergeFolder, readJson };
