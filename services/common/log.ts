/**
 * The logger that the node, the console and the key generator (`services/node/key.ts`) share, so that their lines have
 * the same shape.
 */

import pino, { type Logger } from 'pino';
import { formatLogLine } from './log-text.ts';
import { Printer } from './printer.ts';

export { sanitise } from './log-text.ts';
export type { Logger };

export type LogFormat = 'text' | 'json';

/** Logs to standard output. `name` is the value of the key `node` in every line, and `wallMs` gives its time. */
export function createLog(name: string, level: string, format: LogFormat, wallMs: () => number = Date.now): Logger {
  const options = {
    level,
    base: { node: name },
    timestamp: () => `,"time":"${new Date(wallMs()).toISOString()}"`,
    formatters: { level: (label: string) => ({ level: label }) },
  };
  return pino(options, new Printer(1, undefined, format === 'text' ? formatLogLine : undefined));
}

/**
 * The level of a routine entry, such as a connection that opens or closes. Programs read the JSON format and rely on
 * the entry at `level`. People read the text format, where such entries would hide the algorithms.
 */
export const routineLevel = <Level extends 'info' | 'warn'>(format: LogFormat, level: Level): Level | 'debug' =>
  format === 'json' ? level : 'debug';

const throttleMs = 10_000;

/**
 * Returns a rate limiter for log messages, so that a peer cannot fill the disk. The first message with a given `key` is
 * logged at once. Repeats within ten seconds are only counted, and the next message reports the count. Keys must come
 * from a bounded set.
 */
export function createLogThrottle(
  nowMs: () => number = () => performance.now(),
): (key: string, write: (repeats: { readonly times?: number }) => void) => void {
  const lastLogged = new Map<string, { readonly atMs: number; times: number }>();
  return (key, write) => {
    const last = lastLogged.get(key);
    if (last !== undefined && nowMs() - last.atMs < throttleMs) {
      last.times += 1;
      return;
    }
    lastLogged.set(key, { atMs: nowMs(), times: 0 });
    write(last === undefined || last.times === 0 ? {} : { times: last.times + 1 });
  };
}
