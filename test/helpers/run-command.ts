/** Runs `lockstep ...` in the test's own process, and gives tests a temporary folder. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { runLab } from '../../services/lab/program.ts';

export async function lockstep(...argv: string[]) {
  const out: string[] = [];
  const err: string[] = [];
  const spies = [
    vi.spyOn(console, 'log').mockImplementation((text) => out.push(`${text}\n`)),
    vi.spyOn(console, 'error').mockImplementation((text) => err.push(`${text}\n`)),
  ];
  try {
    const code = await runLab(argv, { out: (text) => out.push(text), err: (text) => err.push(text) }, {});
    return { code: code ?? process.exitCode ?? 0, out: out.join(''), err: err.join('') };
  } finally {
    process.exitCode = undefined;
    for (const spy of spies) spy.mockRestore();
  }
}

/** Returns a real path. The folder for temporary files is behind a link on macOS, and may have a short name on Windows. */
export function temporaryFolder() {
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'lockstep-test-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}
