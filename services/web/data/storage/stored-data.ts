/**
 * The rules for what the page keeps in the browser. Other tabs write to the same storage, and a page that was frozen
 * or in the back/forward cache is not told of that. So nothing is cached, and a write first looks at what is stored.
 */
import { batch, type ReadonlySignal, signal } from '@preact/signals';

export const programsPrefix = 'lockstep.code.';
export const numbersKey = 'lockstep.sheet';
export const signatureKey = 'lockstep.signature';
export const notesKey = 'lockstep.notes';
/** The work that a tab keeps. Only an older release has left notes there. */
export const tabKeys = [signatureKey, notesKey];
/** Its value changes with each removal of the work. A tab stores the last value that it has acted on. */
const removalKey = 'lockstep.removal';

/** It is a function because even naming the storage throws if the user has blocked it. */
type Backend = () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

/** If the stored text is not `seen`, another tab has written it, and it is first copied to `copyKey`. */
interface Guard {
  readonly seen: string | undefined;
  readonly copyKey: string;
}

/** No method throws. Those that only read also read a signal, so a view that calls them stays current. */
export interface Area {
  read(key: string): string | undefined;
  keys(): readonly string[];
  /** Returns whether the text is stored. If the browser refuses, `read` gives it until the page is closed. */
  write(key: string, text: string, guard?: Guard): boolean;
  /** As `write`, but a text that the browser refuses is dropped. */
  tryWrite(key: string, text: string): boolean;
  /** Treats a text as one that the browser has refused, and does not try to store it. */
  hold(key: string, text: string): void;
  remove(key: string): void;
  /** The keys whose texts the browser has refused. */
  unsavedKeys(): readonly string[];
  /** Whether the browser refuses even to read. */
  isBlocked(): boolean;
}

export interface StoredData {
  /** All tabs with this origin share it. */
  readonly browser: Area;
  readonly tab: Area;
  /** Counts the removals, also those by other tabs. What holds work in memory must drop it when this changes. */
  readonly removals: ReadonlySignal<number>;
  /** Takes over what other tabs have done. */
  catchUp(): void;
  /** Removes the numbers, the programs with their copies, the name and the notes. */
  removeWork(): void;
}

function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/** `crypto.randomUUID` is not available if the web UI is loaded over plain HTTP from another machine. */
export const newId = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(4)), (n) => n.toString(36)).join('-');

const isWork = (key: string): boolean => key.startsWith(programsPrefix) || key === numbersKey || tabKeys.includes(key);

/** A write is dropped if `isOutdated` says that its text comes from work that has been removed. */
function createArea(backend: Backend, isOutdated: (key: string) => boolean) {
  const revision = signal(0);
  const notify = (): void => {
    revision.value = revision.peek() + 1;
  };
  const observe = <Value>(value: Value): Value => {
    revision.value;
    return value;
  };
  /** `seen` is the stored text from which the unsaved one was made. */
  const unsaved = new Map<string, { readonly text: string; readonly seen: string | undefined }>();
  const load = (key: string): string | undefined => attempt(() => backend().getItem(key)) ?? undefined;
  const store = (key: string, text: string): boolean =>
    attempt(() => {
      backend().setItem(key, text);
      return true;
    }) ?? false;

  const area: Area = {
    read: (key) => observe(unsaved.get(key)?.text ?? load(key)),
    keys() {
      const stored = attempt(() => Array.from({ length: backend().length }, (_, i) => backend().key(i) ?? '')) ?? [];
      return observe([...new Set([...stored, ...unsaved.keys()])].toSorted());
    },
    write(key, text, guard) {
      if (isOutdated(key)) return false;
      const stored = load(key);
      const { seen } = unsaved.get(key) ?? guard ?? { seen: stored };
      const needsCopy = guard !== undefined && stored !== undefined && stored !== seen && stored !== text;
      const mayReplace = !needsCopy || store(guard.copyKey, stored);
      const isStored = mayReplace && store(key, text);
      if (isStored) unsaved.delete(key);
      else unsaved.set(key, { text, seen: mayReplace ? stored : seen });
      notify();
      return isStored;
    },
    tryWrite(key, text) {
      const isStored = !isOutdated(key) && store(key, text);
      notify();
      return isStored;
    },
    hold(key, text) {
      if (!isOutdated(key)) unsaved.set(key, { text, seen: undefined });
      notify();
    },
    remove(key) {
      unsaved.delete(key);
      attempt(() => backend().removeItem(key));
      notify();
    },
    unsavedKeys: () => observe([...unsaved.keys()]),
    isBlocked: () => attempt(() => backend().getItem(removalKey)) === undefined,
  };
  function dropUnsavedWork(): void {
    for (const key of unsaved.keys()) if (isWork(key)) unsaved.delete(key);
    notify();
  }
  return { area, load, notify, dropUnsavedWork };
}

export function createStoredData(local: Backend, session: Backend): StoredData {
  const isOutdated = (key: string): boolean => isWork(key) && followRemoval();
  const browser = createArea(local, isOutdated);
  const tab = createArea(session, isOutdated);
  const removals = signal(0);
  let knownRemoval = browser.load(removalKey);

  function dropWorkInMemory(): void {
    browser.dropUnsavedWork();
    tab.dropUnsavedWork();
    removals.value = removals.peek() + 1;
  }

  /** No tab can reach the storage of another, so each removes the work from its own. */
  function removeTabWork(): void {
    if (knownRemoval === undefined || tab.load(removalKey) === knownRemoval) return;
    for (const key of tabKeys) tab.area.remove(key);
    tab.area.tryWrite(removalKey, knownRemoval);
  }

  /** Returns whether the work was removed since this page last looked. */
  function followRemoval(): boolean {
    const removal = browser.load(removalKey);
    if (removal === undefined || removal === knownRemoval) return false;
    knownRemoval = removal;
    batch(() => {
      removeTabWork();
      dropWorkInMemory();
    });
    return true;
  }

  removeTabWork();
  return {
    browser: browser.area,
    tab: tab.area,
    removals,
    catchUp: () =>
      batch(() => {
        followRemoval();
        browser.notify();
        tab.notify();
      }),
    removeWork: () =>
      batch(() => {
        for (const { area } of [browser, tab]) for (const key of area.keys().filter(isWork)) area.remove(key);
        browser.area.tryWrite(removalKey, newId());
        if (!followRemoval()) dropWorkInMemory();
      }),
  };
}
