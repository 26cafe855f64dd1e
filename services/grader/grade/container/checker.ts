/** Checks each program in a new container, which has no network and only the files of that submission. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createReadStream, readlinkSync } from 'node:fs';
import { relative } from 'node:path';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream/promises';
import { parseJson } from '../../../../shared/core/json.ts';
import { runDockerAsync } from '../../../common/docker/docker.ts';
import { ownGroup, withForwardSlashes } from '../../../common/platform.ts';
import { walk } from '../../submissions/walk.ts';
import type { Checker, Job } from '../check-copy.ts';
import { CannotIsolate, requireEngine } from './engine.ts';
import { formatLine, type Reply, type Request } from './messages.ts';

/** How long an aborted checker may take to end by itself. */
const graceMs = 5_000;
const maxErrorLength = 2_000;
const gibibyte = 2 ** 30;

/** Root needs these to start and to end another user's programs, and to work in that user's folder. */
const capabilities = ['SETUID', 'SETGID', 'KILL', 'CHOWN', 'DAC_OVERRIDE'];

/** Each job runs a process for each node, and Java starts dozens of threads in each. Docker's log would have the seeds. */
const listOptions = (jobs: number, memoryBytes: number): readonly string[] => [
  '--interactive',
  '--rm',
  '--init',
  '--pull=never',
  '--network=none',
  '--log-driver=none',
  '--read-only',
  '--tmpfs=/tmp:exec,size=1g',
  `--memory=${memoryBytes}`,
  // This is the sum of memory and swap.
  `--memory-swap=${memoryBytes}`,
  `--pids-limit=${1_000 * jobs}`,
  '--cap-drop=ALL',
  ...capabilities.map((name) => `--cap-add=${name}`),
];

const adaptWord = (word: string): string => (word === process.execPath ? 'node' : withForwardSlashes(word));

async function* listRequests({ plan, program, folder }: Job, jobs: number): AsyncGenerator<Request> {
  const toRelative = (path: string): string => withForwardSlashes(relative(folder, path));
  for (const [source, entry] of walk(folder)) {
    const path = toRelative(source);
    if (entry.isDirectory()) yield { type: 'folder', path };
    else if (entry.isSymbolicLink()) yield { type: 'link', path, target: withForwardSlashes(readlinkSync(source)) };
    else {
      // An empty file has no parts.
      yield { type: 'file', path, base64: '' };
      for await (const base64 of createReadStream(source, 'base64')) yield { type: 'file', path, base64 };
    }
  }
  const { command, build, cwd } = program;
  const commands = {
    command: typeof command === 'string' ? withForwardSlashes(command) : command.map(adaptWord),
    ...(build !== undefined && { build: withForwardSlashes(build) }),
  };
  yield { type: 'job', jobs, plan, program: { ...program, ...commands, cwd: toRelative(cwd) } };
}

async function* formatRequests(job: Job, jobs: number): AsyncGenerator<string> {
  for await (const request of listRequests(job, jobs)) yield formatLine(request);
}

/** The checker and each job need 1 GiB, so little memory means fewer jobs. Half a GiB stays for the engine itself. */
function chooseLimits(wantedJobs: number | undefined): readonly [jobs: number, memoryBytes: number] {
  const { cores, memoryBytes } = requireEngine();
  const available = memoryBytes - gibibyte / 2;
  const jobs = Math.max(1, Math.min(wantedJobs ?? cores, Math.floor(available / gibibyte) - 1));
  return [jobs, Math.min((1 + jobs) * gibibyte, available)];
}

/** The checker rejects with `CannotIsolate` if Docker does not start the container. */
export function createContainerChecker(image: string, wantedJobs?: number): Checker {
  const [jobs, memoryBytes] = chooseLimits(wantedJobs);
  return async (job, signal, report) => {
    const name = `lockstep-grade-${randomUUID()}`;
    // If Lockstep is killed, the checker sees the end of its input, and the container ends too.
    const docker = spawn('docker', ['run', `--name=${name}`, ...listOptions(jobs, memoryBytes), image], ownGroup);
    let hasStarted = false;
    let errors = '';
    let removal: NodeJS.Timeout | undefined;

    function abort(): void {
      docker.stdin.destroy();
      removal ??= setTimeout(() => void runDockerAsync(['rm', '--force', name]), graceMs);
    }

    docker.stderr.setEncoding('utf8').on('data', (text: string) => (errors = (errors + text).slice(-maxErrorLength)));
    createInterface({ input: docker.stdout }).on('line', (line) => {
      hasStarted = true;
      // The last line of a container that was killed may be incomplete.
      report((parseJson(line) ?? {}) as Reply);
    });
    signal.addEventListener('abort', abort);
    pipeline(formatRequests(job, jobs), docker.stdin, { end: false }).catch((error: Error) => {
      errors ||= error.message;
      abort();
    });
    const [code] = await once(docker, 'close');
    signal.removeEventListener('abort', abort);
    clearTimeout(removal);
    if (signal.aborted) return;
    if (!hasStarted) throw new CannotIsolate('Docker did not start a container.', errors.trim());
    if (code !== 0 || removal !== undefined) throw new Error(`the container ended with code ${code}. ${errors}`.trim());
  };
}
