/**
 * The URL that carries an assignment: `#view=code&assignment=VERSION.DATA`. docs/reference/formats.md describes it. The
 * data is in the fragment, which no server sees.
 */
import { groupDigits, maxAssignmentJsonLength, maxAssignmentUrlLength } from '../../../../shared/formats/limits.ts';
import { compressForUrl, decompressFromUrl } from '../../../../shared/formats/url-data.ts';
import { assignmentUrlFormat, versionError } from '../../../../shared/formats/version.ts';
import { type Opened, type OpenResult, openFolder } from './opened.ts';

/** No assignment of Lockstep has a name that starts with a digit. */
export const isEncodedAssignment = (text: string): boolean => /^\d/.test(text);

/** Returns the value of `assignment=`, or `undefined` if the assignment is too large for a URL. */
export async function encodeAssignment({ studentsCopy = new Map() }: Opened): Promise<string | undefined> {
  const json = JSON.stringify({ files: Object.fromEntries(studentsCopy) });
  const data = await compressForUrl(json);
  const fits = data.length <= maxAssignmentUrlLength && json.length <= maxAssignmentJsonLength;
  return fits ? `${assignmentUrlFormat.version}.${data}` : undefined;
}

const reject = (reason: string): OpenResult => ({ ok: false, error: `Cannot open this URL: ${reason}` });
const damaged = reject('its assignment is damaged. The URL may have been cut off: copy all of it.');
const tooLong = (limit: number): OpenResult =>
  reject(`its assignment is longer than ${groupDigits(limit)} characters, which is the limit.`);

export async function decodeAssignment(text: string): Promise<OpenResult> {
  const [, digits, data = ''] = /^(\d+)\.(.*)$/s.exec(text) ?? [];
  if (digits === undefined) return damaged;
  const error = versionError(assignmentUrlFormat, Number(digits));
  if (error !== undefined) return reject(error);
  if (data.length > maxAssignmentUrlLength) return tooLong(maxAssignmentUrlLength);
  let files: readonly [string, unknown][];
  try {
    const json = await decompressFromUrl(data, maxAssignmentJsonLength);
    if (json === undefined) return tooLong(maxAssignmentJsonLength);
    files = Object.entries(JSON.parse(json).files);
  } catch {
    return damaged;
  }
  if (!files.every((file): file is [string, string] => typeof file[1] === 'string')) return damaged;
  const result = openFolder(new Map(files));
  if (!result.ok) return reject(`its assignment has a mistake.\n${result.error}`);
  // A URL is for students, and the warnings are for the lecturer.
  return { ok: true, opened: { ...result.opened, warnings: [] } };
}
