/** The only user of the browser's storage. */
import { createStoredData } from './stored-data.ts';

export const storage = createStoredData(
  () => localStorage,
  () => sessionStorage,
);

/** The page catches up when another tab writes, and whenever it may have missed that. */
export function followOtherTabs(): void {
  for (const type of ['storage', 'pageshow', 'focus']) addEventListener(type, storage.catchUp);
  for (const type of ['resume', 'visibilitychange']) document.addEventListener(type, storage.catchUp);
}
