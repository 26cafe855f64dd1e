/** Stores the numbers that the student has typed into the tasks of the lab sheet. This is a stored format. */
import { type ReadonlySignal, signal } from '@preact/signals';
import { isObject, parseJson } from '../../../../shared/core/json.ts';
import { type SheetTask, sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { flagsOf, type Input } from '../../../../shared/teaching/exercises/fields.ts';

const [storageKey, format, version] = ['lockstep.sheet', 'lockstep-sheet', 1];

/** By the name of the task. The fields are as they were typed, with their mistakes. */
type Numbers = Readonly<Record<string, Input>>;

/** With `unreadable` and `later-version`, the stored text is left as it is until the student clears it. */
export type StorageProblem = 'unreadable' | 'later-version' | 'refused';

interface State {
  readonly numbers: Numbers;
  /** If set, changes last only until the page is closed. */
  readonly problem?: StorageProblem;
}

export interface Remembered {
  readonly state: ReadonlySignal<State>;
  /** Reads a signal. A task that the student has not changed has its example. */
  inputOf(task: SheetTask): Input;
  remember(task: SheetTask, input: Input): void;
  clear(): void;
  /** Takes over what another tab has stored. */
  reload(): void;
}

export const withoutEmptyFields = (input: Input): Input =>
  Object.fromEntries(Object.entries(input).filter(([, text]) => text.trim() !== ''));

const toKey = (input: Input): string => JSON.stringify(Object.entries(withoutEmptyFields(input)).toSorted());
export const isSameInput = (a: Input, b: Input): boolean => toKey(a) === toKey(b);

function isInputOf(name: string, input: unknown): boolean {
  const task = sheetTasks.find((each) => each.task === name);
  if (task === undefined || !isObject(input) || Object.keys(input).length === 0) return false;
  const flags: readonly string[] = flagsOf[task.exercise];
  return Object.entries(input).every(([flag, text]) => flags.includes(flag) && typeof text === 'string');
}

function parseState(text: string | null): State {
  if (text === null) return { numbers: {} };
  const stored = parseJson(text);
  if (isObject(stored) && stored.format === format && typeof stored.version === 'number') {
    const { tasks } = stored;
    if (stored.version > version) return { numbers: {}, problem: 'later-version' };
    if (
      stored.version === version &&
      isObject(tasks) &&
      Object.entries(tasks).every(([name, input]) => isInputOf(name, input))
    )
      return { numbers: tasks as Numbers };
  }
  return { numbers: {}, problem: 'unreadable' };
}

/** `storage` is a function because reading `localStorage` throws if the user has blocked it. */
export function createRemembered(storage: () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>): Remembered {
  /** The changes that are not in the storage. */
  let unsaved: Numbers = {};

  function read(): State {
    try {
      const { numbers, problem = Object.keys(unsaved).length > 0 ? 'refused' : undefined } = parseState(
        storage().getItem(storageKey),
      );
      return { numbers: { ...numbers, ...unsaved }, ...(problem && { problem }) };
    } catch {
      return { numbers: unsaved, problem: 'refused' };
    }
  }
  const state = signal(read());

  function change(write: () => void): void {
    try {
      write();
    } catch {
      // `read` reports that the browser refuses.
    }
    state.value = read();
  }

  return {
    state,
    inputOf: ({ task, input }) => state.value.numbers[task] ?? input,
    remember: ({ task }, input) =>
      change(() => {
        unsaved = { ...unsaved, [task]: input };
        // Another tab may have changed other tasks.
        const { numbers, problem } = parseState(storage().getItem(storageKey));
        if (problem !== undefined) return;
        storage().setItem(storageKey, JSON.stringify({ format, version, tasks: { ...numbers, ...unsaved } }));
        unsaved = {};
      }),
    clear: () =>
      change(() => {
        unsaved = {};
        storage().removeItem(storageKey);
      }),
    reload() {
      state.value = read();
    },
  };
}
