/** Starts worker threads, and decides how many a command uses. */
import { getCompileCacheDir } from 'node:module';
import { availableParallelism, totalmem } from 'node:os';
import { dirname, extname } from 'node:path';
import { Worker, type WorkerOptions } from 'node:worker_threads';
import { Option } from 'commander';
import { integerIn } from '../cli/options.ts';

export interface JobsFlag {
  readonly jobs?: number | undefined;
}

export const createJobsOption = (what = 'the maximum number of threads'): Option =>
  new Option('--jobs <n>', `${what} (default: one for each core)`).argParser(integerIn(1, 256));

/** `availableParallelism` respects the CPU limit of a container. */
export const jobsOf = ({ jobs }: JobsFlag): number => jobs ?? availableParallelism();

export interface WorkSize {
  /** The number of parts that can run independently. */
  readonly parts: number;
  /** The estimated number of simulator steps of all parts. */
  readonly steps: number;
}

/**
 * A thread needs about a second of CPU time to load and optimise the simulator. So each thread must get about that much
 * work.
 */
const minStepsPerThread = 200_000;
const bytesPerThread = 150e6;
/** The rest is for the other programs on the machine. */
const usableShareOfMemory = 0.5;

/** The memory of the machine, or the limit of the container. */
export const memoryLimit = (): number => Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);

export function chooseThreadCount({ parts, steps }: WorkSize, jobs: number, memoryBytes = memoryLimit()): number {
  const fitInMemory = (usableShareOfMemory * memoryBytes) / bytesPerThread;
  return Math.max(1, Math.floor(Math.min(jobs, parts, steps / minStepsPerThread, fitInMemory)));
}

/**
 * A thread uses Node's compile cache only if its environment names the cache's folder. Without the cache, a thread
 * takes twice as long to start.
 */
function threadEnvironment(): NodeJS.ProcessEnv {
  const versionFolder = getCompileCacheDir();
  return { ...process.env, ...(versionFolder !== undefined && { NODE_COMPILE_CACHE: dirname(versionFolder) }) };
}

/**
 * Starts the module `name` in the folder of `siblingUrl`. Its extension is `.ts` in a checkout and `.js` in the packed
 * package.
 */
export const startWorker = (
  name: string,
  siblingUrl: string,
  options: Pick<WorkerOptions, 'workerData' | 'resourceLimits'>,
): Worker =>
  new Worker(new URL(`./${name}${extname(siblingUrl)}`, siblingUrl), {
    ...options,
    env: threadEnvironment(),
    execArgv: [],
  });
