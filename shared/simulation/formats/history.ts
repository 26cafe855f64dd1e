/**
 * The history file: its contents and its writer. docs/reference/formats.md describes the format.
 *
 * The marker (`format` and `version`) and the run record (the configuration of the run) are extra keys of the first
 * event, not a line of their own. Every line is therefore an event, as programs written for versions 1 and 2 expect.
 */

import { isSilent } from '../../core/node-state.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { storedStarts } from './election-start.ts';
import type { RunInfo, RunRecord } from './run-record.ts';
import { historyFormat } from './version.ts';

/** Versions 1 and 2 have no run record. Later versions have the header of version 3, and are read as that. */
export type HistoryHeader<Run extends RunInfo = RunRecord> =
  { readonly version: 3; readonly run: Run } | { readonly version: 1 | 2; readonly run?: undefined };

export type HistoryFile = HistoryHeader & {
  /**
   * Every line of the file, in the file's order. This includes the events that the console added, and the kinds of
   * event that only version 1 has.
   */
  readonly events: readonly HistoryEvent[];
};

/**
 * The lines of a file can be in any order. Within one microsecond, `seq` gives the order in which the events were
 * recorded.
 */
export const compareEvents = (a: EventPosition, b: EventPosition): number => a.trueUs - b.trueUs || a.seq - b.seq;
export type EventPosition = Pick<HistoryEvent, 'trueUs' | 'seq'>;

export const inTimeOrder = (events: readonly HistoryEvent[]): readonly HistoryEvent[] => events.toSorted(compareEvents);

/**
 * The oldest version with a run record that has all keys of an event. Version 4 adds a silent node's `state`. Version 5
 * adds `counted` to a Berkeley round, and `status` to a report.
 */
export function versionOfEvent(event: object): number {
  const { state, counted, message } = event as Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>>;
  if (counted !== undefined || (message?.kind === 'berkeley.report' && message.status !== undefined)) return 5;
  return isSilent(state) ? 4 : 3;
}

/** The same for the run record. Version 4 adds `checkedUntilUs`, and version 6 two settings of the election. */
export function versionOfRecord(run: RunInfo | undefined): number {
  const { hopWithin, waitsForMembers } = run?.config.election ?? {};
  if (hopWithin !== undefined || waitsForMembers !== undefined) return 6;
  return run?.checkedUntilUs === undefined ? 3 : 4;
}

/** Writes the oldest version that can hold the history, so that older releases read it if they can. */
export function writeHistory({ version, run }: HistoryHeader, events: readonly object[]): string {
  const needed = events.reduce((max: number, event) => Math.max(max, versionOfEvent(event)), versionOfRecord(run));
  const header = { version: run === undefined ? version : needed, run };
  return events.map((event, i) => (i === 0 ? writeFirstLine(header, events.length, event) : writeLine(event))).join('');
}

export const writeLine = (event: object): string => `${JSON.stringify(event)}\n`;

export const writeFirstLine = (
  { version, run }: { readonly version: number; readonly run?: RunRecord | undefined },
  eventCount: number,
  event: object,
): string => writeLine({ format: historyFormat.id, version, ...(run && { eventCount, run: toStored(run) }), ...event });

function toStored(run: RunRecord): object {
  const { election } = run.config;
  return {
    ...run,
    config: { ...run.config, election: election && { ...election, begins: storedStarts[election.begins] } },
  };
}

/** The part of a run from the first of `events` to `untilUs`. It must have every node's events up to `untilUs`. */
export interface HistorySpan {
  readonly header: HistoryHeader<RunInfo>;
  /** Ordered by true time. */
  readonly events: readonly { readonly trueUs: number }[];
  readonly untilUs: number;
}

export function writeHistorySpan({ header, events, untilUs }: HistorySpan): string {
  const fromUs = events[0]?.trueUs ?? untilUs;
  const checkedUs = header.run?.checkedUntilUs ?? fromUs;
  const checkedUntilUs = fromUs < checkedUs && checkedUs <= untilUs ? checkedUs : undefined;
  return writeHistory(
    header.run === undefined ? header : { ...header, run: { ...header.run, fromUs, untilUs, checkedUntilUs } },
    events,
  );
}

/** A console of release 0.1.0 reports no configuration, so its history is written as version 2. */
export const headerOf = (run: RunInfo | undefined): HistoryHeader<RunInfo> =>
  run === undefined ? { version: 2 } : { version: 3, run };
