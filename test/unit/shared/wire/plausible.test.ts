/** Numbers that nobody counted to, and nodes that are not there: in every field of every kind of message, one at a time. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyNodeId, id, senderIncarnation } from '../../../../shared/model/schema.ts';
import { messages } from '../../../../shared/wire/messages.ts';
import { findImplausibleNumber } from '../../../../shared/wire/plausible.ts';
import { decode, type Frame, findImplausibility, maxPlausibleNumber, messageKinds, type Roles } from '../../../../shared/wire.ts';
import { arbitrary } from '../../../fuzz/arbitrary.ts';
import { type Place, places, put } from '../../../fuzz/places.ts';

const cluster: Roles = new Map([
  [1, 'member'],
  [2, 'member'],
  [5, 'member'],
  [101, 'device'],
  [103, 'ledger'],
]);
const start = 7;
const today = Date.UTC(2026, 11, 1) * 1_000;

const carrying = (message: unknown, stamp: object = {}): Frame =>
  ({
    type: 'message',
    seq: 1,
    stamp: { lamport: 1, vector: { 1: 1, 101: 4 }, hybrid: { l: 7, c: 0 }, ...stamp },
    message,
    departed: 5,
    oracle: { sentUs: 5 },
  }) as unknown as Frame;

/** What becomes of a frame that arrives as text. */
function verdict(frame: Frame, wallUs = today, from = 2): string {
  const decoded = decode(JSON.stringify(frame));
  return decoded.ok ? (findImplausibility(decoded.frame, cluster, { id: from, incarnation: start }, wallUs) ?? 'taken') : decoded.reason;
}

/** Who says messages of this kind. */
const speaker = (kind: string): number => (/^ledger\.(?:accepted|refused)$/.test(kind) ? 103 : 2);

/** A message of this kind with every list and every field that may be left out, and its places. */
function whole(kind: (typeof messageKinds)[number]): { readonly message: object; readonly at: readonly Place[] } {
  const schema = messages[kind];
  const samples = fc.sample(arbitrary(schema, { cluster, from: { id: speaker(kind), incarnation: start } }), { numRuns: 40, seed: 1 });
  const message = samples.toSorted((a, b) => places(schema, b).length - places(schema, a).length)[0] as object;
  const small = places(schema, message).reduce(
    (m, { path, schema: of, value }) =>
      typeof value === 'number' && ![id, anyNodeId, senderIncarnation].includes(of as never) && !(path.at(-1) === 'incarnation' && value === start)
        ? put(m, path, value < 0 ? -1 : 1)
        : m,
    message,
  );
  return { message: small, at: places(schema, small) };
}

describe.each(messageKinds)('%s', (kind) => {
  const { message, at } = whole(kind);
  const taking = (said: unknown) => verdict(carrying(said), today, speaker(kind)) === 'taken';
  const numbers = at.filter(({ value }) => typeof value === 'number');

  it('is taken as it is', () => expect(taking(message)).toBe(true));

  it('is refused with the largest number there is, wherever it stands', () => {
    const taken = numbers.filter(({ path }) => taking(put(message, path, Number.MAX_SAFE_INTEGER)));
    expect(taken.map(({ path }) => path.join('.'))).toEqual([]);
  });

  it('is refused where it names a node that is none, or a device as a member', () => {
    const ids = at.filter(({ schema }) => schema === id);
    const taken = ids.flatMap(({ path }) => [9_999, 101, 103, 4].filter((stranger) => taking(put(message, path, stranger))));
    expect(taken).toEqual([]);
  });
});

