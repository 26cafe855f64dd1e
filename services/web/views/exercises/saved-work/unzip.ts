/** Unpacks a zip file, within limits that keep a small file from occupying the page for minutes. */
import { listZip, type ZipRecord } from '../../../../../shared/simulation/formats/zip.ts';

/** Its message is a clause that names the cause. */
export class Refusal extends Error {}

const zipLimits = { files: 1_000, mebibytes: 16 } as const;
const maxBytes = zipLimits.mebibytes * 2 ** 20;

/** By their paths. */
export type ZipFiles = ReadonlyMap<string, Uint8Array>;

async function unpackAll(zip: Uint8Array): Promise<ZipFiles> {
  const records: ZipRecord[] = [];
  let totalBytes = 0;
  for await (const record of listZip(zip)) {
    if (record.obstacle !== undefined) throw new Refusal(record.obstacle);
    records.push(record);
    totalBytes += Math.max(record.size, record.packedSize);
    if (records.length > zipLimits.files)
      throw new Refusal(`it has more than ${zipLimits.files} files, which is the limit`);
    if (totalBytes > maxBytes)
      throw new Refusal(`its files are larger than ${zipLimits.mebibytes} MiB, which is the limit`);
  }
  const files = new Map<string, Uint8Array>();
  for (const { path, read } of records) files.set(path, await read());
  return files;
}

/** Throws a `Refusal`. */
export async function openZip(file: Blob): Promise<ZipFiles> {
  if (file.size > maxBytes) throw new Refusal(`it is larger than ${zipLimits.mebibytes} MiB, which is the limit`);
  const buffer = await file.arrayBuffer().catch(() => {
    throw new Refusal('the browser cannot read it as a file');
  });
  const zip = new Uint8Array(buffer);
  if (String.fromCharCode(...zip.subarray(0, 2)) !== 'PK') throw new Refusal('it is not a zip file');
  return unpackAll(zip).catch((error: unknown) => {
    throw error instanceof Refusal ? error : new Refusal('it is damaged, or a part of it is missing');
  });
}
