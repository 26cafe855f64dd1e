/**
 * The shared URL and the saved run: two encodings of what was run and what was done to it. docs/reference/formats.md describes both. The
 * run is in the URL's fragment, which no server sees.
 */
import { savedRunFormat, versionError } from '../../../../shared/formats/version.ts';
import { release } from '../release.ts';
import type { Experiment } from './experiment.ts';

/** Which version played the run when it was shared, and with what result. */
export interface Provenance {
  readonly release: string;
  readonly digest?: string | undefined;
}

export interface Shared extends Experiment {
  readonly recorded?: Provenance | undefined;
}

export type SharedRead = { readonly ok: true; readonly shared: Shared } | { readonly ok: false; readonly error: string };

/** Some messengers cut off longer URLs, so a longer run is shared as a file. */
export const longestAddress = 2_000;
/** The only release that wrote format version 1. */
const releaseOfVersion1 = '0.1.0';

const damaged: SharedRead = { ok: false, error: 'This URL holds no run that Lockstep can read. It may have been cut off: copy all of it.' };

/** The value of `run=` in a URL. */
export async function packed(shared: Shared): Promise<string> {
  const bytes = await through(new Blob([JSON.stringify(shared)]), new CompressionStream('deflate-raw'));
  const text = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return `${savedRunFormat.version}.${text.replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')}`;
}

export async function unpacked(text: string): Promise<SharedRead> {
  const [, digits, body = ''] = /^(\d+)\.(.*)$/s.exec(text) ?? [];
  if (digits === undefined) return damaged;
  const error = versionError(savedRunFormat, Number(digits));
  if (error !== undefined) return { ok: false, error: `Cannot open this URL: ${error}` };
  try {
    const bytes = Uint8Array.from(atob(body.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
    const shared = migrate(
      JSON.parse(new TextDecoder().decode(await through(new Blob([bytes]), new DecompressionStream('deflate-raw')))),
      Number(digits),
    );
    return shared === undefined ? damaged : { ok: true, shared };
  } catch {
    return damaged;
  }
}

export const writeSavedRun = (shared: Shared): string => JSON.stringify({ format: savedRunFormat.id, version: savedRunFormat.version, ...shared });

/** `undefined` if the text is not a saved run at all: it may be a history. */
export function readSavedRun(text: string, source: string): SharedRead | undefined {
  let value: { readonly format?: unknown; readonly version?: unknown } | null;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  const isMarked = value?.format === savedRunFormat.id;
  const version = isMarked ? value?.version : 1;
  const error = versionError(savedRunFormat, version);
  if (error !== undefined) return { ok: false, error: `${source}: ${error}` };
  const shared = migrate(value, version as number);
  if (shared !== undefined) return { ok: true, shared };
  return isMarked ? { ok: false, error: `${source}: a saved run needs a "scenario" and a list of "edits".` } : undefined;
}

/** A version 1 digest also covered the English text of events, so it cannot be compared with today's and is dropped. */
function migrate(value: unknown, version: number): Shared | undefined {
  if (!isExperiment(value)) return undefined;
  const { scenario, seed, instead, edits, recorded } = value;
  const provenance = version === 1 ? { release: releaseOfVersion1 } : typeof recorded?.release === 'string' ? recorded : undefined;
  return { scenario, ...(seed === undefined ? {} : { seed }), ...(instead && { instead }), edits, ...(provenance && { recorded: provenance }) };
}

function isExperiment(value: unknown): value is Shared {
  const { scenario, edits } = (value ?? {}) as Partial<Shared>;
  const hasScenario = typeof scenario === 'string' || (typeof scenario === 'object' && scenario !== null);
  return hasScenario && Array.isArray(edits) && edits.every((line) => typeof line === 'string');
}

export const provenanceOf = (digest: string): Provenance => ({ release, digest });

/** How the run that was just played relates to the shared one. Another version may play it differently, which is not an error. */
export function compareWithRecorded(recorded: Provenance, digest: string): { readonly text: string; readonly isWarning: boolean } {
  if (recorded.digest === digest) return { text: 'the same run', isWarning: false };
  if (recorded.release !== release) return { text: `recorded with ${recorded.release}, played with this version`, isWarning: false };
  return { text: 'not the same run as the one that was shared', isWarning: true };
}

const through = async (blob: Blob, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> =>
  new Uint8Array(
    await new Response(
      blob.stream().pipeThrough(stream as unknown as ReadableWritablePair<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>),
    ).arrayBuffer(),
  );
