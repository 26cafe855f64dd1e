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
