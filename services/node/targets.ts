/**
 * Writes the nodes of CLUSTER to the file that the argument names, as the scrape targets of Prometheus.
 *
 * This program runs before Prometheus, which therefore needs no other container to start. Prometheus reads the file
 * again whenever it changes, so the write is atomic: a temporary file is renamed.
 */
import { writeFileSync } from 'node:fs';
import { parseCluster } from '../common/cluster.ts';
import { describeFileError } from '../common/files.ts';
import { renamePath } from '../common/held-files.ts';
import { sanitise } from '../common/log-text.ts';
import { targetsOf } from '../common/scrape-targets.ts';

function exitWithErrors(messages: readonly string[]): never {
  for (const message of messages) process.stderr.write(`${sanitise(message)}\n`);
  process.exit(78);
}

const file = process.argv[2] ?? exitWithErrors(['Usage: node services/node/targets.ts FILE']);
const parsed = parseCluster(process.env.CLUSTER ?? '');
if (!parsed.ok) exitWithErrors(parsed.errors.map((error) => `CLUSTER ${error}`));

try {
  writeFileSync(`${file}.new`, `${JSON.stringify(targetsOf(parsed.cluster))}\n`);
  renamePath(`${file}.new`, file);
} catch (error) {
  exitWithErrors([`cannot write the scrape targets: ${file} ${describeFileError(error)}`]);
}
