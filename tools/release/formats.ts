/** The stored formats that have a marker: where their samples are, and how this build writes one. */
import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { parse } from 'yaml';
import { versionOf } from '../../services/console/runs/format.ts';
import { parseState, serializeState } from '../../services/node/state-format.ts';
import { openFolder } from '../../services/web/coursework/assignment/opened.ts';
import { encodeAssignment } from '../../services/web/coursework/assignment/url.ts';
import { zipWork } from '../../services/web/coursework/saved-work/stored-work.ts';
import { prepareExperiment } from '../../services/web/data/simulation/experiment/experiment.ts';
import { resultOf } from '../../services/web/data/simulation/experiment/result.ts';
import {
  encodeSharedRun,
  provenanceOf,
  writeSavedRun,
} from '../../services/web/data/simulation/experiment/shared-run.ts';
import { SimulatedCluster } from '../../services/web/data/simulation/worker/cluster.ts';
import { notesOf } from '../../services/web/data/storage/notes.ts';
import type { Episode } from '../../shared/monitor/facts/episodes.ts';
import { sheetTasks } from '../../shared/teaching/exercises/examples.ts';
import { formatExerciseUrl } from '../../shared/teaching/exercises/url.ts';
import { hashFiles, readReleased } from '../../test/helpers/released-files.ts';
import { lockstep } from '../../test/helpers/run-command.ts';
import { watchWithRestarts } from '../../test/helpers/swarm/restarted-console.ts';
import { browserOn } from '../../test/helpers/unit/saved-work.ts';
import { pageOn, storageOf } from '../../test/helpers/unit/storage.ts';

/** The content of each file, by its path in a release's folder. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

export interface StoredFormat {
  readonly name: string;
  /** The files of a release that have this format. The tests read every file that matches. */
  readonly pattern: string;
  versionOf(content: Buffer): number;
  /** Returns a sample, and the files with which the tests compare it. It may write into `scratch`. */
  write(scratch: string): Promise<Files>;
}

/** Returns the command's output. Throws if it fails, so that no error becomes a sample. */
async function print(...words: readonly string[]): Promise<string> {
  const { code, out, err } = await lockstep(...words);
  if (code !== 0) throw new Error(`lockstep ${words.join(' ')} exited with ${code}: ${out}${err}`);
  return out;
}

/** The first versions of most formats had no marker. */
const readMarker = (json: string | Buffer): number => JSON.parse(`${json}`).version ?? 1;
const matchVersion = (pattern: RegExp) => (content: Buffer) => Number(pattern.exec(`${content}`)?.[1] ?? 1);

async function writeHistory(scratch: string): Promise<Files> {
  const path = join(scratch, 'history.jsonl');
  await print('run', 'maekawa-deadlock', '--history', path);
  return { 'history-maekawa-deadlock.jsonl': readFileSync(path) };
}

async function writeState(): Promise<Files> {
  const parsed = parseState(readReleased('9ab0245d/state-ledger.json'), Number.MAX_SAFE_INTEGER);
  assert(parsed.kind === 'state');
  return { 'state-ledger.json': serializeState(parsed.state) };
}

async function writeRun(): Promise<Files> {
  const experiment = { scenario: { nodes: 3, spanS: 4 }, spanS: 5, edits: ['2s kill tapmi'] };
  const prepared = prepareExperiment(experiment, []);
  assert(prepared.ok);
  const cluster = new SimulatedCluster(prepared);
  while (!cluster.isOver) cluster.tick();
  const shared = { ...experiment, recorded: provenanceOf(resultOf(cluster).digest) };
  return { 'saved-run.json': writeSavedRun(shared), 'share-address.txt': `#run=${await encodeSharedRun(shared)}\n` };
}

async function writeAssignment(scratch: string): Promise<Files> {
  const folder = join(scratch, 'berkeley');
  await print('new', 'berkeley', folder, '--copy-for', 'lecturer');
  const files = [...hashFiles(folder).keys()].map((name) => [name, readFileSync(join(folder, name), 'utf8')] as const);
  const result = openFolder(new Map(files));
  assert(result.ok);
  const { opened } = result;
  return {
    ...Object.fromEntries(files.map(([name, text]) => [`assignments/${opened.assignment.name}/${name}`, text])),
    'assignment-address.txt': `#view=code&assignment=${await encodeAssignment(opened)}\n`,
  };
}

