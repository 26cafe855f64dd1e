/**
 * The history file: its contents and its writer. docs/reference/formats.md describes the format.
 *
 * The marker (`format` and `version`) and the run record (the configuration of the run) are extra keys of the first
 * event, not a line of their own. Every line is therefore an event.
 */

import type { Discipline } from '../../algorithms/clocks/disciplines/index.ts';
import { historyFormat } from '../../formats/version.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { ToleratedVerdict } from '../../scenarios/expected-verdicts.ts';
import { storedStarts } from '../../scenarios/file/election-start.ts';
import type { RunInfo, RunRecord } from './run-record.ts';

export interface HistoryHeader<Run extends RunInfo = RunRecord> {
  /** Absent if the history does not record its configuration. */
  readonly run?: Run | undefined;
  /** Set if its messages lack fields that the checkers read. Such a history has no `run`. */
  readonly lacksFields?: boolean | undefined;
}

/** What the reader knows about a file, apart from its events. */
export interface FileHeader extends HistoryHeader {
  /** The discipline of all clocks, if that is known without a `run`. */
  readonly discipline?: Discipline;
  /** See `RunContext`. */
  readonly lacksSilences: boolean;
  /** Set if the run's commands are neither in a timeline nor in notes of their own. */
  readonly lacksCommands?: boolean;
  readonly tolerated: readonly ToleratedVerdict[];
}

export interface HistoryFile extends FileHeader {
  /** Every line of the file, in the file's order. This includes the events that the console added, and retired kinds. */
  readonly events: readonly HistoryEvent[];
}

/**
 * The lines of a file can be in any order. Within one microsecond, `seq` gives the order in which the events were
 * recorded.
 */
export const compareEvents = (a: EventPosition, b: EventPosition): number => a.trueUs - b.trueUs || a.seq - b.seq;
export type EventPosition = Pick<HistoryEvent, 'trueUs' | 'seq'>;

export const inTimeOrder = (events: readonly HistoryEvent[]): readonly HistoryEvent[] => events.toSorted(compareEvents);

export const writeHistory = (header: HistoryHeader, events: readonly object[]): string =>
  events.map((event, i) => (i === 0 ? writeFirstLine(header, events.length, event) : writeLine(event))).join('');

export const writeLine = (event: object): string => `${JSON.stringify(event)}\n`;

/** The newest version needs a run record, so a copy of a file without one keeps that file's version. */
export function writeFirstLine({ run, lacksFields }: HistoryHeader, eventCount: number, event: object): string {
  const { id: format, version } = historyFormat;
  if (run === undefined) return writeLine({ format, version: lacksFields ? 1 : 2, ...event });
  return writeLine({ format, version, eventCount, run: toStored(run), ...event });
}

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
  return writeHistory({ ...header, run: header.run && { ...header.run, fromUs, untilUs, checkedUntilUs } }, events);
}
