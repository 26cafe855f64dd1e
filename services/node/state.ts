/**
 * What a node remembers over its own death: how often it was started, which oscillator it has and what makes up for its rate, the newest
 * leadership that it agreed to, and what stands in the ledger's register.
 *
 * An oscillator goes on whatever happens to the process that reads it, so a node that starts again on the same host must
 * find the same one: it is told by where it began and by the seed of its wander, and is run forward from there. The file
 * appears whole or not at all. One that makes no sense is amnesia, which is said and survived, and the file is kept. Where nothing
 * can be written, nothing may be promised either: the node has to end. It also ends, and leaves the file as it is, if the file is of a
 * later version or the system refuses to read it: such a file may hold a valid term and fencing token.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { oscillator, wander } from '../../shared/clocks/oscillator.ts';
import { VirtualClock } from '../../shared/host/virtual-clock.ts';
import { type Incarnation, incarnation, type PersistentState } from '../../shared/protocol.ts';
import { stream } from '../../shared/random.ts';
import { none, type Ppm, ppm, type TrueTime } from '../../shared/time.ts';
import type { OscillatorConfig } from '../common/config/node-config.ts';
import { unusableState, why } from '../common/files.ts';
import { type NodeState, parseState, serializeState, stateVersion } from './state-format.ts';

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
  /** Returns when it is on the disk, and throws a `StateError` where it cannot be. */
  readonly keep: (stored: PersistentState) => void;
  /** The same for what makes up for the rate of the oscillator, as a drift file does; written where it has changed. */
  readonly keepFrequency: (frequency: Ppm) => void;
  /** What is worth telling of how it was found. */
  readonly found: 'nothing' | 'the same oscillator' | 'another oscillator' | 'an unreadable file';
  /** Where an unreadable file was put. */
  readonly unreadable?: string;
}

/** The state cannot be read or written, so the node must not run. The message says what to do. */
export class StateError extends Error {}

type Kept = Pick<NodeState, 'term' | 'register'>;

export function restore(directory: string, start: Start): Restored {
  const file = join(directory, 'node.json');
  const saved = read(file, start.wallUs);
  const before = typeof saved === 'object' ? saved : undefined;
  const same = before !== undefined && continues(before.oscillator, start);
  const next: NodeState = {
    incarnation: Math.max((before?.incarnation ?? 0) + 1, start.wallUs),
    oscillator: same ? before.oscillator : { bootId: start.bootId, began: start.now, ...start.oscillator, seed: start.seed },
    ...kept(before ?? { term: null }),
    // Another oscillator is wrong in another way.
    frequency: same ? before.frequency : 0,
  };
  const unreadable = saved === 'unreadable' ? setAside(file) : undefined;
  write(file, next);
  let latest = next;
  const keep = (change: Partial<NodeState>): void => {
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
    ...(unreadable === undefined ? {} : { unreadable }),
  };
}

/** What the protocol keeps, without what the world keeps beside it. */
const kept = ({ term, register: held }: Kept): Kept => ({ term, ...(held === undefined ? {} : { register: held }) });

/** Another host, another start of it, or other settings: another oscillator. */
const continues = (o: NodeState['oscillator'], { bootId, now, oscillator: { offset, drift, wander } }: Start): boolean =>
  o.bootId === bootId && o.began <= now && o.offset === offset && o.drift === drift && o.wander === wander;

/** In parts per million: a clock that is off by that much errs by as many microseconds in ten seconds. */
const noticeable = 0.1;

function clockOf(
  { oscillator: { began, seed }, frequency }: NodeState,
  { now, oscillator: { offset, drift, wander: deviation } }: Start,
): VirtualClock {
  const wobble = deviation === 0 ? undefined : wander(deviation, stream(seed, 'wander'));
  const clock = new VirtualClock(oscillator(began as TrueTime, offset, drift, wobble));
  clock.pass(now);
  clock.adjust(now, { how: 'slew', by: none, rate: ppm(0), frequency: ppm(frequency) });
  return clock;
}

/** Returns `undefined` if there is no file. Throws a `StateError` for a file that must not be replaced. */
function read(file: string, wallUs: number): NodeState | 'unreadable' | undefined {
  const text = readText(file);
  if (text === undefined) return undefined;
  const parsed = parseState(text, wallUs);
  if (parsed.kind === 'later-version')
    throw new StateError(
      `${file} has state format version ${parsed.version}, and this build reads versions up to ${stateVersion}. The file is unchanged. ` +
        `Run the newer Lockstep that wrote it, or ${startEmpty}`,
    );
  return parsed.kind === 'state' ? parsed.state : 'unreadable';
}

const startEmpty = 'set STATE_DIR to an empty directory to start without the stored term, register and fencing token.';

function readText(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new StateError(`${file} ${why(error)}. The file is unchanged. Make it readable, or ${startEmpty}`);
  }
}

/** Renames a damaged file to the first free name of `node.json.unreadable`, `node.json.unreadable.2` and so on. Returns that path. */
function setAside(file: string): string {
  let path = `${file}.unreadable`;
  for (let number = 2; existsSync(path); number += 1) path = `${file}.unreadable.${number}`;
  attempt(dirname(file), () => renameSync(file, path));
  return path;
}

function write(file: string, saved: NodeState): void {
  const beside = `${file}.new`;
  attempt(dirname(file), () => {
    // A user who tidies up takes the folder away from under a node at work, which still knows everything.
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(beside, serializeState(saved), { mode: 0o600, flush: true });
    renameSync(beside, file);
  });
}

/** One that may fail for reasons that the user can do something about. */
function attempt(directory: string, change: () => void): void {
  try {
    change();
  } catch (error) {
    throw new StateError(`STATE_DIR=${directory} ${unusableState(error)}`);
  }
}
