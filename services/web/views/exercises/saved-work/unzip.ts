/**
 * Lists and unpacks the files of a zip file. fflate's own reader ignores checksums and trusts the stated sizes, so a
 * damaged program would replace a sound one, and a small file could keep the page busy for minutes.
 */
import { gzipSync, Inflate, strFromU8 } from 'fflate';

/** Its message is a clause that names the cause. */
export class Refusal extends Error {}

const zipLimits = { files: 1_000, mebibytes: 16 } as const;
const maxBytes = zipLimits.mebibytes * 2 ** 20;

const localSignature = 0x04034b50;
const directorySignature = 0x02014b50;
const endSignature = 0x06054b50;
/** DEFLATE expands a piece of this size to 4 MiB at most. */
const pieceBytes = 4_096;
/** A block without compression has at most 64 KiB, and gives its output at its end. */
const maxSilentBytes = 2 ** 17;

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** A gzip file ends with the same checksum, and then the size. */
const checksumOf = (bytes: Uint8Array): number => viewOf(gzipSync(bytes, { level: 0 }).subarray(-8)).getUint32(0, true);

function requireSound(isSound: boolean): void {
  if (!isSound) throw new RangeError('inconsistent zip file');
}

/** Reading past the end of the bytes, and an error of fflate, both mean damage. */
function refuseDamage<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw error instanceof Refusal ? error : new Refusal('it is damaged, or a part of it is missing');
  }
}

function inflate(packed: Uint8Array, size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  let length = 0;
  let silentBytes = 0;
  const stream = new Inflate((piece) => {
    bytes.set(piece, length);
    length += piece.length;
    silentBytes = piece.length === 0 ? silentBytes + pieceBytes : 0;
  });
  // After the end of the stream, fflate would copy all further input again with each piece.
  for (let at = 0; at < packed.length && silentBytes <= maxSilentBytes; at += pieceBytes)
    stream.push(packed.subarray(at, at + pieceBytes), at + pieceBytes >= packed.length);
  return bytes;
}

/** For each path, the function that unpacks the file. */
export type ZipFiles = ReadonlyMap<string, () => Uint8Array>;

function readDirectory(zip: Uint8Array): ZipFiles {
  const view = viewOf(zip);
  const short = (at: number) => view.getUint16(at, true);
  const long = (at: number) => view.getUint32(at, true);
  const textAt = (at: number, length: number): string => strFromU8(zip.subarray(at, at + length));
  let end = zip.length - 22;
  while (long(end) !== endSignature) end -= 1;
  const field = (at: number): number => {
    if (long(at) === 0xffffffff) throw new Refusal('it has the format ZIP64, which Lockstep does not read');
    return long(at);
  };
  const count = short(end + 10);
  if (count > zipLimits.files) throw new Refusal(`it has ${count} files, and the limit is ${zipLimits.files}`);

  const files = new Map<string, () => Uint8Array>();
  let at = field(end + 16);
  let totalBytes = 0;
  for (let i = 0; i < count; i += 1) {
    const flags = short(at + 8);
    const method = short(at + 10);
    const checksum = long(at + 16);
    const packedSize = field(at + 20);
    const size = field(at + 24);
    const local = field(at + 42);
    const path = textAt(at + 46, short(at + 28));
    requireSound(long(at) === directorySignature && long(local) === localSignature);
    requireSound(path === textAt(local + 30, short(local + 26)));
    totalBytes += Math.max(size, packedSize);
    if (totalBytes > maxBytes)
      throw new Refusal(`its files are larger than ${zipLimits.mebibytes} MiB, which is the limit`);
    const start = local + 30 + short(local + 26) + short(local + 28);
    // Windows PowerShell writes paths with backslashes.
    files.set(path.replaceAll('\\', '/'), () =>
      refuseDamage(() => {
        if (flags & 1) throw new Refusal('it has a password');
        if (method !== 0 && method !== 8) throw new Refusal('it is packed with another method than Deflate');
        const packed = zip.subarray(start, start + packedSize);
        const bytes = method === 0 ? packed : inflate(packed, size);
        requireSound(checksumOf(bytes) === checksum);
        return bytes;
      }),
    );
    at += 46 + short(at + 28) + short(at + 30) + short(at + 32);
  }
  requireSound(at === long(end + 16) + long(end + 12));
  return files;
}

/** This, and unpacking a file, throw a `Refusal`. */
export async function openZip(file: Blob): Promise<ZipFiles> {
  if (file.size > maxBytes) throw new Refusal(`it is larger than ${zipLimits.mebibytes} MiB, which is the limit`);
  const buffer = await file.arrayBuffer().catch(() => {
    throw new Refusal('the browser cannot read it as a file');
  });
  const zip = new Uint8Array(buffer);
  if (strFromU8(zip.subarray(0, 2)) !== 'PK') throw new Refusal('it is not a zip file');
  return refuseDamage(() => readDirectory(zip));
}
