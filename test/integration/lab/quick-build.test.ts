/** The quick build prints what the sources print, on every Node that runs it, and is never out of date. */
import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, realpathSync, rmSync, statSync, symlinkSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { privateFolder } from '../../../services/lab/client/run-file.ts';
import { compileQuickBuild } from '../../../services/lab/quick/build.mjs';
import { temporaryFolder } from '../../run-command.ts';
import { nodeView, stateView } from '../../unit/services/web/frames.ts';

/** Under `npm test`, the PATH has the project's Node and the user's own, which may be Node 20. */
const onPath = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, 'node'));
const nodes = [...new Set([process.execPath, ...onPath.filter(existsSync)].map((path) => realpathSync(path)))];

it('prints the same as the sources', async () => {
  const failure = { summary: 'the program ended', output: 'Traceback\nKeyError' };
  const state = stateView({ nodes: [nodeView('kmc', {}, { failure }), nodeView('mit', {}, { failure }), nodeView('tapmi')] });
  const server = createServer((_, response) => response.end(JSON.stringify(state))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const TOKEN_FILE = join(temporaryFolder(), 'token');
  writeFileSync(TOKEN_FILE, 'sixteen-characters');
  const LOCKSTEP_CONSOLE = `http://127.0.0.1:${(server.address() as { port }).port}`;
  const base = { LOCKSTEP_CONSOLE, CLUSTER: '1=kmc@kmc:4100', TOKEN_FILE, NODE_COMPILE_CACHE: join(privateFolder(), 'compiled') };
  for (const [line, expected, variables] of [
    ['help', 'Getting started'],
    ['status', 'mit: the program ended\n  | Traceback'],
    ['status', '\u001b[', { FORCE_COLOR: '1' }],
    ['status --json', 'no cluster is running', { TOKEN_FILE: '' }],
  ]) {
    const run = (node: string, entry: string) =>
      promisify(execFile)(node, [`services/lab/${entry}`, ...line.split(' ')], { env: { ...base, ...variables } })
        .catch((error) => error)
        .then(({ code, stdout, stderr }) => ({ code, stdout, stderr }));
    const fromSources = await run(process.execPath, 'main.ts');
    expect(fromSources.stdout).toContain(expected);
    for (const node of nodes) expect(await run(node, 'lockstep.cjs'), `${node} ${line}`).toEqual(fromSources);
  }
});

it('uses none of the functions that JavaScript gained after Node 20', async () => {
  const { code } = await compileQuickBuild('.ts');
  const statics = /\b(?:(?:Map|Object)\.groupBy|Promise\.(?:withResolvers|try)|Array\.fromAsync|RegExp\.escape|Error\.isError|Iterator\.\w+)/g;
  const setMethods = /\.(?:union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom)\(/g;
  const iteratorHelpers = /\.(?:keys|values|entries)\(\)\.(?!next\b)\w+/g;
  expect(code).toContain('function registerStatus');
  expect([statics, setMethods, iteratorHelpers].flatMap((pattern) => code.match(pattern) ?? [])).toEqual([]);
});

it('follows every change of a source, and falls back to the sources if it cannot be built', () => {
  const checkout = temporaryFolder();
  const [lab, modules] = [join(checkout, 'services/lab'), join(checkout, 'node_modules')];
  for (const path of ['services/lab/lockstep.cjs', 'services/lab/quick', 'tsconfig.json', 'package.json'])
    cpSync(path, join(checkout, path), { recursive: true });
  mkdirSync(modules);
  for (const name of ['commander', 'vite']) symlinkSync(resolve('node_modules', name), join(modules, name));
  writeFileSync(join(lab, 'main.ts'), "import { word } from './word.ts'; console.log(word, typeof __dirname === 'string' ? 'built' : 'source');");
  function setWord(word: string): void {
    writeFileSync(join(lab, 'word.ts'), `export const word: string = '${word}';`);
    utimesSync(join(lab, 'word.ts'), 1, 1);
  }
  const run = (argument = 'status') => spawnSync(process.execPath, [join(lab, 'lockstep.cjs'), argument], { encoding: 'utf8' }).stdout.trim();

  setWord('one');
  expect([run(), run('kill')]).toEqual(['one built', 'one source']);
  // The new file has the same size and the same time.
  setWord('two');
  expect(run()).toBe('two built');
  rmSync(join(modules, 'vite'));
  expect(run()).toBe('two built');
  setWord('six');
  expect(run()).toBe('six source');
  setWord('two');
  const cacheFile = join(modules, '.cache/lockstep', `quick-${process.version}`);
  truncateSync(cacheFile, statSync(cacheFile).size - 1);
  expect(run()).toBe('two source');
});
