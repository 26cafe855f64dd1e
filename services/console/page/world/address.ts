/**
 * A whole run in an address: what was run and what was done to it, compressed, with the digest of what came out. Behind the `#`, which no
 * server ever sees, and of a size that every messenger takes.
 */
import type { Experiment } from './experiment.ts';

export interface Shared extends Experiment {
  /** Of the run as the person who shares it saw it. */
  readonly digest?: string | undefined;
}

const version = '1.';
/** Longer addresses are cut off by some that pass them on: such a run is shared as a file. */
export const longestAddress = 2_000;

export async function packed(shared: Shared): Promise<string> {
  const bytes = await through(new Blob([JSON.stringify(shared)]), new CompressionStream('deflate-raw'));
  const text = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return version + text.replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** `undefined` for what is no run of this version. */
export async function unpacked(text: string): Promise<Shared | undefined> {
  if (!text.startsWith(version)) return undefined;
  try {
    const bytes = Uint8Array.from(atob(text.slice(version.length).replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
    return sharedIn(new TextDecoder().decode(await through(new Blob([bytes]), new DecompressionStream('deflate-raw'))));
  } catch {
    return undefined;
  }
}

/** A run as a file has it. */
export function sharedIn(text: string): Shared | undefined {
  try {
    const shared = JSON.parse(text) as Shared | null;
    return isShared(shared) ? shared : undefined;
  } catch {
    return undefined;
  }
}

const isShared = (value: Partial<Shared> | null): value is Shared =>
  (typeof value?.scenario === 'string' || typeof value?.scenario === 'object') &&
  Array.isArray(value.edits) &&
  value.edits.every((line) => typeof line === 'string');

const through = async (blob: Blob, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> =>
  new Uint8Array(
    await new Response(
      blob.stream().pipeThrough(stream as unknown as ReadableWritablePair<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>),
    ).arrayBuffer(),
  );
