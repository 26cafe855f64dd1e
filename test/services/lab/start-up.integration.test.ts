/**
 * The modules that an everyday command may load. Each module adds about a millisecond to the start, so this rule keeps
 * these commands quick.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateFolder } from '../../../services/launcher/run-file.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

/** `moduleLoadList` also has the parts of Node that Node loads by itself. */
const recorder = `
const urls = [];
require('node:module').registerHooks({ load: (url, context, next) => (urls.push(url), next(url, context)) });
process.on('exit', () => require('node:fs').writeFileSync(__filename + '.json', JSON.stringify({ urls, internals: process.moduleLoadList })));`;

function record(line: string, variables = {}) {
  const script = join(temporaryFolder(), 'recorder.cjs');
  writeFileSync(script, recorder);
  // With these variables and no token, Lockstep finds no cluster, whatever runs on this machine.
  const noCluster = { LOCKSTEP_CONSOLE: 'http://127.0.0.1:1', TOKEN_FILE: '' };
  const env = { NODE_COMPILE_CACHE: join(privateFolder(), 'compiled'), ...noCluster, ...variables };
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--require', script, 'services/lab/main.ts', ...line.split(' ')],
    {
      env,
      encoding: 'utf8',
    },
  );
  const { urls, internals } = JSON.parse(readFileSync(`${script}.json`, 'utf8'));
  const root = new URL('../../..', import.meta.url).href;
  return {
    output: stdout + stderr,
    files: urls.filter((url) => url.startsWith('file:')).map((url) => url.replace(root, '')),
    internals,
  };
}

const slowPackages = /node_modules\/(?!commander\/|pure-rand\/)/;
const slowInternals = /undici|^NativeModule crypto$/;
const algorithms =
  /^shared\/(?:algorithms\/(?:clocks|elections|locks|failure-detector)|runtime\/(?:node|driver|wire)|simulation\/simulator)\b/;
const commands = /^services\/lab\/commands\/\w+\//;

it.each<[line: string, output: string, forbidden: RegExp[], maxFiles: number, variables?: object]>([
  ['--version', '.', [algorithms, commands], 30],
  ['help', 'Getting started', [algorithms, commands], 30],
  ['kil', 'Did you mean kill?', [algorithms, commands], 30],
  ['status', 'no cluster is running', [algorithms], 65],
  ['status', 'no cluster is running', [algorithms], 65, { npm_lifecycle_event: 'lab' }],
  ['kill kmc', 'no cluster is running', [algorithms], 75],
  ['step kmc 1s', 'no cluster is running', [algorithms], 75],
  ['partition kmc/mit', 'no cluster is running', [algorithms], 75],
  ['help pause', 'Usage: lockstep pause', [algorithms], 75],
  ['scenarios', 'berkeley-four', [], Number.POSITIVE_INFINITY],
])('lockstep %s loads only what it needs', (line, expected, forbidden, maxFiles, variables) => {
  const { output, files, internals } = record(line, variables);
  expect(output).toContain(expected);
  expect(files).toContain('services/lab/program.ts');
  expect(files.filter((file) => [slowPackages, ...forbidden].some((pattern) => pattern.test(file)))).toEqual([]);
  expect(internals.filter((name) => slowInternals.test(name))).toEqual([]);
  expect(files.length, files.join('\n')).toBeLessThanOrEqual(maxFiles);
});
