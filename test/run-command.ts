/** Runs `lockstep ...` in the test's own process, and gives tests a temporary folder. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { runLab } from '../services/lab/program.ts';

export async function lockstep(...argv: string[]) {
  const printed = { out: '', err: '' };
  const spies = [
    vi.spyOn(console, 'log').mockImplementation((text) => void (printed.out += `${text}\n`)),
    vi.spyOn(console, 'error').mockImplementation((text) => void (printed.err += `${text}\n`)),
  ];
  try {
    const code = await runLab(argv, { out: (text) => void (printed.out += text), err: (text) => void (printed.err += text) }, {});
    return { code: code ?? process.exitCode ?? 0, ...printed };
  } finally {
    process.exitCode = undefined;
    for (const spy of spies) spy.mockRestore();
  }
}

export function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}
