/**
 * What a crowd must do less often. Every member talks to every other, so that what keeps a cluster together grows with the square of its
 * members, and the machine does not: heartbeats and pings keep to what they are in all among sixteen.
 */
import { settingOf } from '../../common/config/variables.ts';

/** Up to here everything is as usual. */
const few = 16;

interface Stretched {
  readonly env: Readonly<Record<string, string>>;
  /** In words, as the start says it. */
  readonly says: string;
}

/** `undefined` for a cluster that needs none. What `given` sets is left as it is. */
export function stretched(members: number, given: NodeJS.ProcessEnv = {}): Stretched | undefined {
  if (members <= few) return undefined;
  const crowd = members / few;
  const tens = (ms: number): string => `${Math.round(ms / 10) * 10}`;
  const usual = {
    HEARTBEAT_MS: tens(250 * crowd ** 2),
    PING_MS: tens(500 * crowd ** 2),
    ELECTION_OK_MS: tens(100 * crowd),
    MUTEX_THINK_MS: tens(2_000 * crowd),
  };
  const env = Object.fromEntries(Object.entries(usual).filter(([name]) => settingOf(given, name) === undefined));
  const said = Object.entries(env).map(([name, ms]) => `${name}=${ms}`);
  return { env, says: `${members} members talk less often: ${said.join(' ') || 'as the environment says'}` };
}