const sheetTask = sheetTasks.find(({ task }) => task === 'task-1') ?? assert.fail('the sheet has no task-1');
const input = { clocks: '3:00,3:10,2:53' };

async function describeQuestion(): Promise<object> {
  const command = ['exercise', sheetTask.exercise, `--clocks=${input.clocks}`];
  return { command, result: JSON.parse(await print(...command, '--json')).result };
}

async function writeExerciseUrl(): Promise<Files> {
  const url = `#view=exercises&${formatExerciseUrl({ exercise: sheetTask.exercise, input })}`;
  return { 'exercise/urls.jsonl': `${JSON.stringify({ url, ...(await describeQuestion()) })}\n` };
}

/** Opens the work that 0.14.0 stored, changes a task, and saves it. */
async function writeWork(): Promise<Files> {
  const stored = new Map(Object.entries<string>(JSON.parse(readReleased('9ab0245d/sheet-local-storage.json'))));
  const browser = browserOn(storageOf(stored));
  browser.remembered.remember(sheetTask, input, browser.remembered.inputOf(sheetTask));
  return {
    'sheet-local-storage.json': `${JSON.stringify(Object.fromEntries(stored), null, 1)}\n`,
    'lab-record/tasks.jsonl': `${JSON.stringify({ task: sheetTask.task, ...(await describeQuestion()) })}\n`,
    'lab-record/work.zip': await zipWork(browser),
  };
}

async function writeNotes(): Promise<Files> {
  const page = pageOn(storageOf());
  const notes = notesOf(page, 'sample');
  // The stored notes identify an episode by these keys alone.
  notes.writeNote({ kind: 'election', fromUs: 6_880_000 } as Episode, 'sols has the highest id.');
  notes.include({ kind: 'crash', fromUs: 6_000_000, node: 5 } as Episode, false);
  return { 'report-notes.json': `${page.browser.read('lockstep.notes')}\n` };
}

/** master and sols crash, the console restarts, and master returns. */
async function writeStoredRun(scratch: string): Promise<Files> {
  const lines = [
    [6, 'kill', 5],
    [9, 'kill', 4],
    [15, 'start', 5],
  ] as const;
  const { file } = await watchWithRestarts({ folder: scratch, lines, gaps: [[12, 13]], endS: 20 });
  return { 'stored-run.jsonl': readFileSync(file) };
}

function readWorkVersion(zip: Buffer): number {
  const files = unzipSync(zip);
  const list = files['lockstep-work.json'] ?? files['.lockstep-work.json'];
  return list === undefined ? 1 : readMarker(strFromU8(list));
}

export const formats: readonly StoredFormat[] = [
  {
    name: 'history',
    pattern: 'history-*.jsonl',
    versionOf: (content) => readMarker(`${content}`.split('\n')[0] ?? ''),
    write: writeHistory,
  },
  { name: 'node state', pattern: 'state-*.json', versionOf: readMarker, write: writeState },
  { name: 'saved run and shared URL', pattern: 'saved-run*.json', versionOf: readMarker, write: writeRun },
  {
    name: 'scenario file',
    pattern: 'scenario-*',
    versionOf: (content) => parse(`${content}`).lockstep,
    write: async () => ({ 'scenario-printed-lab-sheet-average.yaml': await print('scenarios', 'lab-sheet-average') }),
  },
  {
    name: 'assignment folder',
    pattern: 'assignments/*/assignment.yaml',
    versionOf: (content) => parse(`${content}`)['lockstep-assignment'],
    write: writeAssignment,
  },
  {
    name: 'URL of an assignment',
    pattern: 'assignment-address.txt',
    versionOf: matchVersion(/assignment=(\d+)\./),
    write: writeAssignment,
  },
  {
    name: 'URL of an exercise',
    pattern: 'exercise/urls.jsonl',
    versionOf: matchVersion(/&v=(\d+)/),
    write: writeExerciseUrl,
  },
  {
    name: 'remembered numbers',
    pattern: 'sheet-local-storage.json',
    versionOf: (content) => readMarker(JSON.parse(`${content}`)['lockstep.sheet']),
    write: writeWork,
  },
  { name: 'notes of a report', pattern: 'report-notes.json', versionOf: readMarker, write: writeNotes },
  {
    name: 'stored run',
    pattern: 'stored-run*.jsonl',
    versionOf: (content) => versionOf(`${content}`),
    write: writeStoredRun,
  },
  { name: 'saved work', pattern: 'lab-record/*.zip', versionOf: readWorkVersion, write: writeWork },
];
