/**
 * Encodes and decodes the frames between nodes. This is the only place where bytes become messages.
 *
 * A frame is one JSON object in one WebSocket message. Every incoming frame is validated strictly against the schema of
 * its kind. The decoder never throws. A frame also has fields for the oracle, the code that computes the true error of
 * every clock. They are removed before a protocol gets the message, so protocols never see them.
 */

import { z } from 'zod';
import type { Stamp } from '../../algorithms/logical-clocks/stamp.ts';
import { isNestedDeeperThan, parseJson } from '../../core/json.ts';
import { count, integer } from '../../core/schema.ts';
import type { RawTime, TrueTime } from '../../core/time.ts';
import type { Node } from '../node/node.ts';
import type { ClockSegment } from '../oracle.ts';
import { cacheByKind, compileByMessageKind, fieldOf, parseWithCompiled } from './compiled.ts';
import { quickVector, vector } from './event-schema.ts';
import { message, messages } from './messages.ts';
import { clockSegmentFields } from './node-events.ts';
import {
  findIdentityError,
  findImplausibleNumber,
  maxPlausibleNumber,
  maySend,
  type Roles,
  type Sender,
} from './plausible.ts';

export type Frame =
  | {
      readonly type: 'message';
      readonly seq: number;
      readonly stamp: Stamp;
      readonly message: Node['message'];
      /** The sender's raw clock when the frame left. */
      readonly departed: RawTime;
      readonly oracle: { readonly sentUs: TrueTime };
    }
  /**
   * For the oracle: the sender's clock segment, sent when the segment begins. On the wire a segment is called `line`.
   */
  | { readonly type: 'line'; readonly line: ClockSegment };

export type Decoded = { readonly ok: true; readonly frame: Frame } | { readonly ok: false; readonly detail: string };

/** The maximum size of a frame between peers, in bytes. */
export const maxFrameBytes = 64 * 1024;
const maxDepth = 6;
/** Matches every JSON text that has a field named `__proto__`, which may be written with escapes. */
const mayContainProto = /__proto__|\\u/;
/** Error details are truncated to this length, because they may quote a long frame. */
const maxDetailLength = 200;

export const encode = (frame: Frame): string => JSON.stringify(frame);

/**
 * Serialises a message frame, and returns a function that adds the departure time. That time is read last, because
 * serialising takes time.
 */
export function prepareFrame(
  frame: Omit<Extract<Frame, { type: 'message' }>, 'departed'>,
): (departed: RawTime) => string {
  const text = JSON.stringify(frame).slice(1);
  return (departed) => `{"departed":${departed},${text}`;
}

export function decode(text: string): Decoded {
  const value = parseJson(text);
  if (value === undefined) return { ok: false, detail: 'not valid JSON' };
  const parsed = parseWithCompiled(compiledSchemaOf(value), frame, value);
  // The schemas are strict and no deeper than `maxDepth`, so a valid frame needs these checks only if a schema may have
  // skipped one of its fields.
  if (!parsed.success || mayContainProto.test(text)) {
    if (isNestedDeeperThan(value, maxDepth)) return { ok: false, detail: `nested deeper than ${maxDepth}` };
    if (hasProtoField(value)) return { ok: false, detail: 'a field is called __proto__' };
  }
  if (parsed.success) return { ok: true, frame: parsed.data as Frame };
  const [issue] = parsed.error.issues;
  const detail = issue === undefined ? 'not a frame' : `${issue.path.join('.') || 'frame'}: ${issue.message}`;
  return { ok: false, detail: detail.slice(0, maxDetailLength) };
}

/** Every kind of message, for the code that counts them. */
export const messageKinds = Object.keys(messages) as readonly Node['message']['kind'][];

export { quorumsOf } from '../../algorithms/locks/maekawa/quorums.ts';
export { choices, isVariant, runnable, whichIsSafe } from '../node/switch-arguments.ts';
export { maxPlausibleNumber, type Roles } from './plausible.ts';
export { wireVersion } from './version.ts';

const segmentSchema = z.strictObject({ trueUs: integer, ...clockSegmentFields });

const stamp = z.strictObject({
  lamport: count,
  vector,
  hybrid: z.strictObject({ l: integer, c: count }),
});

const messageFrame = z.strictObject({
  type: z.literal('message'),
  seq: count,
  stamp,
  message,
  departed: integer,
  oracle: z.strictObject({ sentUs: count }),
});

const lineFrame = z.strictObject({ type: z.literal('line'), line: segmentSchema });

export const frame = z.discriminatedUnion('type', [messageFrame, lineFrame]);

const compiledMessageFrame = compileByMessageKind(
  messageFrame.extend({ stamp: stamp.extend({ vector: quickVector }) }),
  messages,
);
const compiledOtherFrame = cacheByKind({ line: lineFrame }, (schema) => z.compile(schema));

/** Returns `undefined` unless `value` claims to be of a known type and kind. */
function compiledSchemaOf(value: unknown): z.ZodType | undefined {
  const type = fieldOf(value, 'type');
  return type === 'message'
    ? compiledMessageFrame(fieldOf(fieldOf(value, 'message'), 'kind'))
    : compiledOtherFrame(type);
}

/**
 * Returns a reason if a well-formed frame has impossible contents: see `shared/runtime/wire/plausible.ts`. `from` is the
 * authenticated sender, and `wallUs` is the host's wall clock in microseconds since 1970.
 */
export function findImplausibility(frame: Frame, cluster: Roles, from: Sender, wallUs: number): string | undefined {
  const tooLarge = findImplausibleNumber(frame, maxPlausibleNumber(wallUs));
  if (tooLarge !== undefined) return `the number ${tooLarge} is implausibly large`;
  if (frame.type === 'line') return findIdentityError(segmentSchema, frame.line, cluster, from);
  if (frame.type !== 'message') return undefined;
  const { kind } = frame.message;
  const role = cluster.get(from.id);
  if (!maySend(role, kind)) return `a ${role} must not send ${kind}`;
  return (
    findIdentityError(stamp, frame.stamp, cluster, from) ??
    findIdentityError(messages[kind], frame.message, cluster, from)
  );
}

/** Record schemas silently skip a field named `__proto__`, so it needs its own check. */
const hasProtoField = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (Object.hasOwn(value, '__proto__') || Object.values(value).some(hasProtoField));
