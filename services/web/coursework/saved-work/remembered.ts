/** Stores the numbers that the student has typed into the tasks of the lab sheet. This is a stored format. */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { isObject, parseJson } from '../../../../shared/core/json.ts';
import { type SheetTask, sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { flagsOf, type Input } from '../../../../shared/teaching/exercises/fields.ts';
import { numbersKey, type StoredData } from '../../data/storage/stored-data.ts';

const format = 'lockstep-sheet';
const version = 1;

/** By the name of the task. The fields are as they were typed, with their mistakes. */
export type Numbers = Readonly<Record<string, Input>>;

/** With `unreadable` and `later-version`, the stored text is left as it is until the student removes it. */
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
  /** `seen` is the input that the student replaces. If the task now has another, nothing changes and this is false. */
  remember(task: SheetTask, input: Input, seen: Input): boolean;
  /** Reads a signal. Whether some numbers last only until the page is closed. */
  hasUnsaved(): boolean;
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

export const areNumbers = (tasks: unknown): tasks is Numbers =>
  isObject(tasks) && Object.entries(tasks).every(([name, input]) => isInputOf(name, input));

/** Leaves out each task that is damaged or unknown. */
export const pickNumbers = (tasks: unknown): Numbers =>
  Object.fromEntries(
    Object.entries(isObject(tasks) ? tasks : {}).filter((task): task is [string, Input] => isInputOf(...task)),
  );

function parseState(text: string | undefined): State {
  if (text === undefined) return { numbers: {} };
  const stored = parseJson(text);
  if (isObject(stored) && stored.format === format && typeof stored.version === 'number') {
    const { tasks } = stored;
    if (stored.version > version) return { numbers: {}, problem: 'later-version' };
    if (stored.version === version && areNumbers(tasks)) return { numbers: tasks };
  }
  return { numbers: {}, problem: 'unreadable' };
}

/** A change that is not in the storage, and the stored input from which it was made. */
interface Change {
  readonly task: string;
  readonly input: Input;
  readonly seen: Input | undefined;
}

const applyChanges = (numbers: Numbers, changes: readonly Change[]): Numbers => ({
  ...numbers,
  ...Object.fromEntries(changes.map(({ task, input }) => [task, input])),
});

export function createRemembered({ browser, removals, catchUp }: StoredData): Remembered {
  const unsaved = signal<readonly Change[]>([]);
  removals.subscribe(() => (unsaved.value = []));
  const text = computed(() => browser.read(numbersKey));
  const stored = computed(() => parseState(text.value));
  const state = computed((): State => {
    const isRefused = browser.isBlocked() || unsaved.value.length > 0;
    const { numbers, problem = isRefused ? 'refused' : undefined } = stored.value;
    return { numbers: applyChanges(numbers, unsaved.value), ...(problem && { problem }) };
  });
  const write = (tasks: Numbers): boolean => browser.tryWrite(numbersKey, JSON.stringify({ format, version, tasks }));
  const inputOf = ({ task, input }: SheetTask): Input => state.value.numbers[task] ?? input;

  function change(task: string, input: Input): void {
    const { numbers, problem } = stored.value;
    const { seen } = unsaved.value.find((each) => each.task === task) ?? { seen: numbers[task] };
    const changes = [...unsaved.value.filter((each) => each.task !== task), { task, input, seen }];
    const safe = changes.filter((each) => isSameInput(each.seen ?? {}, numbers[each.task] ?? {}));
    const isStored = problem === undefined && write(applyChanges(numbers, safe));
    unsaved.value = changes.filter((each) => !isStored || !safe.includes(each));
  }

  return {
    state,
    inputOf,
    remember: (task, input, seen) =>
      batch(() => {
        catchUp();
        const isCurrent = isSameInput(seen, inputOf(task));
        if (isCurrent) change(task.task, input);
        return isCurrent;
      }),
    hasUnsaved: () => unsaved.value.length > 0,
  };
}
