/** Samples of the JSON that the commands print and a cluster serves. The same code always gives the same keys. */
import assert from 'node:assert';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fetchState } from '../../../services/lab/client/console-client.ts';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { launch } from '../../../services/launcher/launcher.ts';
import { copyReleasedFolder } from '../released-files.ts';
import { lockstep } from '../run-command.ts';
import { simulateStates } from '../simulated-status.ts';
import { until } from '../until.ts';
import { run } from './cli.ts';

/** The samples of each output, by its name. */
type Outputs = Readonly<Record<string, readonly unknown[]>>;

const questions = [
  'berkeley --clocks 3:00,3:05,9:00 --limit 10min',
  'bully --nodes 4 --down 4 --initiator 2 --recover 4',
  'cristian --clients A=10:00:05,B=09:59:58 --round-trip 20ms,40ms --server-time 10:00:00',
  'cristian --t0 5:08:15.100 --t1 5:08:15.900 --server-time 5:09:25.300',
  'drift',
  'logical --events P1:a,b,c;P2:d,e,f --messages b>e,f>c --compare a,f;d;[4,2],[3,3]',
  'mutex',
  'ntp --times 0ms,110ms,120ms,60ms --times 200ms,340ms,350ms,255ms',
  'ring --algorithm hirschberg-sinclair --order 3,17,24,1,28',
];

async function askQuestions(): Promise<readonly unknown[]> {
  const answers = [];
  for (const question of questions)
    answers.push(JSON.parse((await lockstep('exercise', ...question.split(' '), '--json')).out));
  return answers;
}

/** A real cluster has some keys only by chance, so the console's monitor watches a simulated one. */
function simulateFaults() {
  const stateAt = simulateStates([
    '4s step kmc 2s',
    '5s step mit -1s',
    '6s kill master',
    '8s switch mutex=ricart-agrawala',
    '12s pause tapmi',
    '14s partition kmc/mit',
  ]);
  return Array.from({ length: 20 }, (_, second) => stateAt(second + 1));
}

async function runPrograms(folder: string): Promise<Outputs> {
  copyReleasedFolder('6ff4177/programs/javascript', join(folder, 'class/student'));
  writeFileSync(join(folder, 'clock.py'), 'import time\nprint(time.time())\n');
  const read = async (line: string, place = '.') => JSON.parse((await run(line, {}, join(folder, place))).out);
  const program = '--json -- node cristian.mjs';
  return {
    'exercise-with-program': [await read(`exercise cristian ${program}`, 'class/student')],
    check: [await read(`check cristian --stage offsets --seeds 1 ${program}`, 'class/student')],
    grade: (await read(`grade cristian class --trust --seeds 1 ${program}`)).submissions,
    sockets: [await read('sockets clock.py --json')],
  };
}

/** What is nested in the answers of a real cluster depends on the moment. */
const topLevelOf = (answer: object): object => Object.fromEntries(Object.keys(answer).map((key) => [key, null]));

async function askCluster(): Promise<Outputs> {
  // Vitest sets MODE to `test`.
  const env = { MODE: 'classic' };
  const cluster = await launch({ env, seed: 1, nodes: clusterOf(2), ports: { base: 0, console: 0 } });
  const { consoleUrl, nodes, ports, workspace } = cluster;
  const headers = { authorization: `Bearer ${workspace.token}`, 'content-type': 'application/json' };
  const ask = async (url: string, options = {}) =>
    topLevelOf((await (await fetch(url, { headers, ...options })).json()) as object);
  const print = async (line: string) => JSON.parse((await run(line, { CONSOLE_PORT: new URL(consoleUrl).port })).out);
  const body = JSON.stringify({ id: randomUUID(), verb: 'partition', args: ['kmc/mit'] });
  try {
    const isReady = async () => (await fetchState({ consoleUrl, token: workspace.token })).nodes.every(({ up }) => up);
    await until('all nodes to run', isReady, 60_000, 200);
    const [firstNode] = nodes;
    assert(firstNode !== undefined);
    return {
      '/api/state': [await ask(`${consoleUrl}/api/state`)],
      '/api/history': [await ask(`${consoleUrl}/api/history`)],
      '/state': [await ask(`http://127.0.0.1:${ports.base + firstNode.id}/state`)],
      status: [topLevelOf(await print('status --json'))],
      scramble: [await print('scramble --json')],
      '/api/commands': [await ask(`${consoleUrl}/api/commands`, { method: 'POST', body })],
    };
  } finally {
    await cluster.stop(true);
  }
}

/** It writes into `folder`, and needs Python. */
export async function collectOutputs(folder: string): Promise<Outputs> {
  const states = simulateFaults();
  return {
    state: states,
    verdict: states.flatMap(({ verdicts }) => verdicts),
    exercise: await askQuestions(),
    ...(await runPrograms(folder)),
    ...(await askCluster()),
  };
}
