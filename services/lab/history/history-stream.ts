/**
 * Reads a history file of any length in bounded memory. It accepts and refuses the same contents as `readHistory`, with
 * the same messages.
 *
 * The first pass validates the file and surveys it. If the lines are out of order, or the file turns out to need
 * a migration, two more passes sort and survey it. Each call of `events` is another pass.
 */

import { compareEvents, type FileHeader } from '../../../shared/histories/file/history.ts';
import {
  emptyHistoryError,
  HeaderReader,
  type Line,
  LineError,
  parseLines,
  readEvent,
  rereadEvent,
} from '../../../shared/histories/file/history-reader.ts';
import { HistorySurvey } from '../../../shared/histories/replay/survey.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { isWireEvent } from '../../../shared/runtime/wire/events.ts';
import { usageFailure } from '../../common/cli/failure.ts';
import { type LongTask, runLongTask } from '../../common/cli/long-task.ts';
import { withSmallHeap } from '../../common/engine.ts';
import { EventSorter } from '../runner/event-sorter.ts';
import { interruptedEarly } from '../runner/partial.ts';
import { changedWhileRead, type HistorySource, openHistorySource } from './history-source.ts';

export interface HistoryStream {
  readonly source: HistorySource;
  readonly header: FileHeader;
  readonly eventCount: number;
  readonly survey: HistorySurvey;
  /** In time order, with the console's notes. */
  events(): Iterable<HistoryEvent>;
  /** The share of the whole work that remains after the history has been opened. */
  readonly remaining: Share;
}

/** A part of the progress line's range, which is from 0 to 1. */
type Share = readonly [from: number, to: number];
/** Rough shares of the time. Whether the file must be sorted is known only after it has been read. */
const shares = {
  read: [0, 0.5],
  useAsRead: [0.5, 1],
  sort: [0.5, 0.75],
  merge: [0.75, 0.85],
  useSorted: [0.85, 1],
} as const;

/** The progress when `fraction` of `share` is done. */
export const progressOf = ([from, to]: Share, fraction: number): number => from + (to - from) * fraction;

/**
 * Opens the history at `path`, runs `work` as a long task, and closes the history. Ctrl-C before `work` starts throws a
 * `Failure`.
 */
export function withHistoryStream<T>(
  path: string,
  flags: { readonly json?: boolean | undefined },
  work: (history: HistoryStream, task: LongTask) => Promise<T>,
): Promise<T> {
  return withSmallHeap(async () => {
    // Reading a pipe blocks the thread. Ctrl-C must then end the process, so the task starts afterwards.
    const source = openHistorySource(path);
    let sorter: EventSorter | undefined;
    try {
      return await runLongTask(flags, async (task) => {
        const { header, eventCount, survey } = await scan(source, task);
        if (survey !== undefined)
          return work(
            { source, header, eventCount, survey, events: () => reread(source), remaining: shares.useAsRead },
            task,
          );
        const sorted = new EventSorter((line) => rereadEvent(line, header));
        sorter = sorted;
        await forEachLine(source, task, 'Sorting', shares.sort, (line) =>
          sorted.add(readEvent(line, header), line.text),
        );
        const history = {
          source,
          header,
          eventCount,
          survey: new HistorySurvey(),
          events: () => sorted.sorted(),
          remaining: shares.useSorted,
        };
        await forEachEvent({ ...history, remaining: shares.merge }, task, 'Sorting', (event) =>
          history.survey.observe(event),
        );
        return work(history, task);
      });
    } catch (error) {
      throw error instanceof LineError ? usageFailure(error.describe(source.name)) : error;
    } finally {
      sorter?.close();
      source.close();
    }
  });
}

/** Returns a survey only if every line is a valid event in time order, and needs no migration. */
async function scan(
  source: HistorySource,
  task: LongTask,
): Promise<Pick<HistoryStream, 'header' | 'eventCount'> & { survey: HistorySurvey | undefined }> {
  const reader = new HeaderReader();
  let survey: HistorySurvey | undefined = new HistorySurvey();
  let previous: HistoryEvent | undefined;
  await forEachLine(source, task, 'Reading', shares.read, (line) => {
    reader.add(line);
    if (survey === undefined) return;
    const event = tryToReadEvent(line);
    if (event === undefined || (previous !== undefined && compareEvents(previous, event) > 0)) survey = undefined;
    else survey.observe(event);
    previous = event;
  });
  if (reader.lineCount === 0) throw usageFailure(emptyHistoryError(source.name));
  const header = reader.header();
  return { header, eventCount: reader.lineCount, survey: header.lacksFields ? undefined : survey };
}

/** Whether the line is really invalid depends on the header, which is known only after the last line. */
function tryToReadEvent(line: Line): HistoryEvent | undefined {
  try {
    return readEvent(line, {}, isWireEvent);
  } catch (error) {
    if (error instanceof LineError) return undefined;
    throw error;
  }
}

function* reread(source: HistorySource): Generator<HistoryEvent> {
  try {
    for (const line of source.lines()) if (line.trim() !== '') yield rereadEvent(line);
  } catch (error) {
    throw error instanceof SyntaxError ? changedWhileRead(source.name) : error;
  }
}

async function forEachLine(
  source: HistorySource,
  task: LongTask,
  activity: string,
  share: Share,
  visit: (line: Line) => void,
): Promise<void> {
  let characters = 0;
  for (const line of parseLines(source.lines())) {
    visit(line);
    characters += line.text.length + 1;
    if (task.shouldPause())
      await pauseOrThrow(task, `${activity} ${source.name}`, progressOf(share, characters / source.size));
  }
  await pauseOrThrow(task, `${activity} ${source.name}`, progressOf(share, 1));
}

/** Throws a `Failure` on Ctrl-C. */
export async function forEachEvent(
  history: HistoryStream,
  task: LongTask,
  activity: string,
  visit: (event: HistoryEvent) => void,
): Promise<void> {
  let count = 0;
  for (const event of history.events()) {
    visit(event);
    count += 1;
    if (task.shouldPause())
      await pauseOrThrow(
        task,
        `${activity} ${history.source.name}`,
        progressOf(history.remaining, count / history.eventCount),
      );
  }
  await pauseOrThrow(task, `${activity} ${history.source.name}`, progressOf(history.remaining, 1));
}

/**
 * Throws a `Failure` on Ctrl-C. Call it after a loop too, because a signal that is still unread at the end of the task
 * is lost.
 */
export async function pauseOrThrow(task: LongTask, text: string, fraction: number): Promise<void> {
  task.show(text, fraction);
  await task.pause();
  if (task.signal.aborted) throw interruptedEarly();
}
