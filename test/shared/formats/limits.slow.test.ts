/** Files and URLs at and beyond each size limit. */
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  decodeSharedRun,
  encodeSharedRun,
  readSavedRun,
  writeSavedRun,
} from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { Recording } from '../../../services/web/data/simulation/worker/recording.ts';
import * as limits from '../../../shared/formats/limits.ts';
import { exportFormats } from '../../../shared/histories/exports/formats.ts';
import { readHistory } from '../../../shared/histories/file/history-reader.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

const header = {
  seq: 1,
  node: 1,
  incarnation: 1,
  trueUs: 0,
  clockUs: 0,
  lamport: 0,
  vector: {},
  hybrid: { l: 0, c: 0 },
};
const start = { ...header, kind: 'node.started', name: 'a', role: 'member' };
const textOf = (events) => events.map((event) => `${JSON.stringify(event)}\n`).join('');
const errorOf = (text, options) => readHistory(text, 'h.jsonl', options).error;

describe('a history', () => {
  it.each([
    ['replay', '--web'],
    ['export', '--svg'],
  ])('that is too large for memory is refused by %s %s', async (command, ...flags) => {
    const path = join(temporaryFolder(), 'large.jsonl');
    writeFileSync(path, '');
    truncateSync(path, limits.maxHistoryBytes + 1);
    expect(await lockstep(command, path, ...flags)).toMatchObject({
      code: 2,
      err: expect.stringContaining('large.jsonl is larger than 256 MiB'),
    });
  });

  it('is streamed beyond the limits of memory, but not beyond the limit of a line', async () => {
    const path = join(temporaryFolder(), 'large.jsonl');
    writeFileSync(path, '\n'.repeat(limits.maxHistoryLines) + textOf([start]));
    expect(await lockstep('replay', path, '--json')).toMatchObject({
      code: 0,
      out: expect.stringContaining('"events":1,'),
    });
    truncateSync(path, limits.maxHistoryBytes + 1);
    expect(await lockstep('replay', path)).toMatchObject({
      code: 2,
      err: expect.stringMatching(/line 500002.*longer than 4,194,304 characters/),
    });
  });

  it('can have as many lines as the limit, and no more', () => {
    const text = textOf([start]) + '\n'.repeat(limits.maxHistoryLines - 1);
    expect(errorOf(text)).toBeUndefined();
    expect(errorOf(`${text}{`)).toContain('h.jsonl has more than 500,000 lines');
  });

  it('is refused for a line that is too long or nested too deeply', () => {
    expect(errorOf(textOf([{ ...start, name: 'a'.repeat(limits.maxLineLength) }]))).toMatch(
      /line 1.*longer than 4,194,304 characters/,
    );
    const nested = `${'['.repeat(100_000)}${']'.repeat(100_000)}`;
    expect(errorOf(textOf([start]).replace('{', `{"extra":${nested},`))).toMatch(/line 1.*nested more than 64 levels/);
  });

  it.each([
    [
      [start, { ...start, trueUs: limits.maxViewedHours * 3_600e6 }],
      { ...start, trueUs: 25 * 3_600e6 },
      'covers more than 24 hours',
    ],
    [
      Array.from({ length: limits.maxViewedNodes }, (_, node) => ({ ...start, node })),
      { ...start, node: 999 },
      'has 257 nodes',
    ],
  ])('beyond a limit of the Scenarios view is refused only there (%#)', (atLimit, extra, error) => {
    expect(errorOf(textOf(atLimit), { isForLabView: true })).toBeUndefined();
    expect(errorOf(textOf([...atLimit, extra]), { isForLabView: true })).toContain(error);
    expect(errorOf(textOf([...atLimit, extra]))).toBeUndefined();
  });

  it('with more events than a call can have arguments is replayed and exported', () => {
    const message = { kind: 'bully.election', number: 1 };
    const dropped = (_, i) => ({
      ...header,
      seq: i + 2,
      trueUs: i,
      kind: 'message.dropped',
      to: 1,
      message,
      why: 'lost',
    });
    const events = [start, ...Array.from({ length: 140_000 }, dropped)];
    const recording = new Recording({ lacksSilences: true, tolerated: [], events });
    while (!recording.isOver) recording.tick();
    expect(recording.between(0, recording.uptoUs)).toHaveLength(events.length);
    const excerpt = { events, nodes: [{ id: 1, name: 'a', role: 'member' }], fromUs: 0, untilUs: 140_000 };
    expect(exportFormats.mermaid.write(excerpt).warning).toContain('of 140000 messages');
    expect(exportFormats.svg.write(excerpt).warning).toContain('all 140000 messages');
  });
});

describe('a saved run and a shared URL', () => {
  const withEdits = (count) => ({ scenario: 'split-classic', edits: Array(count).fill('1s kill mit') });
  const withNodes = (count) => ({ scenario: { nodes: Array(count).fill(['a', 'member', 0, 0]) }, edits: [] });

  it.each([withEdits(limits.maxRunEdits), withNodes(limits.maxRunNodes)])('open at a limit (%#)', async (shared) => {
    expect(await decodeSharedRun(await encodeSharedRun(shared))).toEqual({ ok: true, shared });
    expect(readSavedRun(writeSavedRun(shared), 'run.json')).toEqual({ ok: true, shared });
  });

  it.each([
    ['5,001 edits, and the limit is 5,000', withEdits(limits.maxRunEdits + 1)],
    ['101 nodes, and the limit is 100', withNodes(limits.maxRunNodes + 1)],
    ['longer than 1,048,576 characters', { scenario: 'a'.repeat(limits.maxRunLength), edits: [] }],
    ['nested more than 64 levels', { scenario: JSON.parse(`${'{"a":'.repeat(64)}1${'}'.repeat(64)}`), edits: [] }],
  ])('are refused with: %s', async (error, shared) => {
    expect((await decodeSharedRun(await encodeSharedRun(shared))).error).toContain(error);
    expect(readSavedRun(writeSavedRun(shared), 'run.json').error).toContain(error);
  });

  it('do not mistake a long history for a run', () =>
    expect(readSavedRun(textOf(Array(10_000).fill(start)), 'h.jsonl')).toBeUndefined());
});
