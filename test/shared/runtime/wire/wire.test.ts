import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { count, integer } from '../../../../shared/core/schema.ts';
import { vector } from '../../../../shared/runtime/wire/event-schema.ts';
import { messages } from '../../../../shared/runtime/wire/messages.ts';
import { clockSegmentFields } from '../../../../shared/runtime/wire/node-events.ts';
import { decode, encode, type Frame, messageKinds } from '../../../../shared/runtime/wire/wire.ts';
import { arbitrary } from '../../../helpers/fuzz/arbitrary.ts';

const line = arbitrary(z.strictObject({ trueUs: count, ...clockSegmentFields }));
const frameWith = (message: fc.Arbitrary<unknown>) =>
  fc.record(
    {
      type: fc.constant('message'),
      seq: fc.maxSafeNat(),
      stamp: arbitrary(z.object({ lamport: count, vector, hybrid: z.object({ l: integer, c: count }) })),
      message,
      departed: fc.maxSafeInteger(),
      oracle: fc.record({ sentUs: fc.maxSafeNat() }, { noNullPrototype: true }),
    },
    { noNullPrototype: true },
  );

const decodeResult = (text: string) => {
  const decoded = decode(text);
  return decoded.ok ? 'ok' : 'malformed';
};

describe('a frame', () => {
  it.each(messageKinds)('with a message of kind %s is unchanged after encoding and decoding', async (kind) => {
    await fc.assert(
      fc.property(frameWith(arbitrary(messages[kind])), (frame) => {
        expect(decode(encode(frame as Frame))).toEqual({ ok: true, frame });
      }),
    );
  });

  it('with a clock segment is unchanged after encoding and decoding', async () => {
    await fc.assert(
      fc.property(line, (l) => {
        const frame = { type: 'line', line: l } as Frame;
        expect(decode(encode(frame))).toEqual({ ok: true, frame });
      }),
    );
  });
});

const good = {
  type: 'message',
  seq: 1,
  stamp: { lamport: 1, vector: { 1: 1 }, hybrid: { l: 7, c: 0 } },
  message: { kind: 'cristian.request', attempt: 1, incarnation: 1 },
  departed: 5,
  oracle: { sentUs: 5 },
};
const text = JSON.stringify(good);
const withMessage = (message: unknown): string => JSON.stringify({ ...good, message });

