/**
 * The file of a stored run. This is a stored format (docs/reference/formats.md#stored-run).
 *
 * Each line is a JSON object with a checksum, and adds to the lines before it. So the console only appends, and a
 * damaged line costs only itself. The head is repeated with each write, so that it survives too.
 */

import { crc32 } from 'node:zlib';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import { isObject, parseJson } from '../../../shared/core/json.ts';
import type { WallClock } from '../../../shared/core/wall-clock.ts';
import type { Change } from '../../../shared/monitor/facts/episodes.ts';
import { Journal, type JournalUpdate, type LiveRun } from '../../../shared/monitor/facts/journal.ts';
import type { HelloFrame, RuntimeName } from '../../../shared/monitor/frames/live-frames.ts';
import type { ClusterJournal } from '../../../shared/monitor/frames/stored-runs.ts';
import { Outline, type Position } from '../../../shared/monitor/journal/outline.ts';
import type { Progress, StoredRun } from '../../../shared/monitor/resume/stored-run.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';

const marker = { format: 'lockstep-journal', version: 1 } as const;
export const maxFileBytes = 16 * 1024 * 1024;

/** What the console knows of a run besides its journal. */
export interface RunFacts {
  readonly release: string;
  readonly nodes: HelloFrame['cluster'];
  readonly runtime: RuntimeName;
  readonly wall: WallClock;
  /** A digest of the release and the configuration. Only a console with the same one continues the run. */
  readonly cluster: string;
  /** A digest of who was allowed to view the cluster. */
  readonly audience: string;
}

export interface Head extends RunFacts, Progress {
  readonly run: LiveRun;
  /** The time of the journal's first sample. */
  readonly fromUs: number;
  readonly positions: readonly Position[];
}

export interface RunFile extends StoredRun {
  readonly head: Head;
}

/** The keys of a line that is not a head. */
export interface Part extends Partial<JournalUpdate> {
  readonly outline?: HistoryEvent;
  readonly violations?: readonly Verdict[];
}

const emptyUpdate: JournalUpdate = { episodes: [], changes: [], curve: { intervalUs: 0, samples: [] } };

const checksumOf = (text: string): string => `,"crc":"${crc32(text).toString(16).padStart(8, '0')}"}`;
const checksumLength = checksumOf('').length;

function formatLine(fields: object): string {
  const text = JSON.stringify(fields).slice(0, -1);
  return `${text}${checksumOf(text)}\n`;
}

export const formatPart: (part: Part) => string = formatLine;

export function formatHead({ journal, outline, progress }: StoredRun, facts: RunFacts): string {
  const fromUs = journal.curve.samples[0]?.atUs ?? progress.untilUs;
  return formatLine({ ...marker, run: journal.run, ...facts, fromUs, ...progress, positions: outline.positions });
}

/** Returns `undefined` if the line is damaged. */
function parseLine(line: string): Part | (Head & typeof marker) | undefined {
  const isIntact = line.endsWith(checksumOf(line.slice(0, -checksumLength)));
  return isIntact ? (parseJson(line) as Part | undefined) : undefined;
}

/** Returns the line's head, if it has one of this version. */
function parseHead(line: string): Head | undefined {
  const fields = line.startsWith(`{"format":"${marker.format}"`) ? parseLine(line) : undefined;
  return isObject(fields) && fields.version === marker.version ? (fields as unknown as Head) : undefined;
}

/** Returns the version of a text that is a stored run, or else `undefined`. */
export function versionOf(text: string): number | undefined {
  const [, version] = text.match(new RegExp(`^\\{"format":"${marker.format}","version":(\\d+)`, 'm')) ?? [];
  return version === undefined ? undefined : Number(version);
}

export const isLaterVersion = (version: number): boolean => version > marker.version;

/** Returns `undefined` if no head can be read. */
export function parseRunFile(text: string): RunFile | undefined {
  const journal = new Journal();
  const outline = new Outline();
  let head: Head | undefined;
  let violations: readonly Verdict[] = [];
  let listedIds: readonly number[] = [];
  let isDamaged = false;
  // A console that is killed may leave half a line at the end.
  for (const line of text.split(/\r?\n/).slice(0, -1)) {
    const part = parseLine(line);
    if (part === undefined) isDamaged ||= line !== '';
    else if ('format' in part) head = parseHead(line) ?? head;
    else if (part.violations !== undefined) violations = part.violations;
    else if (part.outline !== undefined) outline.observe(part.outline);
    else {
      journal.add({ ...emptyUpdate, ...part });
      listedIds = part.episodeIds ?? listedIds;
    }
  }
  if (head === undefined) return undefined;
  for (const position of head.positions) outline.moveTo(position);
  journal.run = { ...head.run, ...(isDamaged && { isDamaged }) };
  // The others did not fit into the file.
  if (!isDamaged) journal.droppedEpisodes += Math.max(0, listedIds.length - journal.episodes.length);
  const { untilUs, checkedUntilUs, setup, reports } = head;
  return { head, journal, outline, violations, progress: { untilUs, checkedUntilUs, setup, reports } };
}

/** Its journal has only the changes. */
type SkimmedFile = Pick<RunFile, 'head' | 'journal'>;

/** Decodes only the last head and the changes, which are a small part of a file. Returns `undefined` without a head. */
export function skimRunFile(bytes: Buffer): SkimmedFile | undefined {
  const head = findLastHead(bytes);
  if (head === undefined) return undefined;
  const changes = new Map<number, Change>();
  const opening = '\n{"changes":';
  for (let start = bytes.indexOf(opening); start !== -1; start = bytes.indexOf(opening, start + 1)) {
    // Half a line at the end gives an empty text.
    const part = parseLine(bytes.toString('utf8', start + 1, bytes.indexOf('\n', start + 1)).trimEnd());
    for (const change of (part as Part | undefined)?.changes ?? []) changes.set(change.id, change);
  }
  const journal = new Journal();
  journal.add({ ...emptyUpdate, changes: [...changes.values()] });
  return { head, journal };
}

function findLastHead(bytes: Buffer): Head | undefined {
  for (let end = bytes.lastIndexOf('\n'); end > 0; ) {
    const start = bytes.lastIndexOf('\n', end - 1);
    const head = parseHead(bytes.toString('utf8', start + 1, end).trimEnd());
    if (head !== undefined) return head;
    end = start;
  }
  return undefined;
}

export function toClusterJournal({ journal, head: { nodes, runtime, wall, setup } }: SkimmedFile): ClusterJournal {
  return { journal, nodes, runtime, wall, setup };
}
