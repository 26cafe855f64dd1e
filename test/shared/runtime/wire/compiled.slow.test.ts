/**
 * The compiled schemas accept and reject the same values as their sources, for every kind and with a wrong value in
 * every field.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { cacheByKind } from '../../../../shared/runtime/wire/compiled.ts';
import { quickVector, vector } from '../../../../shared/runtime/wire/event-schema.ts';
import { events, readEvent } from '../../../../shared/runtime/wire/events.ts';
import { messages } from '../../../../shared/runtime/wire/messages.ts';
import { decode, frame, messageKinds, type Roles } from '../../../../shared/runtime/wire/wire.ts';
import { arbitrary } from '../../../helpers/fuzz/arbitrary.ts';
import { places, put } from '../../../helpers/fuzz/places.ts';

const cluster: Roles = new Map([[1, 'member']]);
const context = { cluster, from: { id: 1, incarnation: 7 } };
const wrongValues = [undefined, null, -1, 0.5, '1', { extra: 1 }];

/**
 * A valid value, and copies of it in which one field is wrong, missing or added. Only the first element of an array is
 * changed.
 */
async function variantsOf(schema: z.ZodType): Promise<readonly unknown[]> {
  const [sample] = await fc.sample(arbitrary(schema, context) as fc.Arbitrary<object>, { numRuns: 1, seed: 1 });
  // A sampled vector clock may be implausibly large.
  const valid = 'vector' in sample ? { ...sample, vector: { 1: 1 } } : sample;
  const paths = places(schema, valid).flatMap(({ path }) =>
    path.length > 0 && path.every((key) => typeof key === 'string' || key === 0) ? [path] : [],
  );
  return [
    valid,
    put(valid, ['extra'], 1),
    ...paths.flatMap((path) => wrongValues.map((wrong) => put(valid, path, wrong))),
  ];
}

const describeFirstIssue = ({ issues: [issue] }: z.ZodError): string =>
  `${issue.path.join('.')}: ${issue.message}`.slice(0, 200);

describe('a compiled schema', () => {
  const header = {
    type: 'message',
    seq: 1,
    stamp: { lamport: 1, vector: { 1: 1 }, hybrid: { l: 7, c: 0 } },
    departed: 5,
    oracle: { sentUs: 5 },
  };

  it('gives the frame or the error that its source gives', async () => {
    const variants = await Array.fromAsync(messageKinds, (kind) => variantsOf(messages[kind]));
    for (const message of variants.flat()) {
      const text = JSON.stringify({ ...header, message });
      const [source, decoded] = [frame.safeParse(JSON.parse(text)), decode(text)];
      if (source.success) expect(decoded).toEqual({ ok: true, frame: source.data });
      else expect(decoded).toMatchObject({ detail: describeFirstIssue(source.error) });
    }
  });

  it('accepts the same vector clocks as its source', () => {
    const keys = ['1', '01', '9999', '10000', '-1', '1.5', '', 'a'];
    const counts = [0, -0, -1, 0.5, 2 ** 53 - 1, 2 ** 53, '1', null, {}];
    for (const value of [
      null,
      1,
      'a',
      [],
      [1],
      {},
      ...keys.flatMap((key) => counts.map((count) => ({ 2: 1, [key]: count }))),
    ])
      expect(quickVector.safeParse(value).success, JSON.stringify(value)).toBe(vector.safeParse(value).success);
  });

  it('gives the event or the error that its source gives', async () => {
    for (const [kind, schema] of Object.entries<z.ZodType>(events)) {
      for (const value of (await variantsOf(schema)).filter(
        (variant) => (variant as { kind: unknown }).kind === kind,
      )) {
        const [source, read] = [schema.safeParse(value), readEvent(value, { node: 1, cluster, wallUs: 0 })];
        if (source.success) expect(read).toEqual({ ok: true, event: source.data });
        else expect(read).toEqual({ ok: false, kind, why: describeFirstIssue(source.error) });
      }
    }
  });

  it('exists for every kind, so that no kind silently takes the slow path', () => {
    for (const schema of [...Object.values(messages), ...Object.values(events)])
      expect(() => z.compile(schema, { strict: true })).not.toThrow();
  });
});

it('cacheByKind builds each entry once, and nothing for a kind that the table lacks', () => {
  const built: number[] = [];
  const lookUp = cacheByKind({ a: 1, b: 2 }, (entry) => built.push(entry));
  expect(['b', 'b', 'c', 'constructor', ['a'], undefined].map(lookUp)).toEqual([
    1,
    1,
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
  expect(built).toEqual([2]);
});
