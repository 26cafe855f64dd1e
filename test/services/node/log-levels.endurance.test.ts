/** The routine log entries of a real cluster. The JSON format has them, and the text format leaves them out. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { up } from '../../helpers/integration/lab/command-line.ts';

/**
 * Kills mit, the leader of two members, and waits until kmc and the console have logged what follows the lost
 * connections.
 */
async function killLeader(format: string) {
  const cluster = await up(['--nodes', '2'], { LOG_FORMAT: format, MODE: 'classic' });
  const read = (name: string): string => readFileSync(join(cluster.folder, `${name}.log`), 'utf8');
  await cluster.until(({ nodes }) =>
    nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader === 'mit')),
  );
  await cluster.send('kill', 'mit');
  await expect.poll(() => read('kmc')).toMatch(/suspects that mit is down.*is now the leader/s);
  await expect.poll(() => read('console')).toContain('mit is down');
  return { port: cluster.nodes[0].port, node: read('kmc'), console: read('console') };
}

const entriesOf = (log: string) => log.match(/^\{.*\}(?=\n)/gm).map((line) => JSON.parse(line));

it('JSON has the port of a node, its connections, and the connections that the console loses', async () => {
  const logs = await killLeader('json');
  expect(entriesOf(logs.node)).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ level: 'info', port: logs.port }),
      expect.objectContaining({ level: 'info', peer: 'mit', msg: 'connected to mit' }),
      expect.objectContaining({ level: 'info', peer: 'mit', msg: expect.stringContaining('lost the connection') }),
    ]),
  );
  expect(entriesOf(logs.console)).toContainEqual(
    expect.objectContaining({ level: 'warn', peer: 'mit', code: expect.any(Number) }),
  );
});

it('text has none of them', async () => {
  const logs = await killLeader('text');
  expect(logs.node + logs.console).not.toMatch(/listens on|connected to|lost the connection/);
});
