/** Runs the build command of a program, such as its compiler. */
import { spawn } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { reasonOf } from '../../common/cli/failure.ts';
import { ownGroup } from '../../common/platform.ts';
import { type ProgramContext, planSpawn, withSystemPython } from '../../common/program/command.ts';
import { killTree, startGuard } from '../../common/program/process-group.ts';

export interface BuildResult {
  /** Why the build failed, in one line. */
  readonly problem: string | undefined;
  /** The start of standard output and standard error, because the first error of a compiler is the one to read. */
  readonly output: string;
}

const maxOutputLength = 16_000;
/** How long to wait for output after the build has ended. A server that the build started may keep the pipes open. */
const graceMs = 500;

/** `command` is a line for the shell. Every process of the build has ended when the promise resolves. */
export async function runBuild(command: string, context: ProgramContext, signal: AbortSignal): Promise<BuildResult> {
  const guard = startGuard();
  const { cwd, env, uid, gid } = planSpawn([], context);
  const child = spawn(withSystemPython(command, cwd, env), {
    ...ownGroup,
    shell: true,
    cwd,
    env: { ...env, ...guard.variables },
    uid,
    gid,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const { pid } = child;
  const end = (): void => void (pid !== undefined && killTree(pid));
  if (pid !== undefined) guard.add(pid);
  signal.addEventListener('abort', end);
  let output = '';
  for (const pipe of [child.stdout, child.stderr])
    pipe.setEncoding('utf8').on('data', (text: string) => {
      if (output.length <= maxOutputLength) output += text;
    });
  const closed = new Promise((resolve) => child.once('close', resolve));
  const problem = await new Promise<string | undefined>((resolve) => {
    child.once('error', (error) => resolve(`the build cannot be started: ${reasonOf(error)}`));
    child.once('exit', (code, killer) =>
      resolve(code === 0 ? undefined : `the build failed with ${killer ?? `code ${code}`}`),
    );
  });
  signal.removeEventListener('abort', end);
  await guard.close();
  await Promise.race([closed, wait(graceMs, undefined, { ref: false })]);
  for (const pipe of [child.stdout, child.stderr]) pipe.destroy();

  const lines = output.slice(0, maxOutputLength).trimEnd().split(/\r?\n/);
  const cause = lines.find((line) => /\berror\b|undefined reference/i.test(line)) ?? lines.at(-1);
  return {
    problem: problem && (cause ? `${problem}: ${cause.trim().slice(0, 200)}` : problem),
    output: [...lines, ...(output.length > maxOutputLength ? ['(The rest of the output is left out.)'] : [])].join(
      '\n',
    ),
  };
}
