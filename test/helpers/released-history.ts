/** Checks that every history written by a release must pass. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { Recording } from '../../services/web/data/simulation/worker/recording.ts';
import { readHistory } from '../../shared/histories/file/history-reader.ts';
import { lockstep, temporaryFolder } from './run-command.ts';
import { isFailureBeyondGaps } from './verdicts.ts';

export function parseHistory(text: string) {
  const read = readHistory(text, 'history.jsonl');
  return read.ok ? read.file : expect.fail(read.error);
}

/** Plays a history in the web UI's monitor, and returns every frame that the web UI receives. */
export function playInWebUi(text: string) {
  const recording = new Recording(parseHistory(text));
  const frames = [];
  while (!recording.isOver) frames.push(...recording.tick());
  return { recording, frames };
}

const bugsIn = (verdicts) => verdicts.filter(isFailureBeyondGaps);

/**
 * Checks that replay, diff, export and the web UI all read the whole history. The history must come from a run without
 * bugs.
 */
export async function expectFullyReadable(path: string) {
  const text = readFileSync(path, 'utf8');
  const stored = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  // From version 3 on, the first line also has the marker and the run record, which are not part of its event.
  const { format: _, version, eventCount: __, run, ...first } = stored[0];
  if (version !== undefined) {
    stored[0] = first;
    const todaysRun = JSON.stringify({ run }).replace('"by-itself"', '"auto"').replace('"when-told"', '"manual"');
    expect(parseHistory(text)).toMatchObject(JSON.parse(todaysRun));
  }
  // A migration may add fields and rename a kind of message, and must keep every other value.
  const renamed = stored.map((event) =>
    event.message?.kind === 'mutex.census' ? { ...event, message: { ...event.message, kind: 'mutex.locate' } } : event,
  );
  expect(parseHistory(text).events).toMatchObject(renamed);

  const replayed = await lockstep('replay', path, '--json');
  expect(replayed.err).toBe('');
  const { events, verdicts } = JSON.parse(replayed.out);
  expect([events, bugsIn(verdicts)]).toEqual([stored.length, []]);
  const { out: transcript } = await lockstep('replay', path, '--transcript');
  expect(transcript.match(/^ *\d+\.\d{6} /gm)?.length).toBeGreaterThanOrEqual(stored.length);
  expect(transcript).not.toMatch(/NaN|undefined/);
  expect((await lockstep('diff', path, path)).code).toBe(0);

  const exported = join(temporaryFolder(), 'exported');
  expect((await lockstep('export', path, '--shiviz', '--to', exported)).code).toBe(0);
  expect(readFileSync(exported, 'utf8')).not.toMatch(/NaN|undefined/);
  await lockstep('export', path, '--jsonl', '--to', `${exported}.jsonl`);
  expect(readFileSync(`${exported}.jsonl`, 'utf8').trimEnd()).toBe(text.trimEnd());

  const { recording, frames } = playInWebUi(text);
  const nameOf = ({ trueUs, node, kind }) => `${trueUs - stored[0].trueUs} ${node} ${kind}`;
  const shown = new Set(
    recording
      .between(0, recording.uptoUs)
      .map((event) => nameOf({ ...event, trueUs: event.trueUs + stored[0].trueUs })),
  );
  // The web UI's monitor detects silent nodes with its own clock.
  const fromNodes = stored.filter(({ kind }) => kind !== 'node.silent' && kind !== 'node.heard');
  expect(fromNodes.map(nameOf).filter((name) => !shown.has(name))).toEqual([]);
  expect(frames.flatMap((frame) => bugsIn(frame.state?.verdicts ?? []))).toEqual([]);
  expect(JSON.stringify(frames, (_, value) => (Number.isNaN(value) ? 'NaN' : value))).not.toContain('NaN');
  expect(recording.check().verdicts.map(({ verdict }) => verdict)).toEqual(verdicts.map(({ verdict }) => verdict));
}
