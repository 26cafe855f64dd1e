/** The zip file of reports that goes back to Moodle or Canvas. */
import { decodeText } from '../../../shared/simulation/formats/text.ts';
import { type Files, listZip, writeZip } from '../../../shared/simulation/formats/zip.ts';
import { fileKinds } from '../file-kinds.ts';
import { isZipName } from './file-names.ts';

/** The content of the file `name`. Canvas gets a report in a zip file of its own, if the student has submitted one. */
export const packReport = async (name: string, report: string): Promise<Uint8Array> =>
  isZipName(name) ? writeZip({ 'feedback.txt': Buffer.from(report) }) : Buffer.from(report);

/** Returns `undefined` if the zip file is damaged, or has anything but reports. */
export async function readFeedback(zip: Uint8Array): Promise<Files | undefined> {
  const files: Record<string, Uint8Array> = {};
  try {
    for await (const { path, read } of listZip(zip)) {
      const bytes = await read();
      const isReport = isZipName(path)
        ? (await readFeedback(bytes)) !== undefined
        : fileKinds.studentReport.matches(decodeText(bytes.subarray(0, 1_000)));
      if (!isReport) return undefined;
      files[path] = bytes;
    }
    return files;
  } catch {
    return undefined;
  }
}
