/**
 * A temporary folder with the Python programs of `prototype/`, in which a test runs the command line as a student does.
 */
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { privateFolder } from '../../services/launcher/run-file.ts';
import { waitForExit } from '../helpers/integration/lab/command-line.ts';

const prototype = fileURLToPath(new URL('prototype', import.meta.url));
const script = fileURLToPath(new URL('../../services/lab/lockstep.cjs', import.meta.url));

export const prototypeSource = (name) => readFileSync(join(prototype, name), 'utf8');
/** A Bully whose winner tells nobody. */
export const silentBully = prototypeSource('bully.py').replace('self.broadcast("coordinator")', 'print("I lead")');

export function createWorkspace(files = {}, variables = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-student-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(prototype, folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const { NODE_OPTIONS: _, PYTHONUNBUFFERED: __, npm_lifecycle_event: ___, ...inherited } = process.env;
  const options = {
    cwd: folder,
    env: { NODE_COMPILE_CACHE: join(privateFolder(), 'compiled'), ...inherited, ...variables },
  };
  const start = (...args) => spawn(process.execPath, [script, ...args], options);
  return {
    folder,
    start,
    lockstep: (...args) => waitForExit(start(...args)),
    /** Starts a line that Lockstep has printed. */
    startLine: (line) => spawn(`exec ${line}`, { ...options, shell: true }),
    read: (name) => readFileSync(join(folder, name), 'utf8'),
  };
}

/** Returns the command that follows the line that starts with `purpose`. */
export const suggestedCommand = (output, purpose) => new RegExp(`^${purpose}.*:\\n  (.*)`, 'm').exec(output)[1];
