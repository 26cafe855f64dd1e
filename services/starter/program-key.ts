/** The key of a program in the browser's storage and in saved work, such as `bully.python`. This is a stored format. */

export interface ProgramKey {
  /** The key of the assignment. That of a folder is `folder.NAME.HASH`. */
  readonly assignment: string;
  readonly name: string;
  readonly language: 'python' | 'javascript';
}

/** Returns `undefined` for the key of anything but a program. */
export function parseProgramKey(key: string): ProgramKey | undefined {
  const [, assignment, folderName, language] = /^([a-z-]+|folder\.(.+)\.[\da-f]{16})\.(\w+)$/.exec(key) ?? [];
  if (assignment === undefined || (language !== 'python' && language !== 'javascript')) return undefined;
  return { assignment, name: folderName ?? assignment, language };
}

/** Whether the key is that of a lecturer's assignment, or of a program for one. */
export const isFromFolder = (key: string): boolean => key.startsWith('folder.');
