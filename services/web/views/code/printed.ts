/** What a program printed in a run. Each line has its time and its node. */
import { formatElapsed } from '../../../../shared/core/text/duration.ts';
import { shorten } from '../../../../shared/teaching/assignments/trace.ts';
import type { TimedExchange } from '../../../../shared/teaching/assignments/types.ts';

const maxLines = 200;
const maxLineLength = 200;

export function formatPrinted(steps: readonly TimedExchange[]): readonly string[] {
  const lines = steps.flatMap(({ at, node, actions }) =>
    actions
      .flatMap((action) => (action.type === 'log' ? action.text.split(/\r?\n/) : []))
      .map((line) => `${formatElapsed(at).padStart(9)}  n${node}  ${shorten(line, maxLineLength)}`),
  );
  return lines.length > maxLines ? [...lines.slice(0, maxLines), `... ${lines.length - maxLines} more`] : lines;
}
