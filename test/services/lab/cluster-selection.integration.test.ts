/** Every command that has the options to select a cluster passes them on. No cluster is contacted. */
import { expect, it, vi } from 'vitest';
import { Failure } from '../../../services/common/cli/failure.ts';
import { openCluster } from '../../../services/lab/client/open.ts';
import summaries from '../../../services/lab/help/summaries.json' with { type: 'json' };
import { lockstep } from '../../helpers/run-command.ts';

vi.mock('../../../services/lab/client/open.ts', async (importOriginal) => ({
  ...(await importOriginal()),
  openCluster: vi.fn(() => Promise.reject(new Failure('no cluster'))),
}));

const selection = ['--kubernetes', 'context', '--project', 'namespace'];

/** The first example in the help of each command that has `--kubernetes`, without a comment or a redirection. */
const examples = [];
for (const name of Object.keys(summaries.commands)) {
  const { out } = await lockstep(name, '--help');
  if (out.includes('--kubernetes <context>'))
    examples.push(new RegExp(`npx lockstep (${name}\\b.*?)(?:  | >|$)`, 'm').exec(out)[1]);
}

it('finds the live commands', () =>
  expect(examples.map((line) => line.split(' ')[0])).toEqual(
    expect.arrayContaining(['status', 'switch', 'export', 'agent', 'kill', 'nemesis']),
  ));

it.each(examples)('%s', async (line) => {
  openCluster.mockClear();
  await lockstep(...line.split(' '), ...selection);
  expect(openCluster.mock.calls.map(([flags]) => flags)).toMatchObject([
    { kubernetes: 'context', project: 'namespace' },
  ]);
});

it('does not take the selection for something to switch', async () =>
  expect(await lockstep('switch', ...selection)).toMatchObject({
    code: 2,
    err: expect.stringContaining('choose what to switch'),
  }));
