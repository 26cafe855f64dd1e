/** Reads history files, for both the command line and the web UI. It reads every version and validates every line. */

import { z } from 'zod';
import { type Fields, isObject, parseJson } from '../../core/json.ts';
import { anyNodeId, count, integer } from '../../core/schema.ts';
import {
  groupDigits,
  isNestedTooDeeply,
  lineCountError,
  maxLineLength,
  maxNesting,
  maxViewedHours,
  maxViewedNodes,
  mayBeNestedTooDeeply,
} from '../../formats/limits.ts';
import { historyFormat, savedRunFormat, versionError } from '../../formats/version.ts';
import { type HistoryEvent, noteKinds } from '../../runtime/history.ts';
import { eventSchema } from '../../runtime/wire/event-schema.ts';
import { events } from '../../runtime/wire/events.ts';
import { toleratedInHistory } from '../../scenarios/file/tolerated-verdicts.ts';
import type { FileHeader, HistoryFile, HistoryHeader } from './history.ts';
import { migrateVersion1, version1Schemas } from './history-v1.ts';
import type { RunRecord } from './run-record.ts';
import { runRecord } from './run-record-schema.ts';

export type HistoryRead =
  { readonly ok: true; readonly file: HistoryFile } | { readonly ok: false; readonly error: string };

export interface Line {
  readonly number: number;
  readonly text: string;
  readonly fields: Fields;
}

export class LineError extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }

  /** `source` names the file. */
  describe(source: string): string {
    return `${source}, line ${this.line}: ${this.message}`;
  }
}

export const emptyHistoryError = (source: string): string => `${source} is empty: it contains no events`;

const shapedLink = events['link.shaped'].pick({ node: true, verb: true, to: true, how: true, lasts: true });
const givenCommand = {
  verb: z.string(),
  args: z.array(z.string()),
  nodes: z.array(anyNodeId),
  afterUs: integer,
  lasts: count.optional(),
  links: z.array(shapedLink).optional(),
};
const notes = noteKinds.map((kind) => {
  const schema = eventSchema(kind, kind === 'command.given' ? givenCommand : {});
  return [kind, schema.extend({ clockUs: integer.nullable() })] as const;
});
const schemas: ReadonlyMap<unknown, z.ZodType> = new Map<string, z.ZodType>([...Object.entries(events), ...notes]);
const schemasOfVersion1: ReadonlyMap<unknown, z.ZodType> = new Map([...schemas, ...Object.entries(version1Schemas)]);

/**
 * `source` names the text in error messages. `isForLabView` also applies the size limits of the web UI's Scenarios
 * view.
 */
export function readHistory(text: string, source: string, { isForLabView = false } = {}): HistoryRead {
  const tooLong = lineCountError(text, source);
  if (tooLong !== undefined) return { ok: false, error: tooLong };
  try {
    const lines = [...parseLines(text.split('\n'))];
    if (lines.length === 0) return { ok: false, error: emptyHistoryError(source) };
    const headerReader = new HeaderReader();
    for (const line of lines) headerReader.add(line);
    const header = headerReader.header();
    // Check the limits before validating the events, which takes most of the time.
    const excess = isForLabView ? labViewLimitError(header, lines) : undefined;
    if (excess !== undefined)
      return { ok: false, error: `${source} ${excess}. Use lockstep replay or lockstep export instead.` };
    return { ok: true, file: { ...header, events: lines.map((line) => readEvent(line, header)) } };
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return { ok: false, error: error.describe(source) };
  }
}

const notAnEvent = (line: number, reason: string): LineError =>
  new LineError(line, `this is not a history event as written by run --history (${reason})`);

/** Skips blank lines. Throws a `LineError` for a line that is not a JSON object within the limits. */
export function* parseLines(texts: Iterable<string>): Generator<Line> {
  let number = 0;
  for (const text of texts) {
    number += 1;
    if (text.length > maxLineLength)
      throw notAnEvent(number, `it is longer than ${groupDigits(maxLineLength)} characters`);
    if (text.trim() === '') continue;
    const fields = parseJson(text);
    if (mayBeNestedTooDeeply(text) && isNestedTooDeeply(fields))
      throw notAnEvent(number, `it is nested more than ${maxNesting} levels deep`);
    if (!isObject(fields)) throw notAnEvent(number, fields === undefined ? 'it is not JSON' : 'expected a JSON object');
    // The marker (the keys `format` and `version`) is checked at once, because in a later version the lines after it
    // may have any syntax.
    const error = markerError(fields);
    if (error !== undefined) throw new LineError(number, error);
    yield { number, text, fields };
  }
}

function markerError({ format, version, edits }: Fields): string | undefined {
  if (format === savedRunFormat.id || Array.isArray(edits))
    return 'this is a saved run, not a history. Open it in the Scenarios view of the web UI.';
  if (format === undefined) return undefined;
  if (format !== historyFormat.id)
    return `the format of this file is ${JSON.stringify(format).slice(0, 40)}; expected "${historyFormat.id}"`;
  return versionError(historyFormat, version);
}

/** Release 0.1.0 wrote version 2. */
const version2: FileHeader = { lacksSilences: true, lacksCommands: true, tolerated: toleratedInHistory(1) };
const version1: FileHeader = { ...version2, lacksFields: true, discipline: 'offset' };

/** Versions 3 to 7 differ only in optional keys. A saved copy has the newest version, so only the release tells its age. */
function headerOf(run: RunRecord, hadTimeline: boolean): FileHeader {
  const release = Number(/^0\.(\d+)\./.exec(run.release)?.[1] ?? Number.POSITIVE_INFINITY);
  const lacksCommands = run.scenario?.timeline === undefined && (hadTimeline || release < 16);
  return { run, lacksSilences: release <= 4, lacksCommands, tolerated: toleratedInHistory(release) };
}

