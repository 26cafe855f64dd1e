/** What `grade` uses in place of `openOutput`. It replaces a file of any kind. */
import { reasonOf, usageFailure } from '../failure.ts';
import { locateOutputFolder, openOutput } from '../output.ts';
import { findRealFile } from '../real-path.ts';

export const locateReportFolder = locateOutputFolder;

export function locateReportFile(path: string, submitted: string): string {
  try {
    return findRealFile(path, submitted);
  } catch (error) {
    throw usageFailure(`${path} cannot be written: ${reasonOf(error)}`);
  }
}

/** `path` is a real path. A link in its place is replaced. */
export function writeReportFile(path: string, content: string | Uint8Array): void {
  openOutput(path, { noun: 'a report', matches: () => true }, { submitted: path, realPath: path }).write([content]);
}
