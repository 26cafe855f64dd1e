/**
 * Decodes stored text files by their byte order mark, or as UTF-8 if they have none. PowerShell's `>` writes UTF-16.
 */

const encodingOf = ([first, second]: Uint8Array): string =>
  first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';

export const decodeText = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);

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
    decoder ??= new TextDecoder(encodingOf(chunk));
    const lines = decoder.decode(chunk, { stream: true }).split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop() ?? '';
    yield* lines;
    if (unfinished.length > maxLength) break;
  }
  unfinished += decoder?.decode() ?? '';
  if (unfinished !== '') yield unfinished;
}
