/** Real files in a temporary folder, whose operations a test can watch, hold back and refuse. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import timers from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';

export function controlDisk() {
  const folder = fs.mkdtempSync(join(tmpdir(), 'lockstep-disk-'));
  const { writeFileSync, renameSync, rmSync, unlinkSync } = fs;
  const disk = {
    folder,
    /** What has happened, in order. */
    calls: [],
    /** The operations of the background, which wait for `step`. */
    pending: [],
    /** A wait between two attempts takes no time, but adds to this. */
    waitedMs: 0,
    /** Renames and removals fail with `code` until the waits add up to this. */
    refusesUntilMs: 0,
    code: 'EPERM',
    refused: ['rename', 'remove'],
    /** Executes the oldest pending operation, and lets the program continue. Returns whether there was one. */
    async step() {
      await timers.setImmediate();
      const next = disk.pending.shift();
      next?.();
      await timers.setImmediate();
      return next !== undefined;
    },
    async drain() {
      while (await disk.step());
    },
  };
  const write = (path, text, options) => {
    writeFileSync(path, text);
    if (options?.flush) disk.calls.push('flush');
  };
  const refusable =
    (name, operation) =>
    (...args) => {
      if (disk.refused.includes(name) && disk.waitedMs < disk.refusesUntilMs)
        throw Object.assign(new Error(disk.code), { code: disk.code, errno: -1, syscall: name });
      operation(...args);
      disk.calls.push(name);
    };
  const held =
    (operation) =>
    (...args) =>
      new Promise((resolve) => disk.pending.push(resolve)).then(() => operation(...args));
  const wait = (ms) => {
    disk.waitedMs += ms;
  };
  const spies = [
    vi.spyOn(fs, 'writeFileSync').mockImplementation(write),
    vi.spyOn(fs, 'renameSync').mockImplementation(refusable('rename', renameSync)),
    vi.spyOn(fs, 'rmSync').mockImplementation(refusable('remove', rmSync)),
    vi.spyOn(fs, 'unlinkSync').mockImplementation(refusable('remove', unlinkSync)),
    vi.spyOn(fs.promises, 'mkdir').mockImplementation(async (...args) => fs.mkdirSync(...args)),
    vi.spyOn(fs.promises, 'writeFile').mockImplementation(held(write)),
    vi.spyOn(fs.promises, 'rename').mockImplementation(held(refusable('rename', renameSync))),
    vi.spyOn(timers, 'setTimeout').mockImplementation(async (ms) => wait(ms)),
    vi.spyOn(Atomics, 'wait').mockImplementation((...args) => wait(args[3])),
  ];
  syncBuiltinESMExports();
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
    rmSync(folder, { recursive: true, force: true });
  });
  return disk;
}
