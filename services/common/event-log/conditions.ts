/** Conditions that cause an event in every round. The text log has one warning when each begins, and one line when it ends. */

import { type Duration, none, seconds } from '../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { debug, isCorrection, type LogLine } from './log-lines.ts';

interface Condition {
  readonly isShownBy: (event: HistoryEvent) => boolean;
  readonly isEndedBy: (event: HistoryEvent) => boolean;
  /** A condition that ends sooner has no consequence, and gets no line. */
  readonly grace: Duration;
  readonly ending: string;
}

/** After a change of leader, it is normal that the clocks are read more than once. */
const rereading = seconds(5);

const conditions: readonly Condition[] = [
  {
    isShownBy: (e) => (e.kind === 'berkeley.ignored' || e.kind === 'cristian.failed') && e.reason === 'panic',
    isEndedBy: isCorrection,
    grace: none,
    ending: 'accepts corrections of its clock again',
  },
  {
    isShownBy: ({ kind }) => kind === 'cristian.failed',
    isEndedBy: isCorrection,
    grace: rereading,
    ending: "can read the leader's clock again",
  },
  {
    isShownBy: ({ kind }) => kind === 'berkeley.round-refused',
    isEndedBy: (e) => e.kind === 'berkeley.round-finished' || isCorrection(e),
    grace: rereading,
    ending: 'the clocks are being corrected again',
  },
  {
    isShownBy: ({ kind }) => kind === 'mutex.unwritten',
    isEndedBy: ({ kind }) => kind === 'mutex.written',
    grace: none,
    ending: 'can write to the ledger again',
  },
];

export class LastingConditions {
  readonly #open = new Map<Condition, { readonly since: number; readonly isSaid: boolean }>();

  /** Takes each event with its usual line, and returns the line to log. */
  retell(event: HistoryEvent, line: LogLine): LogLine {
    const condition = conditions.find(({ isShownBy }) => isShownBy(event));
    if (condition === undefined) return line;
    const { since, isSaid } = this.#open.get(condition) ?? { since: event.trueUs, isSaid: false };
    const isDue = event.trueUs - since >= condition.grace;
    this.#open.set(condition, { since, isSaid: isDue });
    return isDue && !isSaid ? line : debug(line.text);
  }

  /** Ends the conditions that the event ends, and returns a sentence for each one that had a warning. */
  end(event: HistoryEvent): readonly string[] {
    const ended = [...this.#open].filter(([{ isEndedBy }]) => isEndedBy(event));
    for (const [condition] of ended) this.#open.delete(condition);
    return ended.flatMap(([{ ending }, { isSaid }]) => (isSaid ? [ending] : []));
  }
}
