/**
 * What a node remembers over its own death: how often it was started, which oscillator it has and what makes up for its rate, the newest
 * leadership that it agreed to, and what stands in the ledger's register.
 *
 * An oscillator goes on whatever happens to the process that reads it, so a node that starts again on the same host must
 * find the same one: it is told by where it began and by the seed of its wander, and is run forward from there. The file
 * appears whole or not at all. One that makes no sense is amnesia, which is said and survived, and the file is kept. Where nothing
 * can be written, nothing may be promised either: the node has to end.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { oscillator, wander } from '../../shared/clocks/oscillator.ts';
import { VirtualClock } from '../../shared/host/virtual-clock.ts';
import { type Incarnation, incarnation, type PersistentState } from '../../shared/protocol.ts';
import { stream } from '../../shared/random.ts';
import { none, type Ppm, ppm, type TrueTime } from '../../shared/time.ts';
import { beyond, furthest } from '../../shared/wire/plausible.ts';
import type { OscillatorConfig } from './config.ts';
import { unusableState } from './files.ts';

export interface Start {
  readonly bootId: string;
  readonly now: TrueTime;
  /** The host's wall clock, in microseconds. */
  readonly wallUs: number;
  readonly oscillator: OscillatorConfig;
  readonly seed: number;
}

export interface Restored {
  readonly incarnation: Incarnation;
  readonly clock: VirtualClock;
  /** What the protocol kept; nothing where the file is new or unreadable. */
  readonly stored: PersistentState | undefined;
  /** Returns when it is on the disk, and throws an `Unwritable` where it cannot be. */
  readonly keep: (stored: PersistentState) => void;
  /** The same for what makes up for the rate of the oscillator, as a drift file does; written where it has changed. */
  readonly keepFrequency: (frequency: Ppm) => void;
  /** What is worth telling of how it was found. */
  readonly found: 'nothing' | 'the same oscillator' | 'another oscillator' | 'an unreadable file';
  /** Where an unreadable file was put. */
  readonly unreadable?: string;
}

/** The disk does not take what the node must remember; the message says what to do. */
export class Unwritable extends Error {}

const term = z.strictObject({ number: z.int().min(0), node: z.int().min(1), incarnation: z.int().min(0) });
const register = z.strictObject({
  value: z.int().min(0),
  generation: z.int().min(0),
  highest: z.strictObject({ term, count: z.int().min(0) }).nullable(),
});
const record = z.strictObject({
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
  frequency: z.number().min(-1_000).max(1_000).default(0),
});
type Saved = z.infer<typeof record>;
type Kept = Pick<Saved, 'term' | 'register'>;

export function restore(directory: string, start: Start): Restored {
  const file = join(directory, 'node.json');
  const saved = read(file, start.wallUs);
  const before = typeof saved === 'object' ? saved : undefined;
  const same = before !== undefined && continues(before.oscillator, start);
  const next: Saved = {
    incarnation: Math.max((before?.incarnation ?? 0) + 1, start.wallUs),
    oscillator: same ? before.oscillator : { bootId: start.bootId, began: start.now, ...start.oscillator, seed: start.seed },
    ...kept(before ?? { term: null }),
    // Another oscillator is wrong in another way.
    frequency: same ? before.frequency : 0,
  };
  const unreadable = `${file}.unreadable`;
  if (saved === 'unreadable') attempt(directory, () => renameSync(file, unreadable));
  write(file, next);
  let latest = next;
  const keep = (change: Partial<Saved>): void => {
    latest = { ...latest, ...change };
    write(file, latest);
  };
  const found =
    saved === 'unreadable' ? 'an unreadable file' : before === undefined ? 'nothing' : same ? 'the same oscillator' : 'another oscillator';
  return {
    incarnation: incarnation(next.incarnation),
    clock: clockOf(next, start),
    stored: before === undefined ? undefined : (kept(before) as PersistentState),
    keep: (stored) => keep(kept(stored as Kept)),
    keepFrequency: (frequency) => Math.abs(frequency - latest.frequency) > noticeable && keep({ frequency }),
    found,
    ...(saved === 'unreadable' ? { unreadable } : {}),
  };
}

/** What the protocol keeps, without what the world keeps beside it. */
const kept = ({ term, register: held }: Kept): Kept => ({ term, ...(held === undefined ? {} : { register: held }) });

/** Another host, another start of it, or other settings: another oscillator. */
const continues = (o: Saved['oscillator'], { bootId, now, oscillator: { offset, drift, wander } }: Start): boolean =>
  o.bootId === bootId && o.began <= now && o.offset === offset && o.drift === drift && o.wander === wander;

/** In parts per million: a clock that is off by that much errs by as many microseconds in ten seconds. */
const noticeable = 0.1;

function clockOf({ oscillator: { began, seed }, frequency }: Saved, { now, oscillator: { offset, drift, wander: deviation } }: Start): VirtualClock {
  const wobble = deviation === 0 ? undefined : wander(deviation, stream(seed, 'wander'));
  const clock = new VirtualClock(oscillator(began as TrueTime, offset, drift, wobble));
  clock.pass(now);
  clock.adjust(now, { how: 'slew', by: none, rate: ppm(0), frequency: ppm(frequency) });
  return clock;
}

/** What it counted to must leave room to count on, as in frames. */
function read(file: string, wallUs: number): Saved | 'unreadable' | undefined {
  try {
    const saved = record.parse(JSON.parse(readFileSync(file, 'utf8')));
    return beyond(saved, furthest(wallUs)) === undefined ? saved : 'unreadable';
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : 'unreadable';
  }
}

function write(file: string, saved: Saved): void {
  const beside = `${file}.new`;
  attempt(dirname(file), () => {
    // A user who tidies up takes the folder away from under a node at work, which still knows everything.
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(beside, JSON.stringify(saved), { mode: 0o600, flush: true });
    renameSync(beside, file);
  });
}

/** One that may fail for reasons that the user can do something about. */
function attempt(directory: string, change: () => void): void {
  try {
    change();
  } catch (error) {
    throw new Unwritable(`STATE_DIR=${directory} ${unusableState(error)}`);
  }
}
