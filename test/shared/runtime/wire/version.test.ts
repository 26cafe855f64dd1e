/**
 * The recorded schemas of each wire version. A cluster is updated node by node, so a schema change without a new
 * version would break a mixed cluster.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { dropUnknownFields } from '../../../../shared/runtime/wire/unknown-fields.ts';
import { negotiateVersion, wireVersions } from '../../../../shared/runtime/wire/version.ts';
import { decode } from '../../../../shared/runtime/wire/wire.ts';
import { readReleased } from '../../../helpers/released-files.ts';
import { currentSchemas, shape } from '../../../helpers/wire-record.ts';

const folder = fileURLToPath(new URL('../../../golden/wire/', import.meta.url));

/**
 * Wire versions that a release has used. The digest makes the test fail even if both copies of the record are edited.
 */
const released = [
  { version: 1, commit: '86be207', sha256: '63c9190e28506eed0fe870c719acfadc0a5dac7722d88f1ef48a571d4cb3a393' },
  { version: 2, commit: '6ff4177', sha256: '7b6f2200f6c4c7ba470c118260df9bc223b4a8fe259634d703dd2de5086f25d1' },
  { version: 3, commit: 'd0694a04', sha256: '398bf216f5c93e6bc7106b36a8053cd28a93896b61424142497ab74c51b3490e' },
];

describe.each(released)('wire version $version, released with $commit', ({ version, commit, sha256 }) => {
  const original = () => readReleased(`${commit}/wire-${version}.txt`);
  const frozen = `Wire version ${version} is frozen. Restore test/golden/wire/${version}.txt from git. To change a schema, run \`npm run generate\`, which raises the version.`;

  it('has the record that the release wrote', () => {
    expect(createHash('sha256').update(original()).digest('hex'), frozen).toBe(sha256);
    expect(existsSync(`${folder}${version}.txt`), frozen).toBe(true);
    expect(readFileSync(`${folder}${version}.txt`, 'utf8'), frozen).toBe(original());
  });

  it('is not newer than the current version', () => expect(wireVersions.most).toBeGreaterThanOrEqual(version));
});

describe('a wire version', () => {
  const file = `${folder}${wireVersions.most}.txt`;

  it('matches its record', () => {
    expect(currentSchemas(), 'A message or an event has changed. Run: npm run generate').toBe(
      readFileSync(file, 'utf8'),
    );
  });

  it('has a record, back to the oldest supported version', () => {
    const recorded = readdirSync(folder).map((name) => Number.parseInt(name, 10));
    for (let version = wireVersions.least; version <= wireVersions.most; version++) expect(recorded).toContain(version);
  });

  it('differs if a field is added, made optional, or given other limits', () => {
    const before = z.object({ a: z.int() });
    for (const after of [
      z.object({ a: z.int(), b: z.int().optional() }),
      z.object({ a: z.int().optional() }),
      z.object({ a: z.int().max(5) }),
    ])
      expect(shape(after)).not.toBe(shape(before));
  });
});

describe('two builds', () => {
  it.each([
    [1, 1, 1, 1, 1],
    [1, 1, 1, 3, 1],
    [1, 4, 2, 3, 3],
    [1, 1, 2, 3, undefined],
    [3, 3, 1, 2, undefined],
  ])('that support %i to %i and %i to %i agree on %s', (least, most, theirLeast, theirMost, version) => {
    expect(negotiateVersion({ least, most }, { least: theirLeast, most: theirMost })).toBe(version);
    expect(negotiateVersion({ least: theirLeast, most: theirMost }, { least, most })).toBe(version);
  });
});

describe('a field of a newer version', () => {
  const known = {
    type: 'message',
    seq: 1,
    stamp: { lamport: 1, vector: { 1: 1 }, hybrid: { l: 7, c: 0 } },
    message: { kind: 'node.leader', term: { number: 1, node: 1, incarnation: 1 } },
    departed: 5,
    oracle: { sentUs: 5 },
  };
  const extended = {
    ...known,
    colour: 'blue',
    message: { ...known.message, mood: { good: true }, term: { ...known.message.term, region: 'eu' } },
  };

  it('is dropped and counted, at any depth', () => {
    expect(decode(JSON.stringify(extended), true)).toEqual({ ok: true, frame: known, left: 3 });
    expect(decode(JSON.stringify(known), true)).toEqual({ ok: true, frame: known });
  });

  it('is refused if the sender is not newer', () => {
    expect(decode(JSON.stringify(extended))).toMatchObject({ ok: false, reason: 'malformed' });
  });

  it('does not hide other errors', () => {
    expect(decode(JSON.stringify({ ...extended, seq: -1 }), true)).toMatchObject({ ok: false, reason: 'malformed' });
    expect(dropUnknownFields({}, [])).toBeUndefined();
  });
});
