/** No command overwrites the file that it reads, under whichever name the file is given. */
import { closeSync, linkSync, openSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { refuseToOverwrite } from '../../../services/common/user-files/output.ts';
import { hasSymbolicLinks } from '../../helpers/platform.ts';
import { readReleased } from '../../helpers/released-files.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

const history = readReleased('86be207/history-lab-sheet-average.jsonl');
const scenario = 'lockstep: 1\nname: short\nspan: 1s\n';

function fileWith(text) {
  const path = join(temporaryFolder(), 'input.txt');
  writeFileSync(path, text);
  return path;
}
const linkedBy = (link) => (path) => {
  link(path, `${path}.link`);
  return `${path}.link`;
};

describe.each([
  ['export', history, (input, output) => ['export', input, '--csv', '--to', output]],
  ['run', scenario, (input, output) => ['run', input, '--history', output]],
])('%s', (_, text, commandLine) => {
  it.each([
    ['the same path', (path) => path],
    ['a relative path', (path) => relative('.', path)],
    ...(hasSymbolicLinks ? [['a symbolic link', linkedBy(symlinkSync)] as const] : []),
    ['a hard link', linkedBy(linkSync)],
  ])('refuses to write to its input by %s', async (_, alias) => {
    const path = fileWith(text);
    expect(await lockstep(...commandLine(path, alias(path)))).toMatchObject({
      code: 2,
      err: expect.stringContaining('is also the input'),
    });
    expect(readFileSync(path, 'utf8')).toBe(text);
  });
});

it('recognises the file behind a redirected stream', () => {
  const path = fileWith(history);
  const descriptor = openSync(path, 'a+');
  onTestFinished(() => closeSync(descriptor));
  expect(() => refuseToOverwrite(descriptor, path)).toThrow('input.txt is also the input');
  expect(() => refuseToOverwrite(path, descriptor)).toThrow('standard output is also the input');
});
