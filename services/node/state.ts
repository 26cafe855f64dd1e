/**
 * The state that survives a node's restart: its incarnation, its oscillator (raw clock) and frequency correction, the
 * highest term that it accepted, the ledger's register, and the value that a user's program has stored.
 *
 * A hardware oscillator keeps running when a process dies, so a node that restarts on the same host must continue with
 * the same simulated oscillator. The file stores the oscillator's start time and the seed of its random rate changes.
 * From these, the node computes the oscillator's current value. With large drifts, that value would be minutes off after
 * a few hours, so every start begins a new oscillator at the configured offset.
 *
 * Writes are atomic. A damaged file is renamed, and the node logs a warning and starts without its state. The node
 * exits, and leaves the file unchanged, if the file has a later version or the system refuses to read it: such a file
 * may hold a valid term and fencing token.
 */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ClockSettings } from '../../shared/algorithms/clocks/index.ts';
import { createOscillator, wander } from '../../shared/algorithms/clocks/oscillator.ts';
import { type Incarnation, incarnation, type PersistentState } from '../../shared/core/protocol.ts';
import { stream } from '../../shared/core/random.ts';
import { none, type Ppm, ppm, type TrueTime } from '../../shared/core/time.ts';
import { VirtualClock } from '../../shared/runtime/driver/virtual-clock.ts';
import { maxFrequencyOf } from '../../shared/runtime/node/clock-settings.ts';
import type { OscillatorConfig } from '../common/config/node-config.ts';
import { describeFileError, isDiskFull } from '../common/files.ts';
import { isRefusal, renamePath, retryWhileHeld } from '../common/held-files.ts';
import { type NodeState, parseState, serializeState, stateVersion } from './state-format.ts';
import { StateWriter } from './state-writer.ts';

export interface StartContext {
  readonly bootId: string;
  readonly now: TrueTime;
  /** The host's wall clock, in microseconds. */
  readonly wallUs: number;
  readonly oscillator: OscillatorConfig;
  readonly seed: number;
  readonly clocks: ClockSettings;
}

export interface RestoredState {
  readonly incarnation: Incarnation;
  readonly clock: VirtualClock;
  /** The protocol's persisted state; `undefined` if the file is new or damaged. */
  readonly stored: PersistentState | undefined;
  /** Persists the state before returning. Throws a `StateError` if the write fails. */
  readonly persist: (stored: PersistentState) => void;
  readonly persistInBackground: (stored: PersistentState) => Promise<void>;
  /** Persists the frequency correction in the background, like an NTP drift file, if it has changed noticeably. */
  readonly persistFrequency: (frequency: Ppm) => Promise<void>;
  /** Repeats a write that has failed in the background, with the newest state. */
  readonly retryWrite: () => Promise<void>;
  /** Returns when the writes in the background are on disk. */
  readonly finishWrites: () => void;
  /** What the node found at the start, for the log. */
  readonly found: 'nothing' | 'the same oscillator' | 'another oscillator' | 'an unreadable file';
  /** The path to which a damaged file was moved. */
  readonly unreadable?: string;
}

/** The state cannot be read or written. The message says what to do. */
export class StateError extends Error {}

type ProtocolFields = Pick<NodeState, 'term' | 'register' | 'program'>;

