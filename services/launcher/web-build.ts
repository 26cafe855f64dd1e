/**
 * Builds the web UI if it is missing or older than its sources, so that `npm start` needs no separate build step.
 *
 * Vite is a development dependency and is not in the Docker image, so it is spawned instead of imported. A failed build
 * must not prevent the cluster from starting.
 */
import { execFile } from 'node:child_process';
import { globSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { packageFolder as root } from '../common/package.ts';
import { findBuildToolProblem } from '../installer/inspect.cjs';
import { findFolderProblem } from '../installer/requirements.cjs';

const builtIndex = 'dist/page/index.html';
/** Not all of `services/`: the image and the package have files there that are newer than their web UI. */
export const sources = ['services/{web,starter}/**/*', 'shared/**/*.ts', 'docs/**/*', 'package-lock.json'];

export type WebBuildState = 'current' | 'missing' | 'stale';

export function webBuildState(): WebBuildState {
  const builtMs = statSync(join(root, builtIndex), { throwIfNoEntry: false })?.mtimeMs;
  if (builtMs === undefined) return 'missing';
  const newest = Math.max(
    ...globSync(sources, { cwd: root }).map(
      (path) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0,
    ),
  );
  return newest > builtMs ? 'stale' : 'current';
}

/** Builds the web UI if it is not current. Resolves to the error message if the build fails. */
export async function buildWebUi(): Promise<string | undefined> {
  if (webBuildState() === 'current') return undefined;
  const folderProblem = findFolderProblem(root, false);
  if (folderProblem !== undefined) return folderProblem;
  const error = await runVite();
  // Vite's own message does not name a missing package.
  return error === undefined ? undefined : (findBuildToolProblem(root) ?? error);
}

async function runVite(): Promise<string | undefined> {
  const vite = findVite();
  if (vite === undefined) return 'the build tools are not installed';
  const args = [vite, 'build', 'services/web', '--logLevel', 'error', '--configLoader', 'native'];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd: root }, (error, _, output) =>
      resolve(
        error === null
          ? undefined
          : (summariseBuildError(output) ?? `the build ended with ${error.signal ?? `code ${error.code}`}`),
      ),
    );
  });
}

/** Vite prints these lines before the cause. */
const headings = /^(?:.*Build failed (?:in|with) .*|error during build:)$/gm;

/** Reduces Vite's error output to one sentence. */
export function summariseBuildError(output: string): string | undefined {
  if (output.includes('Cannot find native binding')) return explainMissingBinding(output);
  const [, path] = /\b(?:EACCES|EROFS|EPERM)\b.*'(.+)'/.exec(output) ?? [];
  if (path !== undefined) return `${path} cannot be written`;
  return /^(?:\w*Error: )?(.*\S.*)$/m.exec(stripVTControlCharacters(output).replace(headings, ''))?.[1];
}

/** Vite also calls a file missing that the system refuses to load. The system's reason is in the user's language. */
function explainMissingBinding(output: string): string {
  const [, refusal] = /cause: Error: (?!Cannot find module)(.+)/.exec(output) ?? [];
  return refusal === undefined
    ? 'the build tools are damaged: delete the folder node_modules, and run npm start'
    : `your system does not load the build tools ("${refusal}"): use Docker, or the package of a release`;
}

function findVite(): string | undefined {
  try {
    return join(dirname(createRequire(import.meta.url).resolve('vite/package.json')), 'bin/vite.js');
  } catch {
    return undefined;
  }
}
