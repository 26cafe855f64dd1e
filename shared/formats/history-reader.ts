/** Reads history files, for both the command line and the web UI. It reads every version and validates every line. */

import type { z } from 'zod';
import { type HistoryEvent, noteKinds } from '../history.ts';
import { integer } from '../model/schema.ts';
import { eventSchema } from '../wire/event-schema.ts';
import { events } from '../wire/events.ts';
import type { HistoryFile, HistoryHeader } from './history.ts';
import { type Fields, isObject, looksLikeVersion1, migrateVersion1, version1Schemas } from './history-v1.ts';
import { parseJson } from './json.ts';
import { groupDigits, isNestedTooDeeply, lineCountError, maxLineLength, maxNesting, maxViewedHours, maxViewedNodes } from './limits.ts';
import type { RunRecord } from './run-record.ts';
import { runRecord } from './run-record-schema.ts';
import { historyFormat, savedRunFormat, versionError } from './version.ts';

export type HistoryRead = { readonly ok: true; readonly file: HistoryFile } | { readonly ok: false; readonly error: string };

interface Line {
  readonly number: number;
  readonly fields: Fields;
}

class LineError extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

const notes = noteKinds.map((kind) => [kind, eventSchema(kind, {}).extend({ clockUs: integer.nullable() })] as const);
const schemas: ReadonlyMap<unknown, z.ZodType> = new Map<string, z.ZodType>([...Object.entries(events), ...notes]);
const schemasOfVersion1: ReadonlyMap<unknown, z.ZodType> = new Map([...schemas, ...Object.entries(version1Schemas)]);

/** `source` names the text in error messages. `isForLabView` also applies the size limits of the web UI's Lab view. */
export function readHistory(text: string, source: string, { isForLabView = false } = {}): HistoryRead {
  const tooLong = lineCountError(text, source);
  if (tooLong !== undefined) return { ok: false, error: tooLong };
  try {
    const lines = parseLines(text);
    if (lines.length === 0) return { ok: false, error: `${source} is empty: it contains no events` };
    const header = readHeader(lines);
    // Check the limits before validating the events, which takes most of the time.
    const excess = isForLabView ? labViewLimitError(header, lines) : undefined;
    if (excess !== undefined) return { ok: false, error: `${source} ${excess}. Use lockstep replay or lockstep export instead.` };
    return { ok: true, file: { ...header, events: lines.map((line) => readEvent(line, header.version)) } };
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return { ok: false, error: `${source}, line ${error.line}: ${error.message}` };
  }
}

const notAnEvent = (line: number, reason: string): LineError =>
  new LineError(line, `this is not a history event as written by run --history (${reason})`);

function parseLines(text: string): readonly Line[] {
  return text.split('\n').flatMap((line, i) => {
    if (line.trim() === '') return [];
    if (line.length > maxLineLength) throw notAnEvent(i + 1, `it is longer than ${groupDigits(maxLineLength)} characters`);
    const fields = parseJson(line);
    if (isNestedTooDeeply(fields)) throw notAnEvent(i + 1, `it is nested more than ${maxNesting} levels deep`);
    if (!isObject(fields)) throw notAnEvent(i + 1, fields === undefined ? 'it is not JSON' : 'expected a JSON object');
    // The marker (the keys `format` and `version`) is checked at once, because in a later version the lines after it may have any syntax.
    const error = markerError(fields);
    if (error !== undefined) throw new LineError(i + 1, error);
    return [{ number: i + 1, fields }];
  });
}

function markerError({ format, version, edits }: Fields): string | undefined {
  if (format === savedRunFormat.id || Array.isArray(edits)) return 'this is a saved run, not a history. Open it in the Lab view of the web UI.';
  if (format === undefined) return undefined;
  if (format !== historyFormat.id) return `the format of this file is ${JSON.stringify(format).slice(0, 40)}; expected "${historyFormat.id}"`;
  return versionError(historyFormat, version);
}

/** The marker may be on any line, so that a user can sort the lines of a file. */
function readHeader(lines: readonly Line[]): HistoryHeader {
  const [marked, second] = lines.filter(({ fields }) => fields.format !== undefined);
  if (second !== undefined) throw new LineError(second.number, 'a second history begins here. A file can hold only one.');
  if (marked === undefined) return { version: looksLikeVersion1(lines.map(({ fields }) => fields)) ? 1 : 2 };
  const { version, eventCount, run } = marked.fields;
  if (version === 1 || version === 2) return { version };
  const parsed = runRecord.safeParse(run);
  if (parsed.success) return { version: 3, run: eventCount === lines.length ? parsed.data : adjustForEditedFile(parsed.data, lines, eventCount) };
  throw new LineError(marked.number, `the run record is not valid (${describeIssue(parsed.error.issues[0], ['run'])})`);
}

function labViewLimitError({ run }: HistoryHeader, lines: readonly Line[]): string | undefined {
  const nodes = run?.config.nodes.length ?? new Set(lines.map(({ fields }) => fields.node)).size;
  if (nodes > maxViewedNodes) return `has ${nodes} nodes, and the Lab view shows at most ${maxViewedNodes}`;
  const times = [...lines.map(({ fields }) => Number(fields.trueUs)), ...(run === undefined ? [] : [run.fromUs, run.untilUs])];
  const hours = (times.reduce((a, b) => Math.max(a, b)) - times.reduce((a, b) => Math.min(a, b))) / 3_600e6;
  return hours > maxViewedHours ? `covers more than ${maxViewedHours} hours, the limit of the Lab view` : undefined;
}

/** A truncated or filtered file ends at its last event, and the stored results of its scenario no longer apply. */
function adjustForEditedFile({ scenario, ...run }: RunRecord, lines: readonly Line[], eventCount: unknown): RunRecord {
  const untilUs = lines.reduce((latest, { fields }) => Math.max(latest, Number(fields.trueUs)), run.fromUs);
  return { ...run, untilUs, caveats: [`the file has ${lines.length} events, but was written with ${eventCount}`, ...run.caveats] };
}

function readEvent({ number, fields }: Line, fileVersion: number): HistoryEvent {
  const { format, version, eventCount, run, ...stored } = fields;
  const event = fileVersion === 1 ? migrateVersion1(stored) : stored;
  const schema = (fileVersion === 1 ? schemasOfVersion1 : schemas).get(event.kind);
  if (schema === undefined)
    throw notAnEvent(
      number,
      typeof event.kind === 'string' ? `unknown kind ${JSON.stringify(event.kind.slice(0, 64)).slice(1, -1)}` : 'it has no kind',
    );
  const issue = schema.safeParse(event).error?.issues.find((found) => !isWireLimit(found));
  if (issue !== undefined) throw notAnEvent(number, `${event.kind}: ${describeIssue(issue)}`);
  return event as HistoryEvent;
}

/**
 * The protocol between real nodes limits sizes and values. The simulator has no such limits, so a scenario with 100 nodes or an extreme drift writes
 * events that exceed them.
 */
const isWireLimit = ({ code, path: [key] }: z.core.$ZodIssue): boolean =>
  (code === 'too_big' || code === 'too_small') && key !== 'node' && key !== 'trueUs';

const describeIssue = (issue: z.core.$ZodIssue | undefined, within: readonly string[] = []): string =>
  `${[...within, ...(issue?.path ?? [])].join('.')}: ${issue?.message}`.slice(0, 200);