export function restoreState(directory: string, start: StartContext): RestoredState {
  const file = join(directory, 'node.json');
  const saved = readState(file, start.wallUs);
  const previous = typeof saved === 'object' ? saved : undefined;
  const keepsOscillator = start.clocks.drifts !== 'large';
  const isSame = keepsOscillator && previous !== undefined && isSameOscillator(previous.oscillator, start);
  const next: NodeState = {
    incarnation: Math.max((previous?.incarnation ?? 0) + 1, start.wallUs),
    oscillator: isSame
      ? previous.oscillator
      : { bootId: start.bootId, began: start.now, ...start.oscillator, seed: start.seed },
    ...pickProtocolFields(previous ?? { term: null }),
    // A new oscillator has a different drift, so the old correction does not apply.
    frequency: isSame ? previous.frequency : 0,
  };
  const unreadable = saved === 'unreadable' ? setAside(file) : undefined;
  const writer = new StateWriter(file);
  let latest = next;
  const update = (change: Partial<NodeState>): void => {
    latest = { ...latest, ...change };
    runFileOperation(file, () => writer.write(serializeState(latest)));
  };
  const updateInBackground = (change: Partial<NodeState>): Promise<void> => {
    latest = { ...latest, ...change };
    return writer.writeInBackground(serializeState(latest)).catch((error) => throwStateError(file, error));
  };
  update(next);
  function describeSaved() {
    if (saved === 'unreadable') return 'an unreadable file';
    if (previous === undefined) return 'nothing';
    return isSame ? 'the same oscillator' : 'another oscillator';
  }
  const found = describeSaved();
  return {
    incarnation: incarnation(next.incarnation),
    clock: restoreClock(next, start),
    stored: previous === undefined ? undefined : (pickProtocolFields(previous) as PersistentState),
    persist: (stored) => update(pickProtocolFields(stored as ProtocolFields)),
    persistInBackground: (stored) => updateInBackground(pickProtocolFields(stored as ProtocolFields)),
    async persistFrequency(frequency) {
      if (keepsOscillator && Math.abs(frequency - latest.frequency) > minFrequencyChange)
        await updateInBackground({ frequency });
    },
    retryWrite: () => writer.retry().catch((error) => throwStateError(file, error)),
    finishWrites: () => runFileOperation(file, () => writer.finish()),
    found,
    ...(unreadable === undefined ? {} : { unreadable }),
  };
}

/** Selects the protocol's fields from the state, without those of the runtime. */
const pickProtocolFields = ({ term, register, program }: ProtocolFields): ProtocolFields => ({
  term,
  ...(register === undefined ? {} : { register }),
  ...(program === undefined ? {} : { program }),
});

/** Whether the stored oscillator is still valid: same host, same boot and same settings. */
const isSameOscillator = (
  o: NodeState['oscillator'],
  { bootId, now, oscillator: { offset, drift, wander } }: StartContext,
): boolean => o.bootId === bootId && o.began <= now && o.offset === offset && o.drift === drift && o.wander === wander;

/**
 * A smaller change of the frequency correction is not saved. In parts per million; a rate error of this size adds 1 µs
 * in ten seconds.
 */
const minFrequencyChange = 0.1;

function restoreClock(
  { oscillator: { began, seed }, frequency }: NodeState,
  { now, oscillator: { offset, drift, wander: deviation }, clocks }: StartContext,
): VirtualClock {
  const variation = deviation === 0 ? undefined : wander(deviation, stream(seed, 'wander'));
  const clock = new VirtualClock(createOscillator(began as TrueTime, offset, drift, variation), maxFrequencyOf(clocks));
  clock.advanceTo(now);
  clock.adjust(now, { how: 'slew', by: none, rate: ppm(0), frequency: ppm(frequency) });
  return clock;
}

/** Returns `undefined` if there is no file. Throws a `StateError` for a file that must not be replaced. */
function readState(file: string, wallUs: number): NodeState | 'unreadable' | undefined {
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

const startEmpty = 'remove it to start without the stored term, counter and fencing token.';

function readText(file: string): string | undefined {
  try {
    return retryWhileHeld(() => readFileSync(file, 'utf8'));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new StateError(
      `${file} ${describeFileError(error)}. The file is unchanged. Make it readable, or ${startEmpty}`,
    );
  }
}

/**
 * Renames a damaged file to the first free name of `node.json.unreadable`, `node.json.unreadable.2` and so on. Returns
 * that path.
 */
function setAside(file: string): string {
  let path = `${file}.unreadable`;
  for (let number = 2; existsSync(path); number += 1) path = `${file}.unreadable.${number}`;
  runFileOperation(file, () => renamePath(file, path));
  return path;
}

function runFileOperation(file: string, change: () => void): void {
  try {
    change();
  } catch (error) {
    throwStateError(file, error);
  }
}

function throwStateError(file: string, error: unknown): never {
  const problem = `STATE_DIR=${dirname(file)} ${describeFileError(error)}`;
  const cause = `The system did not replace ${file} (${(error as NodeJS.ErrnoException).code}).`;
  throw new StateError(`${problem}; ${adviseOn(error)}. ${cause}`);
}

/** Another STATE_DIR is no remedy, because `lockstep up` and the containers choose that folder themselves. */
function adviseOn(error: unknown): string {
  if (isDiskFull(error)) return 'free some space on its disk';
  return isRefusal(error) ? 'close any program that has its files open, or make it writable' : 'make it writable';
}
