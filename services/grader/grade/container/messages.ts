/**
 * The lines of JSON between `grade` and the checker in a container. Nothing is mounted, so the container sees no file of
 * the lecturer's, and Docker need not share any folder. Paths are relative to the job's folder, with forward slashes.
 */
import type { Job, Update } from '../check-copy.ts';

/** The files come first, and the job is the last line. The end of the input aborts the check. */
export type Request =
  | { readonly type: 'folder'; readonly path: string }
  | { readonly type: 'link'; readonly path: string; readonly target: string }
  /** The next part of a file. */
  | { readonly type: 'file'; readonly path: string; readonly base64: string }
  | ({ readonly type: 'job'; readonly jobs: number } & Omit<Job, 'folder'>);

/** The first reply is empty, and shows that the container has started. */
export type Reply = Update;

export const formatLine = (message: Request | Reply): string => `${JSON.stringify(message)}\n`;
