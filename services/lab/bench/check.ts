/** Measures one `lockstep check` as a user runs it: its real time, and the peak memory of all its processes together. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { packageFolder } from '../../common/package.ts';
import { listDescendants } from '../../common/program/process-group.ts';
import { exitCodes, Failure } from '../failure.ts';

export interface CheckMeasurement {
  readonly seconds: number;
  /** The peak of the sum of resident memory, which counts shared pages once for each process. `null` on systems other than Linux. */
  readonly peakMegabytes: number | null;
  readonly stages: readonly { readonly name: string; readonly status: string; readonly seeds: number }[];
}

const sampleEveryMs = 50;

function residentBytes(pid: number): number {
  try {
    return Number(/^VmRSS:\s*(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) * 1_024;
  } catch {
    return 0;
  }
}

export async function measureCheck(assignment: string, command: readonly string[]): Promise<CheckMeasurement> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const args = [join(packageFolder, 'services/lab/lockstep.cjs'), 'check', assignment, '--json', '--failures', folder, '--', ...command];
  const startMs = performance.now();
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const cleanUp = (): void => {
    child.kill();
    rmSync(folder, { recursive: true, force: true });
  };
  process.once('exit', cleanUp);
  let peakBytes = 0;
  const sampler = setInterval(() => {
    const pids = child.pid === undefined ? [] : [child.pid, ...listDescendants(child.pid)];
    peakBytes = Math.max(
      peakBytes,
      pids.reduce((total, pid) => total + residentBytes(pid), 0),
    );
  }, sampleEveryMs);
  try {
    const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
    const seconds = (performance.now() - startMs) / 1_000;
    const { stages, error = `the check ended with code ${code}` } = JSON.parse(output || '{}') as Partial<CheckMeasurement> & { error?: string };
    if (stages === undefined) throw new Failure(error, code || exitCodes.failed);
    const summary = stages.map(({ name, status, seeds }) => ({ name, status, seeds }));
    return { seconds, peakMegabytes: peakBytes === 0 ? null : Math.round(peakBytes / 1e6), stages: summary };
  } finally {
    clearInterval(sampler);
    process.off('exit', cleanUp);
    cleanUp();
  }
}
