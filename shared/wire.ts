/**
 * What travels between nodes, and the only place where bytes become messages.
 *
 * A frame is one JSON object in one WebSocket message. Whatever arrives is checked here against the schema of its kind,
 * strictly: the decoder never throws, and says whether a frame was malformed or merely of a kind that this version does
 * not know. The oracle's fields travel beside the message; drivers strip them, and protocols never see them.
 */
import { z } from 'zod';
import type { Stamp } from './logical/stamp.ts';
import { count, whole } from './model/schema.ts';
import type { Node } from './node.ts';
import type { ClockLine } from './oracle.ts';
import type { RawTime, TrueTime } from './time.ts';
import { vector } from './wire/event-schema.ts';
import { knownPart } from './wire/known.ts';
import { message, messages } from './wire/messages.ts';
import { clockLine } from './wire/node-events.ts';
import { beyond, furthest, type Roles, type Sender, says, stranger } from './wire/plausible.ts';

export type Frame =
  | {
      readonly type: 'message';
      readonly seq: number;
      readonly stamp: Stamp;
      readonly message: Node['message'];
      /** What the sender's raw clock showed when the frame left it. */
      readonly departed: RawTime;
      readonly oracle: { readonly sentUs: TrueTime };
    }
  /** The oracle's line of the sender's clock, sent whenever it bends. */
  | { readonly type: 'line'; readonly line: ClockLine };

export type Decoded =
  /** `left`: how many fields were left out that only a newer version knows. */
  | { readonly ok: true; readonly frame: Frame; readonly left?: number }
  | { readonly ok: false; readonly reason: 'malformed' | 'unknown_kind'; readonly detail: string };

/** The most bytes of one frame between peers. */
export const largestFrame = 64 * 1024;
const deepest = 6;
/** What is said of a malformed frame may quote it, and frames are long. */
const longestDetail = 200;

export const encode = (frame: Frame): string => JSON.stringify(frame);

/** The text of a message, but for its departure: that is put in last, since it takes time to put the rest into words. */
export function unstamped(frame: Omit<Extract<Frame, { type: 'message' }>, 'departed'>): (departed: RawTime) => string {
  const text = JSON.stringify(frame).slice(1);
  return (departed) => `{"departed":${departed},${text}`;
}

/** `isNewer`: whether the build that sent it speaks a newer version than this one. */
export function decode(text: string, isNewer = false): Decoded {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return { ok: false, reason: 'malformed', detail: 'no JSON' };
  }
  if (nests(value, deepest)) return { ok: false, reason: 'malformed', detail: `nested deeper than ${deepest}` };
  if (namesPrototype(value)) return { ok: false, reason: 'malformed', detail: 'a field is called __proto__' };
  const parsed = frame.safeParse(value);
  if (parsed.success) return { ok: true, frame: parsed.data as Frame };
  const known = isNewer ? knownPart(value, parsed.error.issues) : undefined;
  const again = known && frame.safeParse(known.value);
  if (again?.success === true) return { ok: true, frame: again.data as Frame, left: known?.left ?? 0 };
  const kind = unknownKind(value);
  if (kind !== undefined) return { ok: false, reason: 'unknown_kind', detail: kind };
  const [issue] = parsed.error.issues;
  const detail = issue === undefined ? 'no frame' : `${issue.path.join('.') || 'frame'}: ${issue.message}`;
  return { ok: false, reason: 'malformed', detail: detail.slice(0, longestDetail) };
}

/** Every kind of message, for the code that counts them. */
export const messageKinds = Object.keys(messages) as readonly Node['message']['kind'][];

export { quorumsOf } from './locks/maekawa/quorums.ts';
export { choices, isVariant, whichIsSafe } from './node/switching.ts';
export { furthest, type Roles } from './wire/plausible.ts';
export { common, type Versions, wireVersions } from './wire/version.ts';

const line = z.strictObject({ trueUs: whole, ...clockLine });

const stamp = z.strictObject({
  lamport: count,
  vector,
  hybrid: z.strictObject({ l: whole, c: count }),
});

export const frame = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('message'),
    seq: count,
    stamp,
    message,
    departed: whole,
    oracle: z.strictObject({ sentUs: count }),
  }),
  z.strictObject({ type: z.literal('line'), line }),
]);

/** The kind that a well-formed frame names and this version does not know. */
function unknownKind(value: unknown): string | undefined {
  const type = field(value, 'type');
  if (typeof type !== 'string') return undefined;
  if (!['message', 'line'].includes(type)) return type.slice(0, 64);
  const kind = type === 'message' ? field(field(value, 'message'), 'kind') : undefined;
  return typeof kind === 'string' && !Object.hasOwn(messages, kind) ? kind.slice(0, 64) : undefined;
}

/**
 * Why a frame that is well-formed cannot be true, if it cannot: see `wire/plausible.ts`. `from` is who its sender has proven to be,
 * `wallUs` what the host's wall clock shows, in microseconds since 1970.
 */
export function implausible(frame: Frame, cluster: Roles, from: Sender, wallUs: number): string | undefined {
  const far = beyond(frame, furthest(wallUs));
  if (far !== undefined) return `nobody has counted to ${far}`;
  if (frame.type === 'line') return stranger(line, frame.line, cluster, from);
  if (frame.type !== 'message') return undefined;
  const { kind } = frame.message;
  const role = cluster.get(from.id);
  if (!says(role, kind)) return `a ${role} says no ${kind}`;
  return stranger(stamp, frame.stamp, cluster, from) ?? stranger(messages[kind], frame.message, cluster, from);
}

const field = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;

/** Asks no further down than it must, or a frame of brackets alone would overflow the stack. */
function nests(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((v) => nests(v, levels - 1));
}

/** Schemas of records pass over a field of this name without a word. */
const namesPrototype = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && (Object.hasOwn(value, '__proto__') || Object.values(value).some(namesPrototype));
