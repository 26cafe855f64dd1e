/** The only user of the browser's storage. */
import { createStoredData } from './stored-data.ts';

export const storage = createStoredData(
  () => localStorage,
  () => sessionStorage,
);

for (const type of ['storage', 'pageshow', 'focus']) addEventListener(type, storage.catchUp);
for (const type of ['resume', 'visibilitychange']) document.addEventListener(type, storage.catchUp);
