/** A binary heap of tasks, with the earliest first. Unlike a general heap, it has a fixed order, so V8 can inline the comparison. */

export interface Ordered {
  /** The due time, and the number that breaks ties. */
  readonly at: number;
  readonly order: number;
}

export const isEarlier = (a: Ordered, b: Ordered): boolean => a.at < b.at || (a.at === b.at && a.order < b.order);

export class TaskHeap<T extends Ordered> {
  /** The list never shrinks, because the heap of messages becomes empty and fills again all the time. */
  readonly #tasks: (T | undefined)[] = [undefined];
  #size = 0;

  get first(): T | undefined {
    return this.#tasks[0];
  }

  add(task: T): void {
    const tasks = this.#tasks;
    let index = this.#size++;
    if (index === tasks.length) tasks.push(undefined);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!isEarlier(task, tasks[parent] as T)) break;
      tasks[index] = tasks[parent];
      index = parent;
    }
    tasks[index] = task;
  }

  /** The heap must not be empty. */
  removeFirst(): void {
    const tasks = this.#tasks;
    const size = --this.#size;
    const last = tasks[size] as T;
    let index = 0;
    for (let child = 1; child < size; child = 2 * index + 1) {
      if (child + 1 < size && isEarlier(tasks[child + 1] as T, tasks[child] as T)) child += 1;
      if (!isEarlier(tasks[child] as T, last)) break;
      tasks[index] = tasks[child];
      index = child;
    }
    tasks[index] = last;
    tasks[size] = undefined;
  }
}
