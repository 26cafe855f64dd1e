/** Implausibly large numbers and unknown nodes, tried in every field of every message kind. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyNodeId, id, senderIncarnation } from '../../../../shared/core/schema.ts';
import { messages } from '../../../../shared/runtime/wire/messages.ts';
import { findImplausibleNumber } from '../../../../shared/runtime/wire/plausible.ts';
import {
  decode,
  type Frame,
  findImplausibility,
  maxPlausibleNumber,
  messageKinds,
  type Roles,
} from '../../../../shared/runtime/wire/wire.ts';
import { arbitrary } from '../../../helpers/fuzz/arbitrary.ts';
import { type Place, places, put } from '../../../helpers/fuzz/places.ts';

const cluster: Roles = new Map([
  [1, 'member'],
  [2, 'member'],
  [5, 'member'],
  [101, 'device'],
  [103, 'ledger'],
]);
const start = 7;
const today = Date.UTC(2026, 11, 1) * 1_000;

const frameWith = (message: unknown, stamp: object = {}): Frame =>
  ({
    type: 'message',
    seq: 1,
    stamp: { lamport: 1, vector: { 1: 1, 101: 4 }, hybrid: { l: 7, c: 0 }, ...stamp },
    message,
    departed: 5,
    oracle: { sentUs: 5 },
  }) as unknown as Frame;

/** Decodes and checks a frame. Returns `valid`, or the reason for the rejection. */
function checkFrame(frame: Frame, wallUs = today, from = 2): string {
  const decoded = decode(JSON.stringify(frame));
  return decoded.ok
    ? (findImplausibility(decoded.frame, cluster, { id: from, incarnation: start }, wallUs) ?? 'valid')
    : 'malformed';
}

/** The node that sends messages of this kind. */
const senderOf = (kind: string): number => (/^ledger\.(?:accepted|refused)$/.test(kind) ? 103 : 2);

/** A message of this kind with all lists and optional fields filled, and the positions of its values. */
async function fullMessageOf(kind: (typeof messageKinds)[number]): Promise<{
  readonly message: object;
  readonly at: readonly Place[];
}> {
  const schema = messages[kind];
  const samples = await fc.sample(arbitrary(schema, { cluster, from: { id: senderOf(kind), incarnation: start } }), {
    numRuns: 40,
    seed: 1,
  });
  const message = samples.toSorted((a, b) => places(schema, b).length - places(schema, a).length)[0] as object;
  const small = places(schema, message).reduce(
    (m, { path, schema: of, value }) =>
      typeof value === 'number' &&
      ![id, anyNodeId, senderIncarnation].includes(of as never) &&
      !(path.at(-1) === 'incarnation' && value === start)
        ? put(m, path, value < 0 ? -1 : Math.max(1, of.minValue ?? 1))
        : m,
    message,
  );
  return { message: small, at: places(schema, small) };
}

describe.each(messageKinds)('%s', async (kind) => {
  const { message, at } = await fullMessageOf(kind);
  const isAccepted = (changed: unknown) => checkFrame(frameWith(changed), today, senderOf(kind)) === 'valid';
  const numbers = at.filter(({ value }) => typeof value === 'number');

  it('is accepted unchanged', () => expect(isAccepted(message)).toBe(true));

  it('is refused with the largest safe integer in any field', () => {
    const accepted = numbers.filter(({ path }) => isAccepted(put(message, path, Number.MAX_SAFE_INTEGER)));
    expect(accepted.map(({ path }) => path.join('.'))).toEqual([]);
  });

  it('is refused if it names an unknown node, or a device as a member', () => {
    const ids = at.filter(({ schema }) => schema === id);
    const accepted = ids.flatMap(({ path }) =>
      [9_999, 101, 103, 4].filter((nonMember) => isAccepted(put(message, path, nonMember))),
    );
    expect(accepted).toEqual([]);
  });
});

