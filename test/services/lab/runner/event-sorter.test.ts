/** The external merge sort of events. */
import { expect, it } from 'vitest';
import { EventSorter } from '../../../../services/lab/runner/event-sorter.ts';
import { inTimeOrder } from '../../../../shared/histories/file/history.ts';

it.each([1, 500, 1e9])('sorts as `inTimeOrder` does, ties included, in batches of %i characters', (batchCharacters) => {
  const events = Array.from({ length: 300 }, (_, i) => ({ trueUs: (i * 37) % 11, seq: (i * 5) % 3, i }));
  const sorter = new EventSorter(JSON.parse, batchCharacters);
  for (const event of events) sorter.add(event, JSON.stringify(event));
  expect([...sorter.sorted()]).toEqual(inTimeOrder(events));
  expect([...sorter.sorted()]).toHaveLength(events.length);
  sorter.close();
});
