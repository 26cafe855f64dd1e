/** `check --input`: runs one copy of a user's program on the recorded input of a node. PowerShell has no `<`. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { exitCodes, reasonOf, StartFailure, usageFailure } from '../../common/cli/failure.ts';
import { spawnProgram } from '../../common/platform.ts';
import { type ProgramCommand, planSpawn } from '../../common/program/command.ts';
import { explainSpawnError } from '../../common/program/start-failure.ts';

/** The program writes directly to the terminal, and has no time limit. Resolves to Lockstep's exit code. */
export async function feedInput(file: string, command: ProgramCommand): Promise<number> {
  let input: Buffer;
  try {
    input = readFileSync(file);
  } catch (error) {
    throw usageFailure(`${file} cannot be read: ${reasonOf(error)}`);
  }
  const plan = planSpawn(command, { cwd: process.cwd() });
  const { shell, cwd, env } = plan;
  try {
    const child = spawnProgram(plan.file, plan.args, { shell, cwd, env, stdio: ['pipe', 'inherit', 'inherit'] });
    // A program that fails does not read the rest of its input.
    child.stdin?.on('error', () => undefined).end(input);
    const [code] = await once(child, 'exit');
    return code === 0 ? exitCodes.success : exitCodes.failed;
  } catch (error) {
    throw new StartFailure(explainSpawnError(plan, error as Error));
  }
}
