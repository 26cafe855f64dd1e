/**
 * The state that a node restores at start: an increasing incarnation, its oscillator, its term and the ledger's
 * register.
 */

import fs, { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type RestoredState, restoreState, type StartContext, StateError } from '../../../services/node/state.ts';
import { incarnation, nodeId } from '../../../shared/core/protocol.ts';
import { type MonoTime, microseconds, ppm, type TrueTime } from '../../../shared/core/time.ts';
import { clockSettingsOf } from '../../../shared/runtime/node/clock-settings.ts';
import { readReleased, releasedFiles } from '../../helpers/released-files.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-state-'));
  // `writeSync` may write only part of the data, and the caller must check that.
  const { writeSync } = fs;
  const writePartly = (file: number, data: string | Buffer, at = 0, length = data.length): number =>
    typeof data === 'string' ? writeSync(file, data.slice(0, 100)) : writeSync(file, data, at, Math.min(length, 100));
  vi.spyOn(fs, 'writeSync').mockImplementation(writePartly as never);
  syncBuiltinESMExports();
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  rmSync(folder, { recursive: true, force: true });
});

const start: StartContext = {
  clocks: clockSettingsOf({}),
  bootId: 'a',
  now: 1_000_000 as TrueTime,
  wallUs: 5_000,
  oscillator: { offset: microseconds(700), drift: ppm(100), wander: ppm(2) },
  seed: 1,
};
const raw = ({ clock }: RestoredState, at: number): number => {
  clock.advanceTo(at as TrueTime);
  return clock.reading(at as TrueTime, 0 as MonoTime, 0).raw;
};

