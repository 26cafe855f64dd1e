/** Reads and writes zip files. This build of zip.js uses the platform's own Deflate, and no WebAssembly. */
import {
  type Entry,
  Reader,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipReader,
  ZipWriter,
} from '@zip.js/zip.js/lib/zip-core-custom.js';

/** By their paths. */
export type Files = Readonly<Record<string, Uint8Array>>;

/** A zip file that is too large to hold in memory. */
export interface LargeFile {
  readonly size: number;
  readUint8Array(offset: number, length: number): Promise<Uint8Array>;
}

export interface ZipRecord {
  /** With `/` between its parts, and at the end for a folder. It may be absolute, and it may have `..`. */
  readonly path: string;
  /** Whether the path was read in the zip format's own code page, 437, because it is not UTF-8. */
  readonly isPathInDoubt: boolean;
  readonly size: number;
  readonly packedSize: number;
  /** The type and the permissions, as on Unix. */
  readonly mode: number;
  /** Why it cannot be read, as a clause. */
  readonly obstacle: string | undefined;
  /** Rejects as soon as there are more than `size` bytes, and if the checksum is wrong. */
  read(): Promise<Uint8Array>;
}

const methods = { stored: 0, deflate: 8 } as const;

function findObstacle({ encrypted, compressionMethod }: Entry): string | undefined {
  if (encrypted) return 'it is encrypted with a password';
  if (compressionMethod === methods.stored || compressionMethod === methods.deflate) return undefined;
  return 'it is compressed with another method than Deflate';
}

/**
 * Windows PowerShell separates folders with backslashes. But in an Asian code page, the second byte of a letter can be
 * that of a backslash, and two students must not get one folder.
 */
const pathOf = ({ filename, filenameUTF8 }: Entry): string =>
  (filenameUTF8 ? filename : filename.replaceAll(/(?<=\P{ASCII})\\/gu, '_')).replaceAll('\\', '/');

async function unpack(entry: Entry): Promise<Uint8Array> {
  if (!entry.directory) return entry.getData(new Uint8ArrayWriter());
  if (entry.uncompressedSize > 0) throw new Error('a file is marked as a folder');
  return new Uint8Array();
}

/** Unpacks nothing. Throws if the list of the files is damaged. */
export async function* listZip(zip: Uint8Array | LargeFile): AsyncGenerator<ZipRecord> {
  const source = zip instanceof Uint8Array ? new Uint8ArrayReader(zip) : Object.assign(new Reader(zip), zip);
  const reader = new ZipReader(source, {
    useWebWorkers: false,
    checkCrc32: true,
    checkLocalFilename: true,
    // One student's bad path must not cost the whole class.
    filenameValidation: 'tolerant',
  });
  for await (const entry of reader.getEntriesGenerator())
    yield {
      path: pathOf(entry),
      isPathInDoubt: !entry.filenameUTF8 && /\P{ASCII}/u.test(entry.filename),
      size: entry.uncompressedSize,
      packedSize: entry.compressedSize,
      mode: entry.externalFileAttributes >>> 16,
      obstacle: findObstacle(entry),
      read: () => unpack(entry),
    };
}

export async function writeZip(files: Files): Promise<Uint8Array<ArrayBuffer>> {
  // Without data descriptors, a program that reads the file from its start knows each size in advance.
  const writer = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, dataDescriptor: false });
  for (const [path, bytes] of Object.entries(files)) await writer.add(path, new Uint8ArrayReader(bytes));
  return writer.close();
}
