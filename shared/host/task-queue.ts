/** A queue of scheduled tasks in time order. Tasks for the same instant run in the order in which they were added. */
import TinyQueue from 'tinyqueue';
import type { TrueTime } from '../time.ts';

/** A task that runs once. A message in transit is itself a task, to save allocations: there may be a million at once. */
export abstract class ScheduledTask {
  /** The due time. The queue sets it, and `order`, which breaks ties. */
  at = 0 as TrueTime;
  order = 0;
  /**
   * The task that was added next, if it is due at the same instant. Such tasks form a chain, so the many messages of a broadcast need only one heap
   * entry.
   */
  next: ScheduledTask | undefined = undefined;

  abstract run(): void;
}

class CallbackTask extends ScheduledTask {
  readonly #callback: () => void;

  constructor(callback: () => void) {
    super();
    this.#callback = callback;
  }

  run(): void {
    this.#callback();
  }
}

export class TaskQueue {
  readonly #heap = new TinyQueue<ScheduledTask>([], (a, b) => a.at - b.at || a.order - b.order);
  /** The next task in the chain of the task that was taken last. */
  #head: ScheduledTask | undefined;
  #last: ScheduledTask | undefined;
  #order = 0;
  /** Below every normal `order`, but still a small integer, which JavaScript engines store without an allocation. */
  #priorityOrder = -(2 ** 30);

  at(instant: TrueTime, callback: () => void): void {
    this.add(instant, new CallbackTask(callback));
  }

  add(instant: TrueTime, task: ScheduledTask): void {
    task.at = instant;
    task.order = this.#order++;
    if (this.#last?.at === instant) this.#last.next = task;
    else this.#heap.push(task);
    this.#last = task;
  }

  /** Schedules a callback before all normal tasks of that instant, even those that were added earlier. */
  first(instant: TrueTime, callback: () => void): void {
    const task = new CallbackTask(callback);
    task.at = instant;
    task.order = this.#priorityOrder++;
    this.#heap.push(task);
  }

  /** The due time of the next task; `undefined` if the queue is empty. */
  get next(): TrueTime | undefined {
    return (this.#head ?? this.#heap.peek())?.at;
  }

  /** Removes and returns the next task. The caller runs it. */
  take(): ScheduledTask | undefined {
    const task = this.#head ?? this.#heap.pop();
    if (task === undefined) return undefined;
    this.#head = task.next;
    // Unlink the chain, so that a finished task does not keep later ones in memory.
    task.next = undefined;
    if (task === this.#last) this.#last = undefined;
    return task;
  }
}
