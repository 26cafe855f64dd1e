import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readPrograms } from '../../../services/sockets/programs.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

function writeFiles(...names) {
  const folder = temporaryFolder();
  return names.map((name) => {
    writeFileSync(join(folder, name), '');
    return join(folder, name);
  });
}

it('splits each process into its file and arguments, and names it', () => {
  const [server, client] = writeFiles('my server.py', 'client.py');
  const texts = [`${server} 80`, `${client} 'a b' c.py`, client, client];
  expect(readPrograms(texts, undefined)).toMatchObject([
    { name: 'my server', file: server, args: ['80'], clockErrorUs: 1e6 },
    { name: 'client a b', file: client, args: ['a b', 'c.py'], clockErrorUs: 4e6 },
    { name: 'client #3', file: client, args: [], clockErrorUs: 10e6 },
    { name: 'client #4', file: client, args: [], clockErrorUs: 19e6 },
  ]);
});

it('names a process by no more arguments than it needs', () => {
  const [node] = writeFiles('node.py');
  const texts = ['--id 1 --port 81', '--id 2 --port 82', '--id 2 --port 83'].map((args) => `${node} ${args}`);
  expect(readPrograms(texts, undefined).map(({ name }) => name)).toEqual(['node 1', 'node 2 82', 'node 2 83']);
});

it('reads the variables before a file, and names a process by those that differ', () => {
  const [node] = writeFiles('my node.py');
  expect(readPrograms([`N=2 ID=1 ${node}`, ` N=2  ID='a b' x= ${node}`, `N=2 ${node} A=1`], undefined)).toMatchObject([
    { name: 'my node ID=1', file: node, args: [], variables: { N: '2', ID: '1' } },
    { name: 'my node ID=a b', file: node, args: [], variables: { N: '2', ID: 'a b', x: '' } },
    { name: 'my node A=1', file: node, args: ['A=1'], variables: { N: '2' } },
  ]);
});

it.each([
  [['env ID=1 node.py'], /only variables/],
  [['ID=1 missing.py'], /no file missing\.py/],
  [['missing.py'], /no file missing\.py/],
  [['Client.java'], /not Python/],
  [['java Client'], /not Python/],
  [['KMC'], /pair of quotes/],
  [['python3 client.py'], /Leave out python3/],
  [['--offsets', '1s,-2s'], /2 values for 1 process/],
  [['--offsets', '4'], /unit is missing/],
  [['--offsets', '25h'], /up to 24h/],
  [['--faults', '5s kill 2'], /no node 2.*numbered from 1/],
  [['--faults', 'kill 1'], /must begin with a time/],
  [['--faults', '5 kill 1'], /unit is missing|begin with a time/],
  [['--faults', '5s pause 1'], /use kill or restart/],
  [['--faults', '5s nemesis'], /use kill or restart/],
  [['--faults', '5s kill 1 --for 7s', '--for', '12s'], /ends after 12 s.*--for/],
  [['--faults', '1000h kill 1'], /24h/],
  [['--python', 'no-such-python'], /no-such-python does not start a Python.*--python/],
  [['--python', process.execPath], /does not start a Python/],
])('refuses %j', async (args, message) =>
  expect(await lockstep('sockets', ...writeFiles('server.py'), ...args)).toEqual({
    code: 2,
    out: '',
    err: expect.stringMatching(message),
  }),
);
