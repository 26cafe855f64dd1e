/** A stored release is never edited, so `npm run record-release` must store no wrong sample. */
import { existsSync } from 'node:fs';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { releases } from '../helpers/releases.ts';
import { temporaryFolder } from '../helpers/run-command.ts';
import { findLocalPaths, RecordFolder } from '../tools/release/folder.ts';

const createFolder = () => new RecordFolder(temporaryFolder(), releases.at(-1).commit);

it('records the output of a command, but no error', async () => {
  const folder = createFolder();
  await folder.run('exercise bully --nodes 4 --down "3, 4" --initiator 1 --json > exercise/right.json');
  expect(JSON.parse(folder.read('exercise/right.json')).result.winner).toBe(2);
  await expect(folder.run('exercise bully --no-such-flag > wrong.json')).rejects.toThrow('exited with 2');
  expect(existsSync(folder.path('wrong.json'))).toBe(false);
});

it("finds the checkout's path, also inside a zip file", () => {
  const folder = createFolder();
  const text = 'node /home/amal/lockstep/main.ts\n'.repeat(20);
  folder.write('a/TASK.md', text);
  folder.write('b.zip', zipSync({ 'TASK.md': Buffer.from(text) }));
  folder.write('c.txt', 'npx lockstep');
  expect(findLocalPaths(folder.root, '/home/amal/lockstep')).toEqual(['a/TASK.md', 'b.zip']);
});
