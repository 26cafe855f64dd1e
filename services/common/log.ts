/** The logger that the node, the console and the key program share, so that their lines have the same shape. */
import pino, { type Logger } from 'pino';
import { toText } from './log-text.ts';
import { Printer } from './printer.ts';

export { plain } from './log-text.ts';
export type { Logger };

export type LogFormat = 'text' | 'json';

/** Logs to standard output. `name` is the value of the key `node` in every line. */
export function createLog(name: string, level: string, format: LogFormat): Logger {
  const options = {
    level,
    base: { node: name },
    timestamp: pino.stdTimeFunctions.isoTime,
    formatters: { level: (label: string) => ({ level: label }) },
  };
  return pino(options, new Printer(1, undefined, format === 'text' ? toText : undefined));
}

const seldomMs = 10_000;

/**
 * Says a thing at once, and again only after a while, with how often it has happened meanwhile. What others cause, as often as they
 * like, must not fill a disk. `what` comes from a list that no stranger can make longer.
 */
export function seldom(nowMs: () => number = () => performance.now()): (what: string, say: (since: { readonly times?: number }) => void) => void {
  const said = new Map<string, { readonly atMs: number; times: number }>();
  return (what, say) => {
    const last = said.get(what);
    if (last !== undefined && nowMs() - last.atMs < seldomMs) {
      last.times += 1;
      return;
    }
    said.set(what, { atMs: nowMs(), times: 0 });
    say(last === undefined || last.times === 0 ? {} : { times: last.times + 1 });
  };
}
