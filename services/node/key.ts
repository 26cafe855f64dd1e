/**
 * Writes the cluster key once: 32 random bytes that only the file's owner may read.
 *
 * This program runs before any node, in a container without a network. The key is the only file that the nodes share.
 * An existing key is kept, so the nodes of a restarted cluster still accept each other. The write is atomic: a
 * temporary file is renamed.
 */
import { randomBytes } from 'node:crypto';
import { statSync, writeFileSync } from 'node:fs';
import { describeFileError } from '../common/files.ts';
import { removeFile, renamePath } from '../common/held-files.ts';
import { createLog, sanitise } from '../common/log.ts';

const KEY_BYTES = 32;

function exitWithError(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(78);
}

// The variables are read directly, because `services/common/config/variables.ts` loads all the algorithms. That would
// slow down this program, and every container waits for it.
const format = process.env.LOG_FORMAT?.trim().toLowerCase() || 'json';
if (format !== 'text' && format !== 'json')
  exitWithError(`LOG_FORMAT=${sanitise(format)} is invalid: expected text or json`);

const file = process.env.KEY_FILE?.trim() || '/run/lockstep/cluster.key';
const temporaryFile = `${file}.new`;
const keyExists = statSync(file, { throwIfNoEntry: false })?.size === KEY_BYTES;

if (!keyExists) {
  try {
    removeFile(temporaryFile);
    writeFileSync(temporaryFile, randomBytes(KEY_BYTES), { mode: 0o400, flag: 'wx', flush: true });
    // Windows does not replace a read-only file.
    removeFile(file);
    renamePath(temporaryFile, file);
  } catch (error) {
    exitWithError(
      `KEY_FILE=${file} ${describeFileError(error)}; set it to a path in a writable directory with free space`,
    );
  }
}
createLog('key', 'info', format).info(
  { file, key: keyExists ? 'kept' : 'written' },
  `${keyExists ? 'kept the existing' : 'wrote a new'} cluster key in ${file}`,
);