describe('a node that starts', () => {
  it('for the first time has no state, and uses the configured oscillator', () => {
    const first = restoreState(folder, { ...start, oscillator: { ...start.oscillator, wander: ppm(0) } });
    expect(first).toMatchObject({ found: 'nothing', incarnation: 5_000 });
    expect(raw(first, 1_000_000)).toBe(1_000_700);
    expect(raw(first, 2_000_000)).toBe(2_000_800);
  });

  it('again has a higher incarnation, whatever the wall clock shows', () => {
    restoreState(folder, start);
    expect(restoreState(folder, { ...start, wallUs: 9_000 }).incarnation).toBe(9_000);
    expect(restoreState(folder, { ...start, wallUs: 10 }).incarnation).toBe(9_001);
  });

  it('again restores its oscillator, which has kept wandering', () => {
    const first = restoreState(folder, start);
    const later = 60_000_000;
    const again = restoreState(folder, { ...start, now: later as TrueTime, seed: 99 });
    expect(again.found).toBe('the same oscillator');
    expect(raw(again, later)).toBe(raw(first, later));
    expect(raw(again, later)).not.toBe(later + 700 + 5_900);
    expect(raw(again, 2 * later)).toBe(raw(first, 2 * later));
  });

  it('again restores its frequency correction, unless its oscillator is new', () => {
    const frequency = (restored: RestoredState): number =>
      restored.clock.reading(start.now, 0 as MonoTime, 0).frequency;
    const first = restoreState(folder, start);
    expect(frequency(first)).toBe(0);
    void first.persistFrequency(ppm(-98.5));
    first.persist({ term: null });
    expect(frequency(restoreState(folder, start))).toBe(-98.5);
    expect(frequency(restoreState(folder, { ...start, bootId: 'b' }))).toBe(0);
  });

  it.each([
    ['after a reboot of the host', { bootId: 'b' }],
    ['with another drift', { oscillator: { ...start.oscillator, drift: ppm(50) } }],
    ['with another offset', { oscillator: { ...start.oscillator, offset: microseconds(1) } }],
    ['with another wander', { oscillator: { ...start.oscillator, wander: ppm(1) } }],
    ['before its oscillator began', { now: 10 as TrueTime }],
  ])('%s gets a new oscillator', (_, change) => {
    restoreState(folder, start);
    expect(restoreState(folder, { ...start, ...change }).found).toBe('another oscillator');
  });

  it.each(['', 'nonsense', '{"incarnation":-1}', '[]'])(
    'with an unreadable file reports it and starts without state: %j',
    (text) => {
      writeFileSync(join(folder, 'node.json'), text);
      const unreadable = join(folder, 'node.json.unreadable');
      expect(restoreState(folder, start)).toMatchObject({
        found: 'an unreadable file',
        incarnation: 5_000,
        unreadable,
      });
      expect(readFileSync(unreadable, 'utf8')).toBe(text);
      expect(JSON.parse(readFileSync(join(folder, 'node.json'), 'utf8')).incarnation).toBe(5_000);
    },
  );

  // /dev/full stands in for a full disk.
  it.skipIf(process.platform !== 'linux')('on a full disk keeps its old state, and gives advice', () => {
    const first = restoreState(folder, start);
    const before = readFileSync(join(folder, 'node.json'), 'utf8');
    symlinkSync('/dev/full', join(folder, 'node.json.new'));
    const full = `STATE_DIR=${folder} has no space left; free some space on its disk`;
    expect(() => first.persist({ term: null })).toThrow(full);
    expect(() => restoreState(folder, start)).toThrow(full);
    expect(readFileSync(join(folder, 'node.json'), 'utf8')).toBe(before);
  });

  it('again restores the last persisted term and its oscillator', () => {
    const first = restoreState(folder, start);
    expect(first.stored).toBeUndefined();
    for (const number of [3, 4]) first.persist({ term: { number, node: nodeId(5), incarnation: incarnation(8_000) } });
    expect(restoreState(folder, start)).toMatchObject({
      found: 'the same oscillator',
      stored: { term: { number: 4, node: 5, incarnation: 8_000 } },
    });
    // A run that accepts no term keeps the stored one.
    expect(restoreState(folder, start).stored?.term?.number).toBe(4);
  });

  it('persists its state even if its folder was removed', () => {
    const term = { number: 3, node: nodeId(2), incarnation: incarnation(5) };
    const first = restoreState(folder, start);
    rmSync(folder, { recursive: true });
    first.persist({ term });
    expect(restoreState(folder, start)).toMatchObject({ found: 'the same oscillator', stored: { term } });
  });

  it('again restores the last persisted register and its highest token', () => {
    const term = { number: 3, node: nodeId(5), incarnation: incarnation(8_000) };
    const first = restoreState(folder, start);
    for (const value of [6, 7])
      first.persist({ term: null, register: { value, generation: 1, highest: { term, count: value } } });
    const register = { value: 7, generation: 1, highest: { term, count: 7 } };
    expect(restoreState(folder, start).stored).toEqual({ term: null, register });
    // A run without a write keeps the stored register.
    const third = restoreState(folder, start);
    expect(third.stored).toEqual({ term: null, register });
    third.persist({ term: null, register: { value: 0, generation: 2, highest: null } });
    expect(restoreState(folder, start).stored?.register).toEqual({ value: 0, generation: 2, highest: null });
  });

  it.each([
    '{"value":-1,"generation":0,"highest":null}',
    '{"value":1}',
    '{"value":1,"generation":0,"highest":{"count":1}}',
  ])('with an invalid register starts without state: %s', (register) => {
    restoreState(folder, start).persist({ term: null, register: { value: 7, generation: 0, highest: null } });
    const file = join(folder, 'node.json');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/"register":\{.*\}\}$/, `"register":${register}}`));
    expect(restoreState(folder, start)).toMatchObject({ found: 'an unreadable file', stored: undefined });
  });

  it('rejects a stored counter that cannot be incremented', () => {
    const last = Number.MAX_SAFE_INTEGER;
    restoreState(folder, start).persist({ term: { number: last, node: nodeId(1), incarnation: incarnation(1) } });
    expect(restoreState(folder, start)).toMatchObject({ found: 'an unreadable file', stored: undefined });
    restoreState(folder, start).persist({ term: null, register: { value: 1, generation: last, highest: null } });
    expect(restoreState(folder, start)).toMatchObject({ found: 'an unreadable file', stored: undefined });
  });

  it('distinguishes a stored state without a term from a lost state', () => {
    restoreState(folder, start);
    expect(restoreState(folder, start).stored).toEqual({ term: null });
    writeFileSync(join(folder, 'node.json'), 'nonsense');
    expect(restoreState(folder, start).stored).toBeUndefined();
  });
});

