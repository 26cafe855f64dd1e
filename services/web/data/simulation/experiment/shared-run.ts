/**
 * The shared URL and the saved run: two encodings of an experiment (a run that is simulated in the browser).
 * docs/reference/formats.md describes both. In a URL, the experiment is in the fragment, which no server sees.
 */

import { parseJson } from '../../../../../shared/core/json.ts';
import { release } from '../../../../../shared/core/release.ts';
import {
  groupDigits,
  isNestedTooDeeply,
  maxNesting,
  maxRunEdits,
  maxRunLength,
  maxRunNodes,
} from '../../../../../shared/formats/limits.ts';
import { compressForUrl, decompressFromUrl } from '../../../../../shared/formats/url-data.ts';
import { savedRunFormat, versionError } from '../../../../../shared/formats/version.ts';
import type { Experiment } from './experiment.ts';
import { withoutParsedFile } from './file-scenario.ts';

/** The version of Lockstep that ran the experiment when it was shared, and the digest (hash) of the run's history. */
export interface Provenance {
  readonly release: string;
  readonly digest?: string | undefined;
}

export interface SharedRun extends Experiment {
  readonly recorded?: Provenance | undefined;
}

export type SharedRunResult =
  { readonly ok: true; readonly shared: SharedRun } | { readonly ok: false; readonly error: string };

/** Some chat programs cut off longer URLs, so a longer run is shared as a file. */
export const maxUrlLength = 2_000;
/** The only release that wrote format version 1. */
const releaseOfVersion1 = '0.1.0';

const damaged: SharedRunResult = {
  ok: false,
  error: 'This URL is damaged: it holds no run that Lockstep can read. It may have been cut off: copy all of it.',
};

const tooLong = `this run is longer than ${groupDigits(maxRunLength)} characters, the limit for a run.`;
const rejectUrl = (error: string): SharedRunResult => ({ ok: false, error: `Cannot open this URL: ${error}` });

/** The built-in scenarios that have changed since format version 2, as scenario files of what they were. */
const earlierScenarios: ReadonlyMap<unknown, string> = new Map([
  [
    'majority-gate',
    `lockstep: 2
name: majority-gate
title: No two of the three clocks agree, so the round adjusts no clock. This run ends before the next round.
nodes: { kmc: { id: 1 }, mit: { id: 2 }, master: { id: 5 } }
tuning: { berkeley: { discipline: offset, average: gamma } }
delay: constant:0s
span: 5s
timeline: [4s step kmc 0.5s, 4s step mit 1s]
expect: { verdicts: { clock.bound: expected-violation, clock.monotonic: at-risk } }
`,
  ],
]);

/** Returns the value of `run=` in a URL. */
export const encodeSharedRun = async (shared: SharedRun): Promise<string> =>
  `${savedRunFormat.version}.${await compressForUrl(JSON.stringify(withoutParsedFile(shared)))}`;

export async function decodeSharedRun(text: string): Promise<SharedRunResult> {
  const [, digits, body = ''] = /^(\d+)\.(.*)$/s.exec(text) ?? [];
  if (digits === undefined) return damaged;
  const error = versionError(savedRunFormat, Number(digits));
  if (error !== undefined) return rejectUrl(error);
  if (body.length > maxRunLength) return rejectUrl(tooLong);
  try {
    const json = await decompressFromUrl(body, maxRunLength);
    if (json === undefined) return rejectUrl(tooLong);
    const shared = migrate(JSON.parse(json), Number(digits));
    if (shared === undefined) return damaged;
    const excess = limitError(shared);
    return excess === undefined ? { ok: true, shared } : rejectUrl(excess);
  } catch {
    return damaged;
  }
}

function limitError(shared: SharedRun): string | undefined {
  const { scenario, edits } = shared;
  const nodes =
    typeof scenario === 'object' && 'nodes' in scenario && Array.isArray(scenario.nodes) ? scenario.nodes.length : 0;
  if (nodes > maxRunNodes) return `this run has ${groupDigits(nodes)} nodes, and the limit is ${maxRunNodes}.`;
  if (edits.length > maxRunEdits)
    return `this run has ${groupDigits(edits.length)} edits, and the limit is ${groupDigits(maxRunEdits)}.`;
  return isNestedTooDeeply(shared) ? `this run is nested more than ${maxNesting} levels deep.` : undefined;
}

export const writeSavedRun = (shared: SharedRun): string =>
  JSON.stringify({ format: savedRunFormat.id, version: savedRunFormat.version, ...withoutParsedFile(shared) });

/** If a file is too long to parse, this pattern tells whether it is a saved run and not a history. */
const startOfSavedRun = /^\s*\{\s*"(?:format"\s*:\s*"lockstep-run|scenario|edits)"/;

/** `undefined` if the text is not a saved run at all: it may be a history. */
export function readSavedRun(text: string, source: string): SharedRunResult | undefined {
  if (text.length > maxRunLength)
    return startOfSavedRun.test(text.slice(0, 200)) ? { ok: false, error: `${source}: ${tooLong}` } : undefined;
  const value = parseJson(text) as { readonly format?: unknown; readonly version?: unknown } | null | undefined;
  const isMarked = value?.format === savedRunFormat.id;
  const version = isMarked ? value?.version : 1;
  const error = versionError(savedRunFormat, version);
  if (error !== undefined) return { ok: false, error: `${source}: ${error}` };
  const shared = migrate(value, version as number);
  const excess = shared && limitError(shared);
  if (excess !== undefined) return { ok: false, error: `${source}: ${excess}` };
  if (shared !== undefined) return { ok: true, shared };
  return isMarked
    ? { ok: false, error: `${source}: a saved run needs a "scenario" and a list of "edits".` }
    : undefined;
}

/**
 * Converts a run of any format version to the current version. In version 1, the digest also covered the English text
 * of events. Such a digest cannot be compared with a current digest, so it is dropped.
 */
function migrate(value: unknown, version: number): SharedRun | undefined {
  if (!isExperiment(value)) return undefined;
  const { scenario, seed, instead, spanS, edits, recorded } = value;
  const provenance =
    version === 1 ? { release: releaseOfVersion1 } : typeof recorded?.release === 'string' ? recorded : undefined;
  const file = version < 3 ? earlierScenarios.get(scenario) : undefined;
  return {
    scenario: file === undefined ? scenario : { file },
    ...(seed === undefined ? {} : { seed }),
    ...(instead && { instead }),
    ...(Number.isSafeInteger(spanS) && { spanS }),
    edits,
    ...(provenance && { recorded: provenance }),
  };
}

function isExperiment(value: unknown): value is SharedRun {
  const { scenario, edits } = (value ?? {}) as Partial<SharedRun>;
  const hasScenario = typeof scenario === 'string' || (typeof scenario === 'object' && scenario !== null);
  return hasScenario && Array.isArray(edits) && edits.every((line) => typeof line === 'string');
}

export const provenanceOf = (digest: string): Provenance => ({ release, digest });

/**
 * Compares the run that just finished with the shared one. Returns `undefined` if they are the same. Another version
 * may give a different history, which is not an error.
 */
export function compareWithRecorded(
  recorded: Provenance,
  digest: string,
): { readonly text: string; readonly isWarning: boolean } | undefined {
  if (recorded.digest === digest) return undefined;
  if (recorded.release !== release)
    return { text: `recorded with ${recorded.release}, run with this version`, isWarning: false };
  return { text: 'not the same run as the one that was shared', isWarning: true };
}
