/** The browser's storage, in memory. */
import { createStoredData } from '../../../services/web/data/storage/stored-data.ts';

/** Set `isFull` to make it refuse every write. */
export const storageOf = (items = new Map<string, string>()) => ({
  items,
  isFull: false,
  get length() {
    return items.size;
  },
  key: (i: number) => [...items.keys()][i] ?? null,
  getItem: (key: string) => items.get(key) ?? null,
  setItem(key: string, text: string) {
    if (this.isFull) throw new Error('full');
    items.set(key, text);
  },
  removeItem: (key: string) => void items.delete(key),
});

export type MemoryStorage = ReturnType<typeof storageOf>;

/** A page that gets no events, as one in the back/forward cache. */
export const pageOn = (local: MemoryStorage, session = storageOf()) =>
  createStoredData(
    () => local,
    () => session,
  );
