/**
 * The page is built when it is missing or older than what it is made from, so that `npm start` is one command.
 *
 * The builder is a tool of development and not in the image, so it is run and not imported; and a page that cannot be
 * built must not keep a cluster from starting.
 */
import { spawn } from 'node:child_process';
import { globSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { packageFolder as root } from '../../common/package.ts';

const built = 'dist/page/index.html';
const sources = ['services/web/**/*', 'services/console/protocol/live-frames.ts', 'shared/**/*.ts', 'package-lock.json'];

export type PageState = 'current' | 'missing' | 'stale';

export function pageState(): PageState {
  const made = statSync(join(root, built), { throwIfNoEntry: false })?.mtimeMs;
  if (made === undefined) return 'missing';
  const newest = Math.max(...globSync(sources, { cwd: root }).map((path) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0));
  return newest > made ? 'stale' : 'current';
}

/** Builds the page if it is not current; what went wrong, where something did. */
export async function buildPage(): Promise<string | undefined> {
  if (pageState() === 'current') return undefined;
  const vite = viteProgram();
  if (vite === undefined) return 'the tools that build it are not installed: npm ci';
  return new Promise((resolve) => {
    const builder = spawn(process.execPath, [vite, 'build', 'services/web', '--logLevel', 'error', '--configLoader', 'native'], {
      cwd: root,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    let said = '';
    builder.stderr.setEncoding('utf8').on('data', (text: string) => {
      said += text;
    });
    builder.once('error', (error) => resolve(error.message));
    builder.once('close', (code) => resolve(code === 0 ? undefined : (failureIn(said) ?? `it ended with code ${code}`)));
  });
}

/** One sentence out of what the builder said. */
export function failureIn(said: string): string | undefined {
  if (said.includes('Cannot find native binding')) return 'parts of the tools that build it were left out: run npm ci without --omit=optional';
  const [, path] = /\b(?:EACCES|EROFS|EPERM)\b.*'(.+)'/.exec(said) ?? [];
  if (path !== undefined) return `${path} cannot be written`;
  return /^(?:\w*Error: )?(.*\S.*)$/m.exec(said.replace(/^error during build:\s*/m, ''))?.[1];
}

function viteProgram(): string | undefined {
  try {
    return join(dirname(createRequire(import.meta.url).resolve('vite/package.json')), 'bin/vite.js');
  } catch {
    return undefined;
  }
}
