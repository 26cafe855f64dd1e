/** A worker thread that runs parts of a job. `run-job.ts` starts it. */
import { parentPort, workerData } from 'node:worker_threads';
import { runToEnd } from '../../../shared/simulation/simulator/slices.ts';
import { type JobDefinition, runPart, type SharedState } from './job.ts';

export interface ThreadData {
  readonly url: string;
  readonly input: unknown;
  readonly shared: SharedState;
}

const { url, input, shared } = workerData as ThreadData;
const { job: definition } = (await import(url)) as { readonly job: JobDefinition<unknown, unknown> };
const job = definition.create(input);
parentPort?.on('message', (part: number) => parentPort?.postMessage(runToEnd(runPart(job, part, shared))));
