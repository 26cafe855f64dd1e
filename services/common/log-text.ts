/** The text format of the log (`LOG_FORMAT=text`), and how untrusted text is written in a log message. */

interface LogFields {
  readonly time?: string;
  readonly level: string;
  readonly node?: string;
  readonly msg: string;
  /** Occurrences of a rate-limited message since it was last printed. */
  readonly times?: number;
  /** The event's kind, or at level debug the whole event. */
  readonly event?: unknown;
  /** The last output of a user's program that failed. */
  readonly output?: string;
  readonly err?: { readonly stack?: string };
}

const withoutControls = (text: string): string => text.replace(/[\p{Cc}\p{Cf}]/gu, '?');

/** Makes untrusted text safe to log: removes characters that act on a terminal, and limits the length. */
export const sanitise = (text: string): string => withoutControls(text).slice(0, 256);

/**
 * Turns one JSON log line into `12:00:01.250 INFO  kmc: message`. Most other keys are left out, so each message must be
 * clear without them.
 */
export function formatLogLine(json: string): string {
  const { time, level, node, msg, times, event, output, err } = JSON.parse(json) as LogFields;
  const parts = [
    time?.slice(11, 23),
    level.toUpperCase().padEnd(5),
    node && `${node}:`,
    msg,
    times && `(${times} times since the last such line)`,
    typeof event === 'object' && JSON.stringify(event),
  ];
  const lines = [
    parts.filter(Boolean).join(' '),
    ...((output ?? err?.stack)?.split('\n').map((line) => `    ${line}`) ?? []),
  ];
  return `${lines.map(withoutControls).join('\n')}\n`;
}
