/**
 * Writes the cluster key once: 32 random bytes that only their owner may read.
 *
 * It runs before any node does, in a container without a network, and its file is all that the nodes have in common.
 * A key that is there is kept, so that a cluster which is started again knows its own members. The file appears whole
 * or not at all: it is written beside its place and renamed.
 */
import { randomBytes } from 'node:crypto';
import { renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { why } from '../common/files.ts';
import { createLog, plain } from '../common/log.ts';

const KEY_BYTES = 32;

function refuse(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(78);
}

// Not read through `variables.ts`: every container waits for this program, and that module loads all the algorithms.
const format = process.env.LOG_FORMAT?.trim().toLowerCase() || 'json';
if (format !== 'text' && format !== 'json') refuse(`LOG_FORMAT=${plain(format)} is refused: allowed is text or json`);

const file = process.env.KEY_FILE?.trim() || '/run/lockstep/cluster.key';
const beside = `${file}.new`;
const kept = statSync(file, { throwIfNoEntry: false })?.size === KEY_BYTES;

if (!kept) {
  try {
    rmSync(beside, { force: true });
    writeFileSync(beside, randomBytes(KEY_BYTES), { mode: 0o400, flag: 'wx', flush: true });
    renameSync(beside, file);
  } catch (error) {
    refuse(`KEY_FILE=${file} ${why(error)}; set it to a path in a directory that has room and that this program may write to`);
  }
}
createLog('key', 'info', format).info(
  { file, key: kept ? 'kept' : 'written' },
  `${kept ? 'kept the existing' : 'wrote a new'} cluster key in ${file}`,
);
