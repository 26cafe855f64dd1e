/** What the owner of a cluster in containers does, with Docker and with the web UI's buttons, and what must be true then. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import { clockNodes, eventually, inStep, json, named } from './cluster.ts';

/** A limit against hanging. Docker waits up to a minute before it restarts a container that has often died. */
const DEADLINE = 120_000;

export class Owner {
  /** What has been done, for the message of a failure. */
  story = [];
  /** The services whose containers have died, and those that the owner has ended, once for each time. */
  #deaths = [];
  #ended = [];

  static async of({ here, observed }) {
    const owner = Object.assign(new Owner(), { here, observed });
    // Like an open page, the owner keeps the first token.
    owner.token = (await here.compose('exec', '-T', 'console', 'cat', '/var/lib/lockstep/token')).trim();
    const filters = [`label=com.docker.compose.project=${here.project}`, 'event=die'].flatMap((f) => ['--filter', f]);
    const format = '{{index .Actor.Attributes "com.docker.compose.service"}}';
    const since = `${Date.now() / 1_000}`;
    owner.events = spawn('docker', ['events', ...filters, '--since', since, '--format', format]);
    createInterface(owner.events.stdout).on('line', (service) => owner.#deaths.push(service));
    return owner;
  }

  close() {
    this.events.kill();
  }

  #container = (service) => `${this.here.project}-${service}-1`;
  #waitFor = (what, ask, satisfies) =>
    eventually(`${what}, after:\n${this.story.slice(-15).join('\n')}\n`, DEADLINE, ask, satisfies);

  /** Docker's state of each service: `running`, `paused`, `restarting` or `exited`. */
  async containers() {
    const filter = `label=com.docker.compose.project=${this.here.project}`;
    const format = '{{.Label "com.docker.compose.service"}} {{.State}}';
    const lines = (await this.here.docker('ps', '--all', '--filter', filter, '--format', format)).trim().split('\n');
    return Object.fromEntries(lines.map((line) => line.split(' ')).filter(([service]) => service !== 'key'));
  }

  state = () => json(`${this.here.console}/api/state`);

  async docker(verb, service) {
    this.story.push(`docker ${verb} ${service}`);
    const wasAlive = (await this.containers())[service] !== 'exited';
    await this.here.docker(verb, this.#container(service));
    if (wasAlive && ['kill', 'stop', 'restart'].includes(verb)) this.#ended.push(service);
  }

  /** Sends what a button of the web UI sends, and returns the answer. */
  async press(verb, ...args) {
    this.story.push(`press ${[verb, ...args].join(' ')}`);
    const [node] = args;
    const before = verb === 'restart' ? named(await this.state(), node) : undefined;
    const headers = { authorization: `Bearer ${this.token}`, 'content-type': 'application/json' };
    const body = JSON.stringify({ id: randomUUID(), verb, args });
    const response = await fetch(`${this.here.console}/api/commands`, { method: 'POST', headers, body });
    const answer = await response.json();
    expect(response.status, JSON.stringify(answer)).toBe(200);
    if (answer.ok && verb === 'kill') await this.#waitFor(`${node} stays down`, () => this.#staysDown(node), Boolean);
    if (!answer.ok || !before?.up) return answer;
    // The node starts again inside its container, which does not end.
    await this.#waitFor(
      `${node} runs a new process`,
      () => this.state(),
      (state) => named(state, node).incarnation > before.incarnation,
    );
    return answer;
  }

  /** Whether the log of the container's present process says that the node stays down. */
  async #staysDown(node) {
    const startedAt = await this.here.docker('inspect', '--format', '{{.State.StartedAt}}', this.#container(node));
    const log = await this.here.docker('logs', '--since', startedAt.trim(), this.#container(node));
    return log.match(/was killed by|starts again|started as/g)?.at(-1) === 'was killed by';
  }

  /** Waits until the console shows as up exactly the nodes that run, and its checkers count the same members. */
  async expectAgreement() {
    const compare = async () => {
      const [containers, { nodes, verdicts }] = [await this.containers(), await this.state()];
      const wrong = [];
      for (const { name, up } of nodes)
        if (up !== (containers[name] === 'running' && !(await this.#staysDown(name))))
          wrong.push(`${name} is ${containers[name]}, but up is ${up}`);
      // To the checkers, a paused member has not crashed.
      const members = nodes.filter(({ role }) => role === 'member');
      const least = members.filter(({ up }) => up).length;
      const most = least + members.filter(({ name }) => containers[name] === 'paused').length;
      const { detail = '' } = verdicts.find(({ rule }) => rule === 'election.agreement') ?? {};
      const [, counted = least] = /^all (\d+) running nodes/.exec(detail) ?? [];
      return counted < least || counted > most ? [...wrong, detail] : wrong;
    };
    await this.#waitFor('the console agrees with Docker', compare, (wrong) => wrong.length === 0);
    this.expectNoBug();
  }

  /** Lets the cluster run until its clocks have advanced by `seconds`, if any clock runs. */
  async watch(seconds) {
    const nowUs = async () => clockNodes(await this.state()).find(({ up }) => up)?.clock.clockUs ?? undefined;
    const untilUs = (await nowUs()) + 1e6 * seconds;
    await this.#waitFor(`${seconds} s pass`, nowUs, (us) => !(us < untilUs));
  }

  /** Checks every state that the console has ever shown. */
  expectNoBug() {
    const verdicts = this.observed.answers.flatMap(({ verdicts, elections }) => [...verdicts, elections.last?.verdict]);
    expect(
      verdicts.find((found) => found?.verdict === 'bug'),
      this.story.slice(-15).join('\n'),
    ).toBeUndefined();
  }

  async killAndRestartLeader() {
    expect(await this.press('kill', 'master')).toEqual({ ok: true });
    await this.expectAgreement();
    await this.watch(9);
    expect(await this.press('restart', 'master')).toEqual({ ok: true });
    await this.expectAgreement();
    await this.#waitFor(
      'the checkers see master lead',
      () => this.state(),
      ({ verdicts }) => verdicts.some(({ detail }) => detail.startsWith('all 5 running nodes follow master')),
    );
  }

  /** Undoes every fault, and waits for one leader and for clocks that agree. */
  async expectRecovery() {
    for (const [service, state] of Object.entries(await this.containers()))
      if (state !== 'running') await this.docker(state === 'paused' ? 'unpause' : 'start', service);
    await this.expectAgreement();
    for (const { name } of (await this.state()).nodes)
      if (await this.#staysDown(name)) expect(await this.press('restart', name)).toEqual({ ok: true });
    expect(await this.press('heal')).toEqual({ ok: true });
    await this.expectAgreement();
    const hasRecovered = (state) =>
      inStep(state) &&
      state.spreadUs < state.clockLimits.driftUs &&
      clockNodes(state).every(({ leader }) => leader === 'master') &&
      state.verdicts.find(({ rule }) => rule === 'election.agreement')?.verdict === 'holds';
    await this.#waitFor('one leader, and clocks that agree', () => this.state(), hasRecovered);
    this.expectNoBug();
    expect(this.#deaths.toSorted(), 'the containers that died').toEqual(this.#ended.toSorted());
  }

  /** The share of its memory limit that each running container uses, in per cent. */
  async memory() {
    const running = Object.entries(await this.containers()).filter(([, state]) => state === 'running');
    const names = running.map(([service]) => this.#container(service));
    const lines = await this.here.docker('stats', '--no-stream', '--format', '{{.MemPerc}}', ...names);
    return lines
      .trim()
      .split('\n')
      .map((line, i) => ({ service: running[i][0], percent: Number.parseFloat(line) }));
  }
}
