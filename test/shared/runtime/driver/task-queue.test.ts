import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { TrueTime } from '../../../../shared/core/time.ts';
import { TaskQueue } from '../../../../shared/runtime/driver/task-queue.ts';

describe('the task queue', () => {
  const task = fc.record({ at: fc.integer({ min: 0, max: 5 }), kind: fc.constantFrom('timer', 'message', 'first') });

  it('runs timers and messages by time, then priority, then in the order in which they were added', async () => {
    await fc.assert(
      fc.property(fc.array(task, { maxLength: 40 }), fc.integer({ min: 0, max: 5 }), (tasks, until) => {
        const queue = new TaskQueue();
        const ran: number[] = [];
        for (const [i, { at, kind }] of tasks.entries()) {
          if (kind === 'message') queue.addMessage(at as TrueTime, (id, log) => log.push(id), i, ran);
          else queue[kind === 'timer' ? 'at' : 'first'](at as TrueTime, () => ran.push(i));
        }
        const sorted = tasks
          .map(({ at, kind }, i) => ({ at, i, rank: kind === 'first' ? 0 : 1 }))
          .sort((a, b) => a.at - b.at || a.rank - b.rank);
        for (let next = queue.take(until); next !== undefined; next = queue.take(until)) next.run();
        expect(ran).toEqual(sorted.filter(({ at }) => at <= until).map(({ i }) => i));
        expect(queue.next).toBe(sorted[ran.length]?.at);
      }),
    );
  });
});
