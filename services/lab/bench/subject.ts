/** Types and helpers that the benchmarks share. A subject is the system under test: a cluster of five members. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Failure } from '../failure.ts';

export const leaderFaults = ['kill', 'pause'] as const;
export type LeaderFault = (typeof leaderFaults)[number];

export interface FailoverTrial {
  /** The time from just before the leader is killed or paused until the last running member follows the new leader. */
  readonly ms: number;
  /** The name of the old leader. */
  readonly before: string;
  /** The name of the new leader. */
  readonly after: string;
}

export interface BenchSubject {
  readonly system: string;
  readonly mode: 'classic' | 'safe' | null;
  readonly settings: string;
  /** Kills or pauses the leader and measures the failover. Resolves when the cluster has fully recovered. */
  trial(fault: LeaderFault): Promise<FailoverTrial>;
  stop(): Promise<void>;
}

/** One critical section, in microseconds of the host's monotonic clock. */
export interface TimedSection {
  readonly by: string;
  readonly from: number;
  readonly until: number;
}

/** Receives the progress of a benchmark whose result has the type `T`. */
export interface BenchObserver<T> {
  /** Names the current step and, if it is known, the finished fraction of the benchmark. */
  show(text: string, fraction?: number): void;
  /** Reports the result so far, which is printed if the user interrupts the benchmark. */
  update(partial: T): void;
}

const defaultTimeoutMs = 60_000;

/** The host's monotonic clock in microseconds, which is the true time of Lockstep's nodes. */
export const trueNow = (): number => Number(process.hrtime.bigint() / 1_000n);

/** Calls `poll` until it returns a value. `description` begins the error message after a timeout. */
export async function pollUntil<T>(
  description: string,
  poll: () => Promise<T | undefined>,
  intervalMs: number,
  timeoutMs = defaultTimeoutMs,
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const answer = await poll();
    if (answer !== undefined) return answer;
    if (performance.now() > deadline) throw new Failure(`${description}: timed out after ${timeoutMs / 1_000} s`);
    await sleep(intervalMs);
  }
}
