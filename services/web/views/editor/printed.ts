/** What a program printed in a run. Each line has its time and its node. */
import { shorten } from '../../../../shared/teaching/assignments/trace.ts';
import type { TimedExchange } from '../../../../shared/teaching/assignments/types.ts';

const maxLines = 200;
const maxLineLength = 200;

export function formatPrinted(steps: readonly TimedExchange[]): readonly string[] {
  const lines = steps.flatMap(({ at, node, actions }) =>
    actions
      .flatMap((action) => (action.type === 'log' ? action.text.split(/\r?\n/) : []))
      .map((line) => `${(at / 1e6).toFixed(3).padStart(7)} s  n${node}  ${shorten(line, maxLineLength)}`),
  );
  return lines.length > maxLines ? [...lines.slice(0, maxLines), `... ${lines.length - maxLines} more`] : lines;
}