describe('who says what', () => {
  const said = (message: object, from: number): string => verdict(carrying(message), today, from);
  const term = { number: 3, node: 2, incarnation: start };

  it.each<[string, object, number]>([
    ['a device asks for the time', { kind: 'cristian.request', attempt: 1, incarnation: start }, 101],
    ['a device asks who leads', { kind: 'node.leader', term: null }, 101],
    ['a leader announces itself', { kind: 'bully.coordinator', term }, 2],
    ['the ledger answers', { kind: 'ledger.accepted', incarnation: 1, request: 1, part: 'open', value: 0 }, 103],
  ])('is taken: %s', (_, message, from) => expect(said(message, from)).toBe('taken'));

  it.each<[string, object, number]>([
    ['a device is a candidate', { kind: 'bully.election', number: 3 }, 101],
    ['a device announces a leader', { kind: 'bully.coordinator', term }, 101],
    ['a device changes what all run', { kind: 'node.switched', number: 1, term: null, open: true }, 101],
    ['a member announces another', { kind: 'bully.coordinator', term }, 1],
    ['a member announces itself for another start', { kind: 'bully.coordinator', term: { ...term, incarnation: 9 } }, 2],
    ['a member grants for the leader', { kind: 'central.grant', epoch: term }, 5],
    ['a member sets clocks for the leader', { kind: 'berkeley.poll', term, round: 1, probe: 0 }, 5],
    ['a member answers for the ledger', { kind: 'ledger.accepted', incarnation: 1, request: 1, part: 'open', value: 0 }, 2],
    ['the ledger beats', { kind: 'heartbeat.beat', incarnation: start, leader: null, term: null, sent: 1 }, 103],
    ['somebody who is not of the cluster', { kind: 'cristian.request', attempt: 1, incarnation: start }, 77],
  ])('is refused: %s', (_, message, from) => expect(said(message, from)).not.toMatch(/taken|malformed|unknown/));
});

describe('a token of a former member', () => {
  const former = { term: { number: 10, node: 4, incarnation: 3 }, count: 16 };
  const write = { incarnation: start, request: 1, part: 'open', generation: 4 };

  it("is accepted as the ledger's highest token", () => {
    expect(verdict(carrying({ kind: 'ledger.refused', ...write, highest: former }), today, 103)).toBe('taken');
    expect(verdict(carrying({ kind: 'node.outrun', generation: 4, highest: former }))).toBe('taken');
  });

  it('is rejected in a write', () => {
    expect(verdict(carrying({ kind: 'ledger.write', ...write, token: former, value: 0 }))).toBe('token: term: node: 4 is no member of this cluster');
  });
});

describe('a stamp', () => {
  const beat = { kind: 'heartbeat.beat', incarnation: 7, leader: 5, term: { number: 1, node: 5, incarnation: 3 }, sent: 5 };

  it.each<[string, object]>([
    ['a Lamport time', { lamport: Number.MAX_SAFE_INTEGER }],
    ['a hybrid time', { hybrid: { l: Number.MAX_SAFE_INTEGER, c: 0 } }],
    ['a hybrid count', { hybrid: { l: 7, c: Number.MAX_SAFE_INTEGER } }],
    ['an entry of a vector', { vector: { 1: Number.MAX_SAFE_INTEGER } }],
    ['a node of a vector that is none', { vector: { 1: 1, 77: 1 } }],
  ])('is refused for %s', (_, stamp) => expect(verdict(carrying(beat, stamp))).not.toBe('taken'));

  it('may speak of devices and of the ledger', () => expect(verdict(carrying(beat, { vector: { 101: 1, 103: 1 } }))).toBe('taken'));

  it('goes with a heartbeat of the start that sends it, and of no other', () => {
    for (const incarnation of [6, 8])
      expect(verdict(carrying({ ...beat, incarnation }))).toBe(`incarnation: ${incarnation} is not the start of its sender`);
  });
});

describe('the largest number that is taken', () => {
  const poll = (number: number) => carrying({ kind: 'bully.election', number });

  it('is as far below nought as above it', () => {
    const asked = (inStep: number) => findImplausibleNumber({ by: [inStep] }, 1_000);
    expect([-1_001, -1_000, 1_000, 1_001].map(asked)).toEqual([-1_001, undefined, undefined, 1_001]);
  });

  it('has successors that are taken a moment later, by everybody, for as long as they are counted', () => {
    for (let ms = 1; ms <= 1_000; ms += 1) expect(verdict(poll(maxPlausibleNumber(today) + ms), today + ms * 1_000)).toBe('taken');
    expect(verdict(poll(maxPlausibleNumber(today) + 1), today)).toBe(`nobody has counted to ${maxPlausibleNumber(today) + 1}`);
  });

  it('is above every start that is numbered by a wall clock, also where the own one was never set', () => {
    expect(maxPlausibleNumber(0)).toBeGreaterThan(today);
    expect(maxPlausibleNumber(today)).toBeLessThan(Number.MAX_SAFE_INTEGER / 3);
  });
});
