/**
 * Makes a newer build of Lockstep from this one. It supports one more wire version, in which every message has a field
 * that this build does not know.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { wireVersions } from '../../shared/runtime/wire/wire.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const changes: readonly (readonly [file: string, from: string, to: string])[] = [
  ['shared/runtime/wire/version.ts', `most: ${wireVersions.most} }`, `most: ${wireVersions.most + 1} }`],
  [
    'shared/core/schema.ts',
    'setup: count.optional(), ...shape',
    'setup: count.optional(), mood: z.string().optional(), ...shape',
  ],
  [
    'shared/runtime/driver/host.ts',
    'const message = links.applyLies(from, to, original);',
    "const message = { ...links.applyLies(from, to, original), mood: 'curious' };",
  ],
];

/**
 * Returns the folder of the newer build. `parts` are further files and folders to copy. The folder is removed after the
 * test.
 */
export function newerBuild(...parts: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-newer-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const part of ['shared', 'services', 'package.json', ...parts])
    cpSync(join(root, part), join(folder, part), { recursive: true });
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

/** Sums the matching series over the `/metrics` output of several nodes. */
export function total(metrics: readonly string[], series: RegExp): number {
  const lines = metrics.flatMap((text) => text.split('\n').filter((line) => series.test(line)));
  expect(lines.length).toBeGreaterThan(0);
  return lines.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
}

/** Series that count refused frames and handshakes. They must stay zero between two builds with the same key. */
export const refusals = [
  /^lockstep_frames_rejected_total\{reason="(malformed|implausible|unknown_kind|rate|overflow)"\}/,
  /^lockstep_peer_auth_failures_total/,
];
/** The series that counts ignored fields, which only the newer build knows. */
export const ignored = /^lockstep_frame_fields_ignored_total/;