describe('an invalid frame', () => {
  it('is derived from a frame that is valid', () => expect(decodeResult(text)).toBe('ok'));

  it.each<[string, string]>([
    ['an empty string', ''],
    ['no JSON', '{'],
    ['half a frame', text.slice(0, -2)],
    ['two frames', text + text],
    ['a comment', `${text}//`],
    ['a number', '5'],
    ['null', 'null'],
    ['a string', '"line"'],
    ['an array', `[${text}]`],
    ['an empty object', '{}'],
    ['NaN', text.replace('"seq":1', '"seq":NaN')],
    ['infinity', text.replace('"seq":1', '"seq":1e400')],
    ['minus infinity', text.replace('"attempt":1', '"attempt":-1e400')],
    ['a fraction', text.replace('"attempt":1', '"attempt":1.5')],
    ['a negative count', text.replace('"attempt":1', '"attempt":-1')],
    ['a number that is not exact', text.replace('"attempt":1', '"attempt":9007199254740993')],
    ['a huge number', text.replace('"sentUs":5', '"sentUs":1e300')],
    ['a number as text', text.replace('"attempt":1', '"attempt":"1"')],
    ['an unknown field', text.replace('"seq":1', '"seq":1,"admin":true')],
    ['an unknown field of a message', withMessage({ ...good.message, extra: 1 })],
    ['a missing field', withMessage({ kind: 'cristian.request' })],
    ['a field that is null', withMessage({ ...good.message, attempt: null })],
    ['no message', withMessage(undefined)],
    ['a message that is an array', withMessage([])],
    ['a prototype', text.replace('"seq":1', '"seq":1,"__proto__":{"polluted":1}')],
    ['a prototype in a message', text.replace('"attempt":1', '"attempt":1,"__proto__":{"polluted":1}')],
    ['a constructor', text.replace('"seq":1', '"seq":1,"constructor":{"prototype":{"polluted":1}}')],
    ['a prototype written with an escape', text.replace('"vector":{', '"vector":{"\\u005f_proto__":1,')],
    ['a vector with names', text.replace('"vector":{"1":1}', '"vector":{"__proto__":1}')],
    ['a vector with a negative entry', text.replace('"vector":{"1":1}', '"vector":{"1":-1}')],
    ['a vector that is an array', text.replace('"vector":{"1":1}', '"vector":[1]')],
    ['a hybrid time without a count', text.replace('"hybrid":{"l":7,"c":0}', '"hybrid":{"l":7}')],
    ['a hybrid time with an extra field', text.replace('"hybrid":{"l":7,"c":0}', '"hybrid":{"l":7,"c":0,"d":0}')],
    ['a hybrid time between two microseconds', text.replace('"l":7', '"l":7.5')],
    ['a hybrid time beyond the safe integers', text.replace('"l":7', '"l":9007199254740993')],
    ['a hybrid time with a negative count', text.replace('"l":7,"c":0', '"l":7,"c":-1')],
    [
      'a node of a term that is text',
      withMessage({ kind: 'berkeley.poll', term: { number: 1, node: '5', incarnation: 1 }, round: 1, probe: 0 }),
    ],
    [
      'a node of a term beyond all ids',
      withMessage({ kind: 'berkeley.poll', term: { number: 1, node: 1e9, incarnation: 1 }, round: 1, probe: 0 }),
    ],
    ['brackets, thirty thousand deep', '['.repeat(30_000)],
    ['deeply nested brackets that close', `${'['.repeat(30_000)}${']'.repeat(30_000)}`],
    ['objects, ten thousand deep', `${'{"a":'.repeat(10_000)}1${'}'.repeat(10_000)}`],
    ['a wide array', `[${'0,'.repeat(30_000)}0]`],
  ])('is malformed: %s', (_, hostile) => {
    expect(decodeResult(hostile)).toBe('malformed');
    expect(({} as { polluted?: number }).polluted).toBeUndefined();
  });

  it.each<[string, string]>([
    ['a message', withMessage({ kind: 'paxos.prepare', number: 3 })],
    ['a frame', '{"type":"hello","version":2}'],
    ['a kind that every object has', withMessage({ kind: 'toString' })],
  ])('is malformed if its kind is unknown: %s', (_, unknown) => {
    expect(decodeResult(unknown)).toBe('malformed');
  });

  it('may be nested 6 levels deep, and no deeper', () => {
    const nested = (levels: number) => decode(`${'['.repeat(levels)}${']'.repeat(levels)}`);
    const tooDeep = expect.stringMatching('nested deeper than 6');
    expect(nested(7)).toMatchObject({ detail: tooDeep });
    expect(nested(6)).not.toMatchObject({ detail: tooDeep });
  });

  it('is reported with a short description of the error', () => {
    const decoded = decode(text.replace('"attempt":1', '"attempt":"1"'));
    expect(decoded.ok ? '' : decoded.detail).toMatch(/^message\.attempt: /);
    const wide = decode(text.replace('"seq":1', `"seq":1,"${'x'.repeat(60_000)}":1`));
    expect(wide.ok ? '' : wide.detail.length).toBeLessThan(500);
  });

  it('may contain negative zero, which is read as zero', () => {
    const decoded = decode(text.replace('"attempt":1', '"attempt":-0'));
    expect(decoded.ok && JSON.stringify(decoded.frame)).toBe(text.replace('"attempt":1', '"attempt":0'));
  });

  it('never makes the decoder throw, whatever its text', async () => {
    await fc.assert(fc.property(fc.string(), (s) => void decode(s)));
    await fc.assert(fc.property(fc.json({ maxDepth: 8, depthSize: 'xlarge' }), (s) => void decode(s)));
    const piece = fc.constantFrom(
      '{',
      '}',
      '[',
      ']',
      ',',
      ':',
      '"',
      '"type"',
      '"message"',
      '"kind"',
      '"line"',
      '1',
      '-',
      'e9',
      'null',
      '\u0000',
      '\\u',
    );
    await fc.assert(fc.property(fc.array(piece, { maxLength: 60 }), (pieces) => void decode(pieces.join(''))));
  });

  it('with one changed character is either rejected or decodes to a valid frame', async () => {
    await fc.assert(
      fc.property(
        fc.nat(text.length - 1),
        fc.string({ minLength: 1, maxLength: 1, unit: 'binary' }),
        (at, character) => {
          const decoded = decode(text.slice(0, at) + character + text.slice(at + 1));
          if (decoded.ok) expect(decode(encode(decoded.frame))).toEqual(decoded);
        },
      ),
    );
  });
});