describe('the role of the sender', () => {
  const checkMessage = (message: object, from: number): string => checkFrame(frameWith(message), today, from);
  const term = { number: 3, node: 2, incarnation: start };

  it.each<[string, object, number]>([
    ['a device asks for the time', { kind: 'cristian.request', attempt: 1, incarnation: start }, 101],
    ['a device asks for the leader', { kind: 'node.leader', term: null }, 101],
    ['a leader announces itself', { kind: 'bully.coordinator', term }, 2],
    ['the ledger answers', { kind: 'ledger.accepted', incarnation: 1, request: 1, part: 'open', value: 0 }, 103],
  ])('allows this message: %s', (_, message, from) => expect(checkMessage(message, from)).toBe('valid'));

  it.each<[string, object, number]>([
    ['a device is a candidate', { kind: 'bully.election', number: 3 }, 101],
    ['a device announces a leader', { kind: 'bully.coordinator', term }, 101],
    ['a device confirms a switch', { kind: 'node.switched', number: 1, term: null, open: true }, 101],
    ['a member announces another node', { kind: 'bully.coordinator', term }, 1],
    [
      'a member announces itself with another incarnation',
      { kind: 'bully.coordinator', term: { ...term, incarnation: 9 } },
      2,
    ],
    ['a member grants for the leader', { kind: 'central.grant', epoch: term }, 5],
    ['a member sets clocks for the leader', { kind: 'berkeley.poll', term, round: 1, probe: 0 }, 5],
    [
      'a member answers for the ledger',
      { kind: 'ledger.accepted', incarnation: 1, request: 1, part: 'open', value: 0 },
      2,
    ],
    [
      'the ledger sends a heartbeat',
      { kind: 'heartbeat.beat', incarnation: start, leader: null, term: null, sent: 1 },
      103,
    ],
    ['the sender is not in the cluster', { kind: 'cristian.request', attempt: 1, incarnation: start }, 77],
  ])('forbids this message: %s', (_, message, from) =>
    expect(checkMessage(message, from)).not.toMatch(/^valid$|malformed|unknown/),
  );
});

describe('a token of a former member', () => {
  const former = { term: { number: 10, node: 4, incarnation: 3 }, count: 16 };
  const write = { incarnation: start, request: 1, part: 'open', generation: 4 };

  it("is accepted as the ledger's highest token", () => {
    expect(checkFrame(frameWith({ kind: 'ledger.refused', ...write, highest: former }), today, 103)).toBe('valid');
    expect(checkFrame(frameWith({ kind: 'node.outrun', generation: 4, highest: former }))).toBe('valid');
  });

  it('is rejected in a write', () => {
    expect(checkFrame(frameWith({ kind: 'ledger.write', ...write, token: former, value: 0 }))).toBe(
      'token: term: node: 4 is not a member of this cluster',
    );
  });
});

describe('a stamp', () => {
  const beat = {
    kind: 'heartbeat.beat',
    incarnation: 7,
    leader: 5,
    term: { number: 1, node: 5, incarnation: 3 },
    sent: 5,
  };

  it.each<[string, object]>([
    ['a Lamport time', { lamport: Number.MAX_SAFE_INTEGER }],
    ['a hybrid time', { hybrid: { l: Number.MAX_SAFE_INTEGER, c: 0 } }],
    ['a hybrid count', { hybrid: { l: 7, c: Number.MAX_SAFE_INTEGER } }],
    ['an entry of a vector', { vector: { 1: Number.MAX_SAFE_INTEGER } }],
    ['an unknown node in a vector', { vector: { 1: 1, 77: 1 } }],
  ])('is refused for %s', (_, stamp) => expect(checkFrame(frameWith(beat, stamp))).not.toBe('valid'));

  it('may include devices and the ledger', () =>
    expect(checkFrame(frameWith(beat, { vector: { 101: 1, 103: 1 } }))).toBe('valid'));

  it('is refused with a heartbeat of another incarnation than its sender', () => {
    for (const incarnation of [6, 8])
      expect(checkFrame(frameWith({ ...beat, incarnation }))).toBe(
        `incarnation: ${incarnation} is not the incarnation of the sender`,
      );
  });
});

describe('the largest plausible number', () => {
  const poll = (number: number) => frameWith({ kind: 'bully.election', number });

  it('applies equally to negative numbers', () => {
    const find = (value: number) => findImplausibleNumber({ by: [value] }, 1_000);
    expect([-1_001, -1_000, 1_000, 1_001].map(find)).toEqual([-1_001, undefined, undefined, 1_001]);
  });

  it('grows with time, so its successors are accepted a moment later', () => {
    for (let ms = 1; ms <= 1_000; ms += 1)
      expect(checkFrame(poll(maxPlausibleNumber(today) + ms), today + ms * 1_000)).toBe('valid');
    expect(checkFrame(poll(maxPlausibleNumber(today) + 1), today)).toBe(
      `the number ${maxPlausibleNumber(today) + 1} is implausibly large`,
    );
  });

  it('is above every incarnation that is numbered by a wall clock, even if the local clock was never set', () => {
    expect(maxPlausibleNumber(0)).toBeGreaterThan(today);
    expect(maxPlausibleNumber(today)).toBeLessThan(Number.MAX_SAFE_INTEGER / 3);
  });
});
