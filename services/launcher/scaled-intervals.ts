/**
 * Lengthens the timer intervals of a large cluster. Every member sends to every other, so background traffic grows with
 * the square of the cluster's size. With the longer intervals, the cluster sends as many heartbeats and pings per
 * second as a cluster of 16 members.
 */
import { settingOf } from '../common/config/variables.ts';

/** Up to this size, the default intervals apply. */
const maxUnscaledMembers = 16;

interface ScaledIntervals {
  readonly env: Readonly<Record<string, string>>;
  /** The notice that is printed at the start. */
  readonly notice: string;
}

/** Returns `undefined` if the cluster needs no scaling. Variables that are set in `given` are not changed. */
export function scaleIntervals(members: number, given: NodeJS.ProcessEnv = {}): ScaledIntervals | undefined {
  if (members <= maxUnscaledMembers) return undefined;
  const ratio = members / maxUnscaledMembers;
  const roundToTens = (ms: number): string => `${Math.round(ms / 10) * 10}`;
  const scaled = {
    HEARTBEAT_MS: roundToTens(250 * ratio ** 2),
    PING_MS: roundToTens(500 * ratio ** 2),
    MUTEX_THINK_MS: roundToTens(2_000 * ratio),
  };
  const env = Object.fromEntries(Object.entries(scaled).filter(([name]) => settingOf(given, name) === undefined));
  const assignments = Object.entries(env).map(([name, ms]) => `${name}=${ms}`);
  return {
    env,
    notice: `${members} members need longer intervals: ${assignments.join(' ') || 'the environment already sets them'}`,
  };
}

/**
 * The election's timeout for a cluster that people watch. It leaves time for a busy laptop, where the members of a
 * larger cluster wait longer for a core.
 */
export const liveElectionTimeout = (
  members: number,
  given: NodeJS.ProcessEnv = {},
): Readonly<Record<string, string>> => ({
  ELECTION_OK_MIN_MS: settingOf(given, 'ELECTION_OK_MIN_MS') ?? `${Math.min(Math.max(400, 80 * members), 1_600)}`,
});
