/** Turns the bytes of a file into text. A file is UTF-8, unless its byte order mark says that it is UTF-16. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** Stands for a stray byte: one that is not valid in the file's encoding, such as an accent of Windows-1252. */
export const replacementCharacter = '\uFFFD';

/** A stray byte becomes `replacementCharacter`. The caller decides whether it matters. */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes);

/** For text that must go on despite its stray bytes. An underscore is valid in a name, a comment and a string. */
export const maskStrayBytes = (text: string): string => text.replaceAll(replacementCharacter, '_');

const createDecoder = (start: Uint8Array, fatal = false): InstanceType<typeof TextDecoder> =>
  new TextDecoder(getBOMEncoding(start) ?? 'utf-8', { fatal });

/** The text does not tell this, because a valid file may have a `replacementCharacter` of its own. */
export function hasStrayBytes(bytes: Uint8Array): boolean {
  try {
    createDecoder(bytes, true).decode(bytes);
    return false;
  } catch {
    return true;
  }
}

/**
 * Like `decodeText`, but a line with a stray byte is read as Windows-1252, in which old editors on Windows save. Such an
 * editor leaves the UTF-8 of the other lines as it is.
 */
export function decodeWindowsText(bytes: Uint8Array): string {
  if (!hasStrayBytes(bytes) || getBOMEncoding(bytes)?.startsWith('utf-16')) return decodeText(bytes);
  const windows = new TextDecoder('windows-1252');
  let text = '';
  for (let start = getBOMEncoding(bytes) === null ? 0 : 3; start < bytes.length; ) {
    const end = bytes.indexOf(0x0a, start) + 1 || bytes.length;
    const line = bytes.subarray(start, end);
    const asUtf8 = decodeText(line);
    text += asUtf8.includes(replacementCharacter) ? windows.decode(line) : asUtf8;
    start = end;
  }
  return text;
}

/** Follows the name of a file, and perhaps a line. */
export const notUtf8 = 'this text is not UTF-8. Open the file in an editor, and save it with the encoding UTF-8';

/**
 * Decodes a file chunk by chunk, and yields its lines without their newline. The first chunk must hold the whole byte
 * order mark. A line that is longer than `maxLength` may never end, so it is the last line, and is cut somewhere beyond
 * that length.
 */
export function* decodeLines(
  chunks: Iterable<Uint8Array>,
  maxLength: number = Number.POSITIVE_INFINITY,
): Generator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let unfinished = '';
  for (const chunk of chunks) {
    decoder ??= createDecoder(chunk);
    const lines = decoder.decode(chunk, { stream: true }).split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop() ?? '';
    yield* lines;
    if (unfinished.length > maxLength) break;
  }
  unfinished += decoder?.decode() ?? '';
  if (unfinished !== '') yield unfinished;
}
