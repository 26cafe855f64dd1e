/**
 * Runs one benchmark as a command: shows its progress, and prints its result as text or JSON. After Ctrl-C it prints
 * the partial result.
 */
import { once } from 'node:events';
import { exitCodes } from '../../../services/common/cli/failure.ts';
import { type LongTask, runLongTask } from '../../../services/common/cli/long-task.ts';
import type { BenchObserver } from '../subject.ts';
import { describeMachine } from './machine.ts';

interface Benchmark<T> {
  readonly json: boolean | undefined;
  /** The partial result before anything is measured. */
  readonly empty: T;
  /** Must also clean up in an exit handler, because Ctrl-C ends the process without waiting for this function. */
  measure(observer: BenchObserver<T>): Promise<T>;
  toJson(result: T): object;
  toLines(result: T): readonly string[];
}

export async function runBenchmark<T>(benchmark: Benchmark<T>): Promise<T> {
  const { result, partial } = await runLongTask(benchmark, (task) => measureUntilInterrupted(benchmark, task));
  const header = {
    ok: !partial,
    ...(partial && { partial }),
    date: new Date().toISOString(),
    machine: describeMachine(),
  };
  const output =
    benchmark.json === true
      ? JSON.stringify({ ...header, ...benchmark.toJson(result) })
      : [...(partial ? ['Partial result: the benchmark was interrupted.', ''] : []), ...benchmark.toLines(result)].join(
          '\n',
        );
  await new Promise((resolve) => process.stdout.write(`${output}\n`, resolve));
  if (partial) process.exit(exitCodes.interrupted);
  return result;
}

async function measureUntilInterrupted<T>(
  { empty, measure }: Benchmark<T>,
  task: LongTask,
): Promise<{ result: T; partial: boolean }> {
  let latest = empty;
  const update = (partial: T): void => {
    latest = partial;
  };
  return Promise.race([
    once(task.signal, 'abort').then(() => ({ result: latest, partial: true })),
    measure({ show: task.show, update }).then((result) => ({ result, partial: false })),
  ]);
}
