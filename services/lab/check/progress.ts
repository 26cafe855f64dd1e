/** One line of progress on standard error, shown only on a terminal. */
import { isInteractive } from '../terminal/terminal.ts';

/** Returns a function that replaces the line. An empty text removes it. */
export function createProgressLine(): (text: string) => void {
  const { stderr } = process;
  if (!isInteractive(stderr.isTTY === true)) return () => undefined;
  return (text) => void stderr.write(`\r\x1b[K${text.slice(0, (stderr.columns || 80) - 1)}`);
}
