/**
 * Measures one `lockstep check` as a user runs it: its real time, and the peak memory of all its processes together.
 */
import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { exitCodes, Failure } from '../../services/common/cli/failure.ts';
import { commandFromWords, planSpawn } from '../../services/common/program/command.ts';
import { withTemporaryFolder } from '../../services/common/user-files/temporary-folder.ts';
import { explainExit, startChild } from '../../services/lab/runner/child.ts';
import type { Checkout } from './checkout/checkout.ts';
import { measurePeakMegabytes } from './memory.ts';

export interface CheckMeasurement {
  readonly seconds: number;
  /** Pages that the processes share count once. `null` on systems other than Linux. */
  readonly peakMegabytes: number | null;
  readonly stages: readonly { readonly name: string; readonly status: string; readonly seeds: number }[];
}

/** The version and the path of Python or Node, whose start takes much of the time. `null` for another command. */
export function describeInterpreter(command: readonly string[]): string | null {
  const { file, shell } = planSpawn(commandFromWords(command), { cwd: process.cwd() });
  if (shell || !/^(?:python[\d.]*|node)(?:\.exe)?$/.test(basename(file))) return null;
  const { status, stdout } = spawnSync(file, ['--version'], { encoding: 'utf8', timeout: 10_000, windowsHide: true });
  return status === 0 ? `${stdout.trim()} (${file})` : null;
}

export const measureCheck = (
  checkout: Checkout,
  assignment: string,
  command: readonly string[],
): Promise<CheckMeasurement> =>
  withTemporaryFolder('bench', async (folder) => {
    const args = [checkout.entry, 'check', assignment, '--json', '--failures', folder, '--', ...command];
    const child = startChild(process.execPath, args);
    const peakMegabytes = await measurePeakMegabytes(child.pid, 'Pss', child.result);
    const result = await child.result;
    const { stages, error } = JSON.parse(result.stdout || '{}') as Partial<CheckMeasurement> & { error?: string };
    if (stages === undefined)
      throw new Failure(error ?? `the check failed: ${explainExit(result)}`, result.code || exitCodes.failed);
    return {
      seconds: result.seconds,
      peakMegabytes,
      stages: stages.map(({ name, status, seeds }) => ({ name, status, seeds })),
    };
  });