/**
 * Finds the header of a file. It needs every line: the marker may be on any of them, so that a user can sort the lines.
 */
export class HeaderReader {
  #marked: Line | undefined;
  #secondMarked: Line | undefined;
  #count = 0;
  #latestUs = Number.NEGATIVE_INFINITY;
  /**
   * A version 1 file has no marker. It is recognised by its `clock.line` events, which have no frequency correction.
   */
  readonly #segments = { withFrequency: 0, withoutFrequency: 0 };

  get lineCount(): number {
    return this.#count;
  }

  add(line: Line): void {
    const { fields } = line;
    this.#count += 1;
    this.#latestUs = Math.max(this.#latestUs, typeof fields.trueUs === 'number' ? fields.trueUs : 0);
    if (fields.kind === 'clock.line')
      this.#segments['frequencyPpm' in fields ? 'withFrequency' : 'withoutFrequency'] += 1;
    if (fields.format === undefined) return;
    if (this.#marked === undefined) this.#marked = line;
    else this.#secondMarked ??= line;
  }

  /** Throws a `LineError` if the header is not valid. */
  header(): FileHeader {
    const marked = this.#marked;
    const second = this.#secondMarked;
    if (second !== undefined)
      throw new LineError(second.number, 'a second history begins here. A file can hold only one.');
    if (marked === undefined)
      return this.#segments.withoutFrequency > 0 && this.#segments.withFrequency === 0 ? version1 : version2;
    const { version, eventCount, run } = marked.fields;
    if (version === 1) return version1;
    if (version === 2) return version2;
    const parsed = runRecord.safeParse(run);
    if (parsed.success) {
      const record = eventCount === this.#count ? parsed.data : this.#adjustForEditedFile(parsed.data, eventCount);
      return headerOf(record, parsed.data.scenario !== undefined);
    }
    throw new LineError(
      marked.number,
      `the run record is not valid (${describeIssue(parsed.error.issues[0], ['run'])})`,
    );
  }

  /** A truncated or filtered file ends at its last event, and the stored results of its scenario no longer apply. */
  #adjustForEditedFile({ scenario, ...run }: RunRecord, eventCount: unknown): RunRecord {
    const caveat = `the file has ${this.#count} events, but was written with ${eventCount}`;
    return { ...run, untilUs: Math.max(this.#latestUs, run.fromUs), caveats: [caveat, ...run.caveats] };
  }
}

function labViewLimitError({ run }: HistoryHeader, lines: readonly Line[]): string | undefined {
  const nodes = run?.config.nodes.length ?? new Set(lines.map(({ fields }) => fields.node)).size;
  if (nodes > maxViewedNodes) return `has ${nodes} nodes, and the Scenarios view shows at most ${maxViewedNodes}`;
  const times = [
    ...lines.map(({ fields }) => Number(fields.trueUs)),
    ...(run === undefined ? [] : [run.fromUs, run.untilUs]),
  ];
  const hours = (times.reduce((a, b) => Math.max(a, b)) - times.reduce((a, b) => Math.min(a, b))) / 3_600e6;
  return hours > maxViewedHours
    ? `covers more than ${maxViewedHours} hours, the limit of the Scenarios view`
    : undefined;
}

function withoutHeader(fields: Fields): Fields {
  if (!('format' in fields || 'version' in fields || 'eventCount' in fields || 'run' in fields)) return fields;
  const { format, version, eventCount, run, ...stored } = fields;
  return stored;
}

const migrate = (fields: Fields, { lacksFields }: HistoryHeader): Fields =>
  lacksFields ? migrateVersion1(withoutHeader(fields)) : withoutHeader(fields);

/** Reads a line that `readEvent` has accepted before, without validating it again. */
export const rereadEvent = (text: string, header: HistoryHeader = {}): HistoryEvent =>
  migrate(JSON.parse(text), header) as HistoryEvent;

/**
 * Throws a `LineError` if the line is not a valid event. What `isSurelyValid` accepts is not validated again. The web
 * UI has no such test, because it may not compile schemas.
 */
export function readEvent(
  { number, fields }: Line,
  header: HistoryHeader = {},
  isSurelyValid?: (event: Fields) => boolean,
): HistoryEvent {
  const event = migrate(fields, header);
  if (isSurelyValid?.(event)) return event as HistoryEvent;
  const schema = (header.lacksFields ? schemasOfVersion1 : schemas).get(event.kind);
  if (schema === undefined)
    throw notAnEvent(
      number,
      typeof event.kind === 'string'
        ? `unknown kind ${JSON.stringify(event.kind.slice(0, 64)).slice(1, -1)}`
        : 'it has no kind',
    );
  const issue = schema.safeParse(event).error?.issues.find((found) => !isWireLimit(found));
  if (issue !== undefined) throw notAnEvent(number, `${event.kind}: ${describeIssue(issue)}`);
  return event as HistoryEvent;
}

/**
 * The protocol between real nodes limits sizes and values. The simulator has no such limits, so a scenario with 100
 * nodes or an extreme drift writes events that exceed them.
 */
const isWireLimit = ({ code, path: [key] }: z.core.$ZodIssue): boolean =>
  (code === 'too_big' || code === 'too_small') && key !== 'node' && key !== 'trueUs';

const describeIssue = (issue: z.core.$ZodIssue | undefined, within: readonly string[] = []): string =>
  `${[...within, ...(issue?.path ?? [])].join('.')}: ${issue?.message}`.slice(0, 200);
