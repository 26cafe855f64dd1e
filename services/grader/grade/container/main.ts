/**
 * The checker in a container. It runs as root and starts the programs as `nobody`, who can read neither its memory nor
 * its pipes. So the seed and the stages stay secret, and no program can report a result.
 */
import { appendFileSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { reasonOf } from '../../../common/cli/failure.ts';
import type { StageResult } from '../../check/stages.ts';
import { createChecker } from '../check-copy.ts';
import { formatLine, type Reply, type Request } from './messages.ts';

const nobody = 65_534;
const folder = '/tmp/lockstep';

/** Docker adds the lecturer's proxy settings to the image's variables, and they may have a password. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/_proxy$|^NODE_/i.test(name)));

/** No report of `grade` shows the whole run, which can have many megabytes. */
function dropHistory(result: StageResult): StageResult {
  const { failure } = result;
  if (failure === undefined) return result;
  return { ...result, failure: { ...failure, run: { ...failure.run, history: [] }, steps: [], inputs: [] } };
}

function reply({ results, ...rest }: Reply): void {
  process.stdout.write(formatLine({ ...rest, ...(results && { results: results.map(dropHistory) }) }));
}

const aborted = new AbortController();

async function handleRequest(request: Request): Promise<void> {
  switch (request.type) {
    case 'folder':
      return mkdirSync(join(folder, request.path));
    case 'link':
      return symlinkSync(request.target, join(folder, request.path));
    case 'file':
      // Windows does not record which files are executable.
      return appendFileSync(join(folder, request.path), request.base64, { encoding: 'base64', mode: 0o755 });
    case 'job': {
      const { plan, program, jobs } = request;
      const job = { plan, program: { ...program, cwd: join(folder, program.cwd) }, folder };
      await createChecker({ jobs, env, uid: nobody })(job, aborted.signal, reply);
      return exit(0);
    }
  }
}

/** Waits until the replies have left. */
const exit = (code: number): void => void process.stdout.write('', () => process.exit(code));

function fail(error: unknown): void {
  console.error(reasonOf(error));
  exit(1);
}

reply({});
mkdirSync(folder);
createInterface({ input: process.stdin })
  .on('line', (line) => void handleRequest(JSON.parse(line)).catch(fail))
  .on('close', () => aborted.abort());
