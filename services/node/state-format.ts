/**
 * The format of `node.json`: its schema, its versions and its only reader.
 *
 * From version 3 on, a file has a marker (the keys `format` and `version`), and may have the key `program`. Version 1
 * (commit 0913cc4) and version 2 (release 0.1.0, which adds `frequency`) have no marker. The reader checks the marker
 * first, because it must not mistake a file of a later version for a damaged one.
 */

import { z } from 'zod';
import { parseJson } from '../../shared/core/json.ts';
import { findImplausibleNumber, maxPlausibleNumber } from '../../shared/runtime/wire/plausible.ts';

const format = 'lockstep-state';
/** The version that this build writes, and the newest that it reads. */
export const stateVersion = 3;

const term = z.strictObject({ number: z.int().min(0), node: z.int().min(0).max(9_999), incarnation: z.int().min(0) });
const register = z.strictObject({
  value: z.int().min(0),
  generation: z.int().min(0),
  highest: z.strictObject({ term, count: z.int().min(0) }).nullable(),
});

const version1 = z.strictObject({
  incarnation: z.int().min(0),
  oscillator: z.strictObject({
    bootId: z.string(),
    began: z.int().min(0),
    offset: z.int(),
    drift: z.number(),
    wander: z.number(),
    seed: z.int(),
  }),
  term: term.nullable().default(null),
  register: register.optional(),
});
/** `frequency` corrects the rate of the oscillator (the raw clock), in parts per million. */
const version2 = version1.extend({ frequency: z.number().min(-1_000).max(1_000) });
/** `program` is the value that a user's program has stored: any JSON. */
const content = version2.extend({ program: z.unknown().optional() });
const version3 = content.extend({ format: z.literal(format), version: z.literal(3) });

/** The content of a state file, without its marker. */
export type NodeState = z.infer<typeof content>;

/** Every version, each with its migration to `NodeState`. The schemas are strict, so a file fits at most one. */
const anyVersion: z.ZodType<NodeState> = z.union([
  version3.transform(({ format: _format, version: _version, ...state }) => state),
  version2,
  version1.transform((state) => ({ ...state, frequency: 0 })),
]);
const laterMarker = z.object({ format: z.literal(format), version: z.int().gt(stateVersion) });

export type ParsedState =
  | { readonly kind: 'state'; readonly state: NodeState }
  | { readonly kind: 'later-version'; readonly version: number }
  | { readonly kind: 'unreadable' };

/**
 * Reads a state file of any version. `wallUs` is the host's wall clock. The largest plausible number is computed from
 * it, as for messages from peers, and a file with a larger number is unreadable.
 */
export function parseState(text: string, wallUs: number): ParsedState {
  const value = parseJson(text);
  const later = laterMarker.safeParse(value).data;
  if (later !== undefined) return { kind: 'later-version', version: later.version };
  const state = anyVersion.safeParse(value).data;
  return state === undefined ||
    findImplausibleNumber({ ...state, program: null }, maxPlausibleNumber(wallUs)) !== undefined
    ? { kind: 'unreadable' }
    : { kind: 'state', state };
}

export const serializeState = (state: NodeState): string => JSON.stringify({ format, version: stateVersion, ...state });
