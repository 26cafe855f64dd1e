/**
 * Lists a zip file, and unpacks only the files that are asked for, so that a bad or large file costs no other. Limits
 * keep a small zip file from occupying the page for minutes.
 */
import { formatCount } from '../../../../shared/core/text/plural.ts';
import { listZip, type ZipRecord } from '../../../../shared/formats/zip.ts';
import type { FileProblem } from './zip-writer.ts';

/** Nothing is opened. Its message is a clause that names the cause. */
export class Refusal extends Error {
  readonly problems: readonly FileProblem[];

  constructor(message: string, problems: readonly FileProblem[] = []) {
    super(message);
    this.problems = problems;
  }
}

const zipLimits = { listed: 10_000, unpacked: 1_000, mebibytes: 16 } as const;
const maxBytes = zipLimits.mebibytes * 2 ** 20;

/** What may still be unpacked. A zip file shares it with those inside it. */
export interface Allowance {
  files: number;
  bytes: number;
}

export const createAllowance = (): Allowance => ({ files: zipLimits.unpacked, bytes: maxBytes });

/** `refused` is a clause that names the cause. */
export type Unpacked = Uint8Array | { readonly refused: string };

/** The function that unpacks each file, by its path. */
export type ZipFiles = ReadonlyMap<string, () => Promise<Unpacked>>;

async function unpack({ obstacle, size, packedSize, read }: ZipRecord, allowance: Allowance): Promise<Unpacked> {
  const bytes = Math.max(size, packedSize);
  if (obstacle !== undefined) return { refused: obstacle };
  if (bytes > allowance.bytes) return { refused: `saved work may have at most ${zipLimits.mebibytes} MiB` };
  if (allowance.files === 0) return { refused: `saved work may have at most ${formatCount(zipLimits.unpacked)} files` };
  allowance.bytes -= bytes;
  allowance.files -= 1;
  return read().catch(() => ({ refused: 'it is damaged' }));
}

/** Throws a `Refusal` if the zip file's own list of its files cannot be read. */
export async function openZip(file: Blob, allowance: Allowance): Promise<ZipFiles> {
  async function readUint8Array(offset: number, length: number): Promise<Uint8Array> {
    const buffer = await file
      .slice(offset, offset + length)
      .arrayBuffer()
      .catch(() => {
        throw new Refusal('the browser cannot read it as a file');
      });
    return new Uint8Array(buffer);
  }
  if (String.fromCharCode(...(await readUint8Array(0, 2))) !== 'PK') throw new Refusal('it is not a zip file');
  const files = new Map<string, () => Promise<Unpacked>>();
  let count = 0;
  try {
    for await (const record of listZip({ size: file.size, readUint8Array })) {
      count += 1;
      if (count > zipLimits.listed)
        throw new Refusal(`it has more than ${formatCount(zipLimits.listed)} files, which is the limit`);
      if (!record.path.endsWith('/')) files.set(record.path, () => unpack(record, allowance));
    }
  } catch (error) {
    throw error instanceof Refusal ? error : new Refusal('it is damaged, or a part of it is missing');
  }
  return files;
}
