/** A queue of scheduled tasks in time order. Tasks for the same instant run in the order in which they were added. */
import TinyQueue from 'tinyqueue';
import type { TrueTime } from '../../core/time.ts';

/**
 * A call that runs once. It holds the arguments itself, so a message in transit needs no closure: there may be a
 * million at once.
 */
export class ScheduledTask {
  /** The due time, and the number that breaks ties. */
  at = 0 as TrueTime;
  order = 0;
  /**
   * The task that was added next, if it is due at the same instant. Such tasks form a chain, so the many messages of a
   * broadcast need only one heap entry.
   */
  next: ScheduledTask | undefined = undefined;
  readonly #callback: Callback;
  readonly #first: unknown;
  readonly #second: unknown;

  constructor(at: TrueTime, order: number, callback: Callback, first?: unknown, second?: unknown) {
    // Instants are whole numbers, so this changes no value. But V8 may hold a whole number as a float. One such instant
    // would turn every time in the simulator's objects into a float, and V8 would compile all their code again.
    this.at = Math.floor(at) as TrueTime;
    this.order = order;
    this.#callback = callback;
    this.#first = first;
    this.#second = second;
  }

  run(): void {
    this.#callback(this.#first, this.#second);
  }
}

type Callback = (first: unknown, second: unknown) => void;
type Heap = TinyQueue<ScheduledTask>;

const compareTasks = (a: ScheduledTask, b: ScheduledTask): number => a.at - b.at || a.order - b.order;

export class TaskQueue {
  /**
   * Most tasks are messages, but few messages wait at any one time. In a heap of their own, they are not sorted past
   * all the timers.
   */
  readonly #messages: Heap = new TinyQueue([], compareTasks);
  readonly #timers: Heap = new TinyQueue([], compareTasks);
  /** The next task in the chain of the task that was taken last. */
  #head: ScheduledTask | undefined;
  #last: ScheduledTask | undefined;
  #order = 0;
  /** Below every normal `order`, but still a small integer, which JavaScript engines store without an allocation. */
  #priorityOrder = -(2 ** 30);

  at(instant: TrueTime, callback: () => void): void {
    this.#add(this.#timers, new ScheduledTask(instant, this.#order++, callback));
  }

  /** Schedules the arrival of a message, as the call `deliver(message, sender)`. */
  addMessage<M, S>(instant: TrueTime, deliver: (message: M, sender: S) => void, message: M, sender: S): void {
    this.#add(this.#messages, new ScheduledTask(instant, this.#order++, deliver as Callback, message, sender));
  }

  /** Schedules a callback before all normal tasks of that instant, even those that were added earlier. */
  first(instant: TrueTime, callback: () => void): void {
    this.#timers.push(new ScheduledTask(instant, this.#priorityOrder++, callback));
  }

  /** The due time of the next task; `undefined` if the queue is empty. */
  get next(): TrueTime | undefined {
    return (this.#head ?? this.#earlierHeap().peek())?.at;
  }

  /** Removes and returns the next task, unless it is due after `until`. The caller runs it. */
  take(until: number = Number.POSITIVE_INFINITY): ScheduledTask | undefined {
    const heap = this.#head === undefined ? this.#earlierHeap() : undefined;
    const task = this.#head ?? heap?.peek();
    if (task === undefined || task.at > until) return undefined;
    heap?.pop();
    this.#head = task.next;
    // Unlink the chain, so that a finished task does not keep later ones in memory.
    task.next = undefined;
    if (task === this.#last) this.#last = undefined;
    return task;
  }

  #add(heap: Heap, task: ScheduledTask): void {
    if (this.#last !== undefined && this.#last.at === task.at) this.#last.next = task;
    else heap.push(task);
    this.#last = task;
  }

  /** The heap whose first task is due first. */
  #earlierHeap(): Heap {
    if (this.#messages.length === 0) return this.#timers;
    if (this.#timers.length === 0) return this.#messages;
    return compareTasks(this.#messages.peek() as ScheduledTask, this.#timers.peek() as ScheduledTask) < 0
      ? this.#messages
      : this.#timers;
  }
}
