/**
 * A real cluster on loopback, used only through the command line and HTTP. It collects the JSON keys of everything it
 * reads.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as nextPoll } from 'node:timers/promises';
import { runJson, start } from './cli.ts';
import { keyPaths } from './key-paths.ts';

/** Long timeouts keep a busy machine from starting elections. Members enter the critical section only on command. */
const settings = {
  HEARTBEAT_MS: '1000',
  ELECTION_OK_MS: '500',
  MUTEX_THINK_MS: 'off',
  MUTEX_HOLD_MS: '500:500',
  SETTLE_MS: '0',
  CLOCK_PERIOD_MS: '1000',
};

const consoleId = 100;
const deadlineMs = 45_000;
/** Slow enough to stay below the rate limit of the command API. */
const pollMs = 200;

export async function withCluster(use) {
  // Zero means any free port. A launcher that ignored these variables would use its default ports.
  const child = start('up --json', { ...settings, CONSOLE_PORT: '0', LOCKSTEP_PORT_BASE: '0' });
  const closed = new Promise((resolve) => child.once('close', resolve));
  const errors = text(child.stderr);
  try {
    const line = await Promise.race([
      new Promise((resolve) => createInterface(child.stdout).once('line', resolve)),
      closed.then(() => '{}'),
    ]);
    const up = JSON.parse(line);
    if (!up.ok) throw new Error(`lockstep up failed: ${line} ${await errors}`);
    return await use(new Cluster(up));
  } finally {
    child.kill('SIGTERM');
    await closed;
  }
}

class Cluster {
  apiStateKeys = new Set();
  nodeStateKeys = new Set();
  jsonKeys = {};
  /** What each command printed, by command line. */
  outputs = {};
  /** Conditions that were not reached before the deadline. */
  timeouts = [];

  constructor(up) {
    this.up = up;
    this.jsonKeys.up = keyPaths(up);
    this.headers = { authorization: `Bearer ${up.token}` };
    this.nodeUrls = up.nodes.map(({ port }) => `http://127.0.0.1:${port}`);
    this.portBase = up.nodes[0].port - up.nodes[0].id;
    this.metricsUrl = `http://127.0.0.1:${this.portBase + consoleId}`;
  }

  async run(...lines) {
    for (const line of lines) {
      const { keys, note } = await runJson(line, { CONSOLE_PORT: new URL(this.up.consoleUrl).port });
      this.jsonKeys[line] = keys;
      this.outputs[line] = note;
    }
  }

  async post(command) {
    const headers = { ...this.headers, 'content-type': 'application/json' };
    const body = JSON.stringify({ id: randomUUID(), ...command });
    const response = await fetch(`${this.up.consoleUrl}/api/commands`, { method: 'POST', headers, body });
    return { status: response.status, body: await response.json().catch(() => ({})) };
  }

  /** Reads `/api/state`, and `/state` of each node but those in `skip`: a paused node would never answer. */
  async readState(skip = []) {
    const read = async (url, keys) => {
      const body = await fetch(url, { headers: this.headers }).then(
        (response) => response.json(),
        () => undefined,
      );
      for (const key of keyPaths(body)) keys.add(key);
      return body;
    };
    const nodeUrls = this.nodeUrls.filter((_, index) => !skip.includes(this.up.nodes[index].name));
    const [state] = await Promise.all([
      read(`${this.up.consoleUrl}/api/state`, this.apiStateKeys),
      ...nodeUrls.map((url) => read(`${url}/state`, this.nodeStateKeys)),
    ]);
    return state;
  }

  /** The complete JSON lines in the log of a node or of the console. */
  readLog(name) {
    const lines = readFileSync(join(this.up.folder, `${name}.log`), 'utf8').match(/^\{.*\}(?=\n)/gm) ?? [];
    return lines.map((line) => JSON.parse(line));
  }

  /** Does not throw at the deadline. A removed key may be the cause, and the comparison with the record names it. */
  async waitUntil(what, condition) {
    const deadline = performance.now() + deadlineMs;
    while (!(await condition())) {
      if (performance.now() > deadline) return void this.timeouts.push(`Timed out waiting for ${what}.`);
      await nextPoll(pollMs);
    }
  }

  waitForState(what, condition, skip = []) {
    return this.waitUntil(what, async () => {
      const state = await this.readState(skip);
      return state?.nodes !== undefined && condition(state);
    });
  }

  waitForKey(key, skip = []) {
    return this.waitForState(key, () => this.apiStateKeys.has(key), skip);
  }

  /** Every node is up, and follows the highest member. */
  waitForLeader() {
    const isSettled = ({ nodes, term }) =>
      nodes.every((node) => node.up && (node.role === 'ledger' || (node.leader === 'master' && node.term === term)));
    return this.waitForState('all nodes to follow master', isSettled);
  }
}
