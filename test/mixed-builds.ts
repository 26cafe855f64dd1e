/**
 * A newer build of Lockstep, made out of this one: it speaks one wire version more, in which every message bears a field that this build has
 * never heard of.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { wireVersions } from '../shared/wire.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const changes: readonly (readonly [file: string, from: string, to: string])[] = [
  ['shared/wire/version.ts', `most: ${wireVersions.most} }`, `most: ${wireVersions.most + 1} }`],
  ['shared/model/schema.ts', 'setup: count.optional(), ...shape', 'setup: count.optional(), mood: z.string().optional(), ...shape'],
  [
    'shared/host/host.ts',
    'const message = links.applyLies(from, to, honest);',
    "const message = { ...links.applyLies(from, to, honest), mood: 'curious' };",
  ],
];

/** The folder of the newer build, with `parts` of this one beside its source; it goes when the test is over. */
export function newerBuild(...parts: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-newer-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const part of ['shared', 'services', 'package.json', ...parts]) cpSync(join(root, part), join(folder, part), { recursive: true });
  for (const [file, from, to] of changes) {
    const text = readFileSync(join(folder, file), 'utf8');
    expect(text, file).toContain(from);
    writeFileSync(
      join(folder, file),
      text.replace(from, () => to),
    );
  }
  return folder;
}

/** The sum of the series that match, over what several nodes answer to Prometheus. */
export function total(metrics: readonly string[], series: RegExp): number {
  const lines = metrics.flatMap((text) => text.split('\n').filter((line) => series.test(line)));
  expect(lines.length).toBeGreaterThan(0);
  return lines.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
}

/** What no frame between two builds may be refused for, and the key is the same. */
export const refusals = [
  /^lockstep_frames_rejected_total\{reason="(malformed|implausible|unknown_kind|rate|overflow)"\}/,
  /^lockstep_peer_auth_failures_total/,
];
/** Fields that only the newer build knows. */
export const ignored = /^lockstep_frame_fields_ignored_total/;
