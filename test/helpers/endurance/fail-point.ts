/**
 * Preloaded into a node. If its state folder has a file `die`, the node is killed at its next write, before it can
 * answer any peer. The file says whether that happens `before` or `after` the write reaches the disk.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';

const rename = fs.renameSync;
fs.renameSync = (from, to) => {
  const trigger = join(dirname(`${to}`), 'die');
  // The file is empty for a moment after it is created, and must not be removed then.
  const when = fs.existsSync(trigger) ? fs.readFileSync(trigger, 'utf8') : '';
  if (when !== '') fs.rmSync(trigger);
  if (when !== 'before') rename(from, to);
  if (when !== '') process.kill(process.pid, 'SIGKILL');
};
syncBuiltinESMExports();
