/**
 * The history of a running cluster records its configuration and its switches, so that `replay` checks it as the
 * console does.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { up } from '../../helpers/integration/lab/command-line.ts';
import { parseHistory } from '../../helpers/released-history.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

it('replay finds no bug in the export of a cluster that was switched and lost a node', async () => {
  const cluster = await up(['--nodes', '3', '--clock', 'cristian'], {
    MUTEX_THINK_MS: '200',
    MUTEX_YIELDS: 'off',
    AVERAGE: 'median',
  });
  await cluster.until(({ leader, nodes }) => leader === 'tapmi' && nodes.every(({ up }) => up));
  await cluster.send('elect', 'kmc');
  await cluster.until(({ elections }) => elections.last?.initiators.includes('kmc'));
  await cluster.send('switch', 'mode=safe');
  await cluster.until(
    ({ verdicts, leader }) => leader !== null && verdicts.some(({ rule }) => rule === 'election.one-lease'),
  );
  await cluster.send('kill', 'tapmi');
  const { mutex } = await cluster.until(({ leader }) => leader === 'mit');
  await cluster.until((state) => state.mutex.entries > mutex.entries);
  // While a node is down, the checks are behind the state, and `replay` ends its checks where the console's are.
  await cluster.until(({ verdicts }) => verdicts.some(({ rule }) => rule === 'mutex.exclusion'));

  const path = join(temporaryFolder(), 'history.jsonl');
  expect(await cluster.lockstep('export', '--jsonl', '--to', path)).toMatchObject({ code: 0 });
  const { run, events } = parseHistory(readFileSync(path, 'utf8'));
  expect(run).toMatchObject({
    runtime: 'processes',
    config: {
      clock: 'cristian',
      berkeley: { average: 'median' },
      election: { mode: 'classic' },
      mutex: { yields: false },
    },
    switches: [{ number: 1, mode: 'safe' }],
    caveats: [],
  });
  const starts = events.filter(({ kind, seq }) => kind === 'node.started' && seq > 0).map(({ name }) => name);
  expect(starts.sort()).toEqual(run.config.nodes.map(({ name }) => name).sort());
  expect(events.filter(({ kind }) => kind === 'node.stopped')).toMatchObject([{ node: 3, how: 'crashed' }]);
  expect(events.flatMap(({ kind, verb }) => (kind === 'command.given' ? verb : []))).toEqual([
    'elect',
    'switch',
    'kill',
  ]);

  const { code, out } = await lockstep('replay', path, '--json');
  const { verdicts } = JSON.parse(out);
  expect(verdicts.filter(({ verdict }) => verdict === 'bug' || verdict === 'inconclusive')).toEqual([]);
  expect(verdicts.map(({ rule }) => rule)).toEqual(expect.arrayContaining(['election.one-lease', 'mutex.exclusion']));
  expect(code).toBe(0);

  for (const [format, content] of [
    ['--csv', /^\d+,\d+,,tapmi,node\.silent,/m],
    ['--mermaid', /participant n3 as tapmi\n.*n\d->>n\d: /s],
    ['--svg', />tapmi<\/text>.*<title>holds the lock</s],
    ['--shiviz', /node\.stopped how=crashed\ntapmi /],
  ])
    expect(await cluster.lockstep('export', format)).toMatchObject({ code: 0, out: expect.stringMatching(content) });
});
