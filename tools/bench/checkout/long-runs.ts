/** Measures the peak memory of `run` and `replay` for a simulated span, and for a span that is ten times as long. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isLinux } from '../../../services/common/platform.ts';
import { withTemporaryFolder } from '../../../services/common/user-files/temporary-folder.ts';
import { measurePeakMegabytes } from '../memory.ts';
import { commandFailure, startCommand } from './checkout.ts';
import type { Measurement, Turn } from './measurement.ts';

const spans = [600, 6_000] as const;
const quickSpans = [6, 60] as const;
const commands = ['run', 'run --history', 'replay'] as const;

/** Every release reads version 1 of the scenario format. */
const scenarioFile = (seconds: number): string =>
  `lockstep: 1\nname: long\nnodes: 5\nelection: bully\nmutex: ricart-agrawala\nspan: ${seconds}s\n`;

const figureName = (command: string, seconds: number): string => `${command}, ${seconds} s`;

export const longRuns: Measurement = {
  title: 'peak memory of a simulated run and of its replay',
  rounds: 1,
  quotients: [spans, quickSpans].flatMap(([short, long]) =>
    commands.map((command) => ({
      name: `${command}, ${long} s / ${short} s`,
      numerator: figureName(command, long),
      denominator: figureName(command, short),
    })),
  ),
  findObstacle: () => (isLinux ? undefined : 'the memory of a process can be read only on Linux'),
  async measure({ turns, quick }) {
    for (const seconds of quick ? quickSpans : spans) {
      for (const turn of turns()) await withTemporaryFolder('bench', (folder) => runAndReplay(turn, seconds, folder));
    }
  },
};

async function runAndReplay({ checkout, show, record }: Turn, seconds: number, folder: string): Promise<void> {
  const scenario = join(folder, 'long.yaml');
  const history = join(folder, 'long.jsonl');
  writeFileSync(scenario, scenarioFile(seconds));
  const argsOf = {
    run: ['run', scenario],
    'run --history': ['run', scenario, '--history', history],
    replay: ['replay', history],
  };
  for (const command of commands) {
    show(figureName(command, seconds));
    const args = [...argsOf[command], '--json'];
    const child = startCommand(checkout, args);
    const megabytes = await measurePeakMegabytes(child.pid, 'VmHWM', child.result);
    const result = await child.result;
    if (result.code !== 0) throw commandFailure(checkout, args, result);
    if (megabytes !== null) record(figureName(command, seconds), 'MB', megabytes);
  }
}
