/** The history that a node retains: the newest events, numbered without gaps and read in batches of limited size. */
import { describe, expect, it } from 'vitest';
import { History } from '../../../../services/node/control/history.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';

const event = (seq: number): HistoryEvent => ({ seq }) as unknown as HistoryEvent;
const seqs = (lines: readonly string[]): readonly number[] => lines.map((line) => JSON.parse(line).seq);
function filled(events: number): History {
  const history = new History();
  for (let seq = 1; seq <= events; seq++) history.record(event(seq));
  return history;
}

describe('a history', () => {
  it('returns the events after a given one, up to a size limit', () => {
    const history = filled(10);
    expect(seqs(history.after(7, 1_000).lines)).toEqual([8, 9, 10]);
    expect(history.after(0, 25)).toMatchObject({ last: 2 });
    expect(seqs(history.after(0, 1).lines)).toEqual([1]);
    expect(history.after(10, 1_000)).toEqual({ lines: [], last: 10 });
  });

  it('retains the newest events that fit in its budget, whatever their size', () => {
    const history = new History();
    const padded = (seq: number): HistoryEvent =>
      ({ seq, padding: 'x'.repeat(seq % 2 === 0 ? 100 : 60_000) }) as unknown as HistoryEvent;
    for (let seq = 1; seq <= 1_000; seq++) history.record(padded(seq));
    const { lines } = history.after(0, Number.POSITIVE_INFINITY);
    const bytes = lines.join('').length;
    expect(history.last).toBe(1_000);
    expect(bytes).toBeGreaterThan(3.5 * 1024 * 1024);
    expect(bytes).toBeLessThan(4.8 * 1024 * 1024);
    expect(seqs(lines)).toEqual(Array.from(lines, (_, i) => 1_000 - lines.length + 1 + i));
  });

  it('notifies its listener of a new event', () => {
    const history = filled(1);
    let calls = 0;
    history.onEvent(() => {
      calls += 1;
    });
    history.record(event(2));
    expect(calls).toBe(1);
  });
});
