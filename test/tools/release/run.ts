/** `npm run record-release`: stores the interface of this commit, and a sample of each format that it writes. */
import { execFileSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { release as version } from '../../../shared/core/release.ts';
import { chromiumOptions } from '../../helpers/browser/chromium.ts';
import { storeRelease } from '../../helpers/released-files.ts';
import { releases } from '../../helpers/releases.ts';
import { recordCluster } from './cluster.ts';
import { recordCommands } from './commands.ts';
import { findLocalPaths, RecordFolder } from './folder.ts';
import { recordInterface } from './interface.ts';
import { recordWebUi } from './web-ui.ts';

const table = 'test/helpers/releases.ts';

const git = (...args: readonly string[]): string => execFileSync('git', args, { encoding: 'utf8' }).trimEnd();

function fail(reason: string): never {
  console.error(reason);
  process.exit(1);
}

function addRow(commit: string, folder: RecordFolder): void {
  const versionOf = (name: string): number => JSON.parse(folder.lines(name)[0]).version;
  const scenarios = JSON.parse(folder.read('surface.json')).scenarios.length;
  const histories = globSync('history-*', { cwd: folder.root }).toSorted().map(versionOf);
  const row = `{ version: '${version}', commit: '${commit}', scenarios: ${scenarios}, stateVersion: ${versionOf('state-member.json')}, historyVersions: [${histories.join(', ')}] }`;
  writeFileSync(table, readFileSync(table, 'utf8').replace(/^\];$/m, `  ${row},\n];`));
}

const { values, positionals } = parseArgs({ allowPositionals: true, options: { inputs: { type: 'string' } } });
if (releases.some((each) => each.version === version)) fail(`Version ${version} is already in ${table}.`);
const changes = git('status', '--short', '--', ':!test');
if (changes !== '') fail(`A release is a commit, but these files differ from it:\n${changes}`);
if (!existsSync(chromiumOptions.executablePath)) fail('Install Chromium, and set CHROMIUM to its path.');

const commit = git('rev-parse', '--short=8', 'HEAD');
// Outside the checkout, a printed command would have the checkout's path in place of `npx lockstep`.
const scratch = resolve('dist/release-record', commit);
const folder = new RecordFolder(join(scratch, 'files'), releases.at(-1).commit);
const parts: Readonly<Record<string, () => Promise<void>>> = {
  commands: () => recordCommands(folder, values.inputs),
  cluster: () => recordCluster(folder),
  'web-ui': () => recordWebUi(folder),
  interface: () => recordInterface(folder, commit, positionals),
};

console.log(`Recording version ${version} in ${scratch}`);
mkdirSync(scratch, { recursive: true });
for (const [name, record] of Object.entries(parts)) {
  const marker = join(scratch, `${name}.done`);
  console.log(`  ${name}${existsSync(marker) ? ': kept from the last attempt' : ''}`);
  if (!existsSync(marker)) await record();
  writeFileSync(marker, '');
}

const local = findLocalPaths(folder.root, process.cwd());
if (local.length > 0) fail(`These files have the path of this checkout: ${local.join(', ')}`);
const added = storeRelease(commit, folder.root);
addRow(commit, folder);
rmSync(scratch, { recursive: true });
console.log(`Added ${added.length} files to test/fixtures/released/${commit}, and a row to ${table}.`);
