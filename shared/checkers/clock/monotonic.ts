/** A disciplined clock never goes backwards, except in a step that the history records. */
import type { EventOf } from '../../history.ts';
import { errorAt } from '../../oracle.ts';
import type { NodeId } from '../../protocol.ts';
import { ms } from '../breaches.ts';
import type { Observer } from '../observer.ts';
import { clocks } from '../rests.ts';
import type { Rule } from '../rule.ts';
import type { Lines } from './bound.ts';

const rounding = 3;

export function monotonic(lines: Lines, observer: Observer): Rule {
  const findings = observer.findings('clock.monotonic', clocks.monotonic);
  /** Clocks that were corrected at once, and not slewed. */
  const stepped = new Set<NodeId>();
  let bends = 0;
  const correct = ({ node, how }: EventOf<'berkeley.adjusted' | 'cristian.read' | 'marzullo.selected'>): unknown =>
    how === 'step' && stepped.add(node);
  return {
    on: {
      'berkeley.adjusted': correct,
      'cristian.read': correct,
      'marzullo.selected': correct,
      'clock.line': (line) => {
        const { node } = line;
        const before = lines.get(node);
        const isRecorded = stepped.delete(node);
        const back = before === undefined ? 0 : errorAt(before, line.trueUs) - line.errorUs;
        const broke = (what: string): boolean =>
          findings.broke(line, `${observer.cluster.name(node)} ${what}`, { of: [node], after: before, since: line.trueUs });
        bends += 1;
        if (line.ratePpm < -1_000_000) broke('runs backwards');
        if (back > rounding && !isRecorded) broke(`went back by ${ms(back)}`);
      },
    },
    verdicts: (at) => findings.verdicts(at, bends, `${bends} lines joined${findings.unless(' without a step back')}`),
  };
}
