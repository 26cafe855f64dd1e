/** The browser's storage, in memory. */
import { createStoredData } from '../../../services/web/data/storage/stored-data.ts';

/** Set `isFull` to make it refuse every write. */
export const storageOf = (items = new Map()) => ({
  items,
  isFull: false,
  get length() {
    return items.size;
  },
  key: (i) => [...items.keys()][i],
  getItem: (key) => items.get(key) ?? null,
  setItem(key, text) {
    if (this.isFull) throw new Error('full');
    items.set(key, text);
  },
  removeItem: (key) => void items.delete(key),
});

/** A page that gets no events, as one in the back/forward cache. */
export const pageOn = (local, session = storageOf()) =>
  createStoredData(
    () => local,
    () => session,
  );
