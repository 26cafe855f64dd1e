/** Runs a program that a temporary cluster or a benchmark needs. It ends when this process exits. */
import { spawn } from 'node:child_process';
import { reasonOf } from '../../common/cli/failure.ts';
import { hasSignals, ownGroup } from '../../common/platform.ts';
import { killTree, sendSignal } from '../../common/program/process-group.ts';

export interface ChildOptions {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** The signal that `stop` sends. The default, SIGTERM, lets the program clean up. */
  readonly stopSignal?: NodeJS.Signals;
}

export interface ChildResult {
  /** `null` if the program did not start, or if a signal ended it. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** Wall time. */
  readonly seconds: number;
}

export interface Child {
  readonly pid: number | undefined;
  /** Never rejects. If the program does not start, `stderr` gives the reason. */
  readonly result: Promise<ChildResult>;
  /** The standard output so far. */
  stdout(): string;
  stop(): void;
}

/**
 * The program gets its own process group, so that Ctrl-C does not reach it and is not mistaken for a failure of the
 * program.
 */
export function startChild(
  program: string,
  args: readonly string[],
  { stopSignal = 'SIGTERM', ...options }: ChildOptions = {},
): Child {
  const startMs = performance.now();
  const child = spawn(program, args, { ...options, ...ownGroup, stdio: ['ignore', 'pipe', 'pipe'] });
  const output = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream].setEncoding('utf8').on('data', (text: string) => {
      output[stream] += text;
    });
  }
  let hasEnded = false;
  const stop = (): void => {
    if (child.pid === undefined || hasEnded) return;
    if (hasSignals) sendSignal(-child.pid, stopSignal);
    else killTree(child.pid);
  };
  // The program must end before other exit handlers remove what it works on.
  process.prependOnceListener('exit', stop);
  const result = new Promise<ChildResult>((resolve) => {
    const finish = (code: number | null): void => {
      hasEnded = true;
      process.off('exit', stop);
      resolve({ code, ...output, seconds: (performance.now() - startMs) / 1_000 });
    };
    child.once('close', finish).once('error', (error: NodeJS.ErrnoException) => {
      output.stderr += `${program} ${error.code === 'ENOENT' ? 'is not installed' : `does not start: ${reasonOf(error)}`}`;
      finish(null);
    });
  });
  return { pid: child.pid, result, stdout: () => output.stdout, stop };
}

/** Returns the line that most likely explains why the program failed. */
export function explainExit({ code, stdout, stderr }: ChildResult): string {
  const lines = (stderr.trim() || stdout.trim()).split('\n');
  const line = lines.findLast((candidate) => /error/i.test(candidate)) ?? lines.at(-1);
  return line?.trim().slice(0, 300) || (code === null ? 'a signal ended it' : `it exited with code ${code}`);
}
