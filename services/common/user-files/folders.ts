import { sep } from 'node:path';

/** Both paths must be real paths. A folder is inside itself. */
export const isInside = (folder: string, path: string): boolean =>
  path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
