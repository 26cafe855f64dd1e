/** The exit code of `lockstep status`, for a console that reports the state that each test gives it. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createSimulatedConsole } from '../../../../helpers/browser/simulated-console.ts';
import { lockstep, temporaryFolder } from '../../../../helpers/run-command.ts';

const simulated = createSimulatedConsole();
simulated.advance(2);
const { state } = simulated.monitor.snapshot;

/** Returns the exit codes without and with `--json`. */
async function exitCodesFor(changes) {
  const server = createServer((_, response) => response.end(JSON.stringify({ ...state, ...changes })));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    vi.unstubAllEnvs();
  });
  const tokenFile = join(temporaryFolder(), 'token');
  writeFileSync(tokenFile, 'secret');
  vi.stubEnv('LOCKSTEP_CONSOLE', `http://127.0.0.1:${server.address().port}`);
  vi.stubEnv('CLUSTER', '1=kmc@127.0.0.1:4101');
  vi.stubEnv('TOKEN_FILE', tokenFile);
  const results = [await lockstep('status'), await lockstep('status', '--json')];
  // A command that finds no console fails too.
  for (const { out, err } of results) expect([out, err]).toEqual([expect.stringContaining('master'), '']);
  return results.map(({ code }) => code);
}

const changeLast = (list, changes) => list.with(-1, { ...list.at(-1), ...changes });

it.each([
  ['holds', 0],
  ['at-risk', 0],
  ['expected-violation', 0],
  ['bug', 1],
  ['inconclusive', 1],
])('if one verdict is %s, exits with %i', async (verdict, code) =>
  expect(await exitCodesFor({ verdicts: changeLast(state.verdicts, { verdict }) })).toEqual([code, code]),
);

it.each([
  ['is down', 0, undefined],
  ["has ended because a user's program failed", 1, { summary: 'NameError', output: '' }],
])('if a node %s, exits with %i', async (_, code, failure) => {
  const nodes = changeLast(state.nodes, { up: false, state: 'down', failure });
  expect(await exitCodesFor({ nodes })).toEqual([code, code]);
});
