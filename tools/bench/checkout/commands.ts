/** Measures the wall time of the commands that need no cluster, on a small input and on one that is ten times as large. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../../services/common/package.ts';
import { withTemporaryFolder } from '../../../services/common/user-files/temporary-folder.ts';
import { startChild } from '../../../services/lab/runner/child.ts';
import { scenarioOfSize } from '../sized-scenario.ts';
import { systemEnvironment, waitForSuccess } from './checkout.ts';
import type { Measuring } from './figures.ts';

export interface CommandsPlan {
  readonly runs: number;
  /** Only the commands whose name contains this. */
  readonly only?: string;
}

const listOf = (length: number, itemOf: (i: number) => string, separator = ','): string =>
  Array.from({ length }, (_, i) => itemOf(i)).join(separator);

/** The words of each command for a size of 1 or 10. They run in this order, in a folder that `writeInputs` has filled. */
const commands: Readonly<Record<string, (size: number) => readonly string[]>> = {
  'exercise berkeley': (n) => ['exercise', 'berkeley', '--clocks', listOf(3 * n, (i) => `3:${10 + ((i * 7) % 50)}`)],
  'exercise bully': (n) => ['exercise', 'bully', '--nodes', `${3 * n}`, '--down', `${3 * n}`, '--initiator', '1'],
  'exercise ring': (n) => ['exercise', 'ring', '--order', `1-${3 * n}`, '--down', `${3 * n}`, '--initiator', '1'],
  'exercise ntp': (n) => ['exercise', 'ntp', '--times', listOf(n, (i) => `${i}10,${i}42,${i}44,${i}20`, ';')],
  run: () => ['run', 'scenario.yaml', '--history', 'history.jsonl'],
  replay: () => ['replay', 'history.jsonl'],
  diff: () => ['diff', 'history.jsonl', 'history.jsonl'],
  ...Object.fromEntries(
    ['report', 'csv', 'shiviz', 'mermaid', 'svg'].map((format) => [
      `export --${format}`,
      () => ['export', 'history.jsonl', `--${format}`],
    ]),
  ),
  'simulate --clock': (n) => ['simulate', '--clock', 'berkeley', '--runs', `${5 * n}`],
  'simulate --election': (n) => ['simulate', '--election', 'bully', '--nodes', `${5 * n}`],
  'simulate --mutex': (n) => ['simulate', '--mutex', 'maekawa', '--nodes', `${3 * n}`],
  compare: (n) => ['compare', '--mutex', 'central,ricart-agrawala', '--for', `${30 * n}s`],
  search: (n) => ['search', 'ricart-agrawala', '--nodes', '4', '--states', `${20_000 * n}`],
  compose: (n) => ['compose', '--nodes', `${5 * n}`],
  scenarios: () => ['scenarios'],
  check: (n) => ['check', 'bully', '--seeds', `${2 * n}`, '--', 'python3', 'class/0/bully.py'],
  grade: () => ['grade', 'bully', 'class', '--trust', '--seed', '1', '--', 'python3', 'bully.py'],
};

function writeInputs(folder: string, size: number, library: string): void {
  writeFileSync(join(folder, 'scenario.yaml'), scenarioOfSize(size));
  for (let student = 0; student < size; student++) {
    const submission = join(folder, 'class', `${student}`);
    mkdirSync(submission, { recursive: true });
    cpSync(join(packageFolder, 'test/programs/prototype/bully.py'), join(submission, 'bully.py'));
    cpSync(library, join(submission, 'lockstep.py'));
  }
}

export async function measureCommands({ checkout, show, record }: Measuring, plan: CommandsPlan): Promise<void> {
  // Several commands read the history that `run` writes.
  const chosen = Object.entries(commands).filter(([name]) => name === 'run' || name.includes(plan.only ?? ''));
  for (const size of [1, 10])
    await withTemporaryFolder('bench', async (cwd) => {
      writeInputs(cwd, size, join(checkout.folder, 'services/starter/python/lockstep.py'));
      for (const [command, wordsOf] of chosen)
        for (let run = 0; run < plan.runs; run++) {
          const name = `${command}, size ${size}`;
          show(name);
          const child = startChild(process.execPath, [checkout.entry, ...wordsOf(size)], {
            cwd,
            env: systemEnvironment(),
          });
          // A search that has reached its limit exits with 1.
          const { seconds } = await (command === 'search' ? child.result : waitForSuccess(checkout, name, child));
          record(name, 's', seconds);
        }
    });
}
