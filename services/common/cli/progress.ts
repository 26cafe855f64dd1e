/** One line of progress on standard error, shown only on a terminal. */

import { fstatSync } from 'node:fs';
import { describeAge } from '../../../shared/core/text/duration.ts';
import { isInteractive } from './terminal.ts';

/**
 * The next program in a pipeline, such as `less`, draws on the same terminal. A redirection to a file leaves the
 * terminal free.
 */
function isOutputPiped(): boolean {
  const output = fstatSync(1);
  return output.isFIFO() || output.isSocket();
}

/**
 * Returns a function that replaces the line. An empty text removes it. With `json`, in a pipeline or without a
 * terminal, the function does nothing.
 */
export function createProgressLine(json = false): (text: string) => void {
  const { stderr } = process;
  if (json || !isInteractive(stderr.isTTY === true) || isOutputPiped()) return () => undefined;
  return (text) => void stderr.write(`\r\x1b[K${text.slice(0, (stderr.columns || 80) - 1)}`);
}

/** The time left is estimated only after this long, because start-up distorts the first estimates. */
const minMsForEstimate = 2_000;

const formatTime = (ms: number): string => describeAge(Math.max(1_000, ms) * 1_000);

/**
 * Adds the percentage and the time left to `text`. If the finished `fraction` of the work is unknown, adds the elapsed
 * time.
 */
export function formatProgress(text: string, fraction: number | undefined, elapsedMs: number): string {
  if (fraction === undefined) return `${text} (${formatTime(elapsedMs)})`;
  const canEstimate = elapsedMs >= minMsForEstimate && fraction > 0 && fraction < 1;
  const left = canEstimate ? `, about ${formatTime((elapsedMs * (1 - fraction)) / fraction)} left` : '';
  return `${text} (${Math.floor(100 * Math.min(1, fraction))} %${left})`;
}