describe('the state file', () => {
  const file = () => join(folder, 'node.json');

  it.each(releasedFiles('*/state-*.json'))('%s is stored as version 3 with all its content', (name) => {
    const text = readReleased(name);
    const old = JSON.parse(text);
    const { bootId, began, offset, drift, wander } = old.oscillator;
    const sameHost = { ...start, bootId, now: began + 1_000_000, oscillator: { offset, drift, wander } };
    writeFileSync(file(), text);

    // The first start reads the released file, and the second reads the migrated one.
    for (const starts of [1, 2]) {
      const restored = restoreState(folder, sameHost);
      expect(restored).toMatchObject({ found: 'the same oscillator', incarnation: old.incarnation + starts });
      expect(restored.stored).toEqual({ term: old.term, register: old.register, program: old.program });
      expect(restored.clock.reading(sameHost.now, 0 as MonoTime, 0).frequency).toBe(old.frequency ?? 0);
      expect(JSON.parse(readFileSync(file(), 'utf8'))).toEqual({
        format: 'lockstep-state',
        version: 3,
        frequency: 0,
        ...old,
        incarnation: old.incarnation + starts,
      });
    }
    expect(readdirSync(folder)).toEqual(['node.json']);
  });

  it.each([
    ['only a marker', 4, {}],
    ['the keys of version 3', 4, JSON.parse(readReleased('86be207/state-ledger.json'))],
    ['counters that version 3 rejects', 12, { incarnation: Number.MAX_SAFE_INTEGER }],
  ])('of a later version with %s stops the node and stays unchanged', (_, version, content) => {
    const text = JSON.stringify({ format: 'lockstep-state', version, ...content });
    writeFileSync(file(), text);
    expect(() => restoreState(folder, start)).toThrow(StateError);
    expect(() => restoreState(folder, start)).toThrow(
      `${file()} has state format version ${version}, and this build reads versions up to 3. The file is unchanged. Run the newer Lockstep`,
    );
    expect(readdirSync(folder)).toEqual(['node.json']);
    expect(readFileSync(file(), 'utf8')).toBe(text);
  });

  it.each([
    { format: 'lockstep-history', version: 4 },
    { format: 'lockstep-state', version: '4' },
    { format: 'lockstep-state', version: 0 },
    { format: 'lockstep-state' },
    { version: 3 },
  ])('with the invalid marker %j is set aside', (marker) => {
    writeFileSync(file(), JSON.stringify({ ...marker, ...JSON.parse(readReleased('86be207/state-member.json')) }));
    expect(restoreState(folder, start)).toMatchObject({ found: 'an unreadable file', stored: undefined });
  });

  it('is set aside under a new name each time that it is damaged', () => {
    const paths = ['first', 'second', 'third'].map((text) => {
      writeFileSync(file(), text);
      return restoreState(folder, start).unreadable ?? '';
    });
    expect(paths).toEqual([`${file()}.unreadable`, `${file()}.unreadable.2`, `${file()}.unreadable.3`]);
    expect(paths.map((path) => readFileSync(path, 'utf8'))).toEqual(['first', 'second', 'third']);
  });

  it('stops the node and stays in place if the system cannot read it', () => {
    mkdirSync(file());
    expect(() => restoreState(folder, start)).toThrow(
      `${file()} cannot be used (EISDIR). The file is unchanged. Make it readable`,
    );
    expect(readdirSync(folder)).toEqual(['node.json']);
  });
});

describe("the value that a user's program stores", () => {
  it('survives restarts, even with numbers that would be implausible as a term', () => {
    const program = { votes: [1e300, null, 'a'] };
    restoreState(folder, start).persist({ term: null, program });
    restoreState(folder, start);
    expect(restoreState(folder, start).stored).toEqual({ term: null, program });
  });
});

it('starts a clock with a large drift at its offset again, and stores no rate correction that it could not read', async () => {
  const large = {
    ...start,
    clocks: clockSettingsOf({ drifts: 'large' }),
    oscillator: { offset: 700, drift: 9_000, wander: 0 },
  };
  await restoreState(folder, large).persistFrequency(ppm(-9_000));
  const hourLater = start.now + 3_600e6;
  const again = restoreState(folder, { ...large, now: hourLater });
  expect(again.unreadable).toBeUndefined();
  expect(raw(again, hourLater) - hourLater).toBe(700);
});
