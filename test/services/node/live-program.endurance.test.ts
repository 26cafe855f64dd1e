/** Users' own programs in a cluster of processes. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { unexplainedViolations } from '../../helpers/integration/history-checks.ts';
import { isAlive, runLockstep, type TestCluster, up } from '../../helpers/integration/lab/command-line.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

const env = { SETTLE_MS: '200', PYTHONDONTWRITEBYTECODE: '1' };
const start = (part: string, file: string) =>
  up(['--nodes', '3', `--${part}`, 'program', '--program', `python3 test/programs/${file}`], env);

const named = (state: StateView, name: string) => state.nodes.find((node) => node.name === name);
const delivered = (state: StateView, kind: string) => state.messages[kind]?.delivered ?? 0;
const logOf = ({ folder }: TestCluster, name: string) => readFileSync(join(folder, `${name}.log`), 'utf8');
/** The clocks start a second apart. A busy machine widens the error bounds, and no clock can be better than those. */
const isInStep = ({ nodes, spreadUs }: StateView) =>
  nodes.every(({ up, role, clock }) => up && (role === 'ledger' || clock.status === 'synchronized')) &&
  (spreadUs ?? Infinity) < Math.max(50_000, ...nodes.map(({ clock }) => 2 * (clock.boundUs ?? 0)));

describe('a correct program', () => {
  const programs = [
    ['election', 'bully.py', 'program.election.coordinator'],
    ['clock', 'cristian.py', 'program.clock.reply'],
    ['election', 'ring.py', 'program.election.coordinator'],
    ['clock', 'berkeley.py', 'program.clock.move'],
    ['mutex', 'ricart_agrawala.py', 'program.mutex.reply'],
  ];

  it.each(shareOfDay(programs, 2))(
    'as the %s (%s) survives a crash of the leader, beside the devices and the ledger',
    async (part, file, kind) => {
      const cluster = await start(part, `prototype/${file}`);
      const first = await cluster.until(
        (state) => state.leader === 'tapmi' && isInStep(state) && delivered(state, kind) > 0,
      );

      await cluster.send('kill', 'tapmi');
      await cluster.until((state) => state.leader === 'mit' && named(state, 'mobile')?.leader === 'mit');
      await cluster.send('restart', 'tapmi');
      const back = await cluster.until((state) => state.leader === 'tapmi' && isInStep(state));
      const last = await cluster.until((state) => (state.ledger?.accepted ?? 0) >= (back.ledger?.accepted ?? 0) + 10);

      expect(delivered(last, kind)).toBeGreaterThanOrEqual(delivered(first, kind));
      expect(last.ledger?.overlaps).toBe(0);
      expect(unexplainedViolations(last.verdicts)).toEqual([]);
      const rules = last.verdicts.map(({ rule }) => rule);
      expect(rules).toEqual(expect.arrayContaining(['election.agreement', 'mutex.exclusion', 'clock.bound']));
      const internal = { election: ['election.counts'], clock: ['berkeley.average'], mutex: ['mutex.order'] }[part];
      expect(rules.filter((rule) => internal.includes(rule))).toEqual([]);

      const refused = await cluster.lockstep(
        'switch',
        `--${part}`,
        { election: 'ring', clock: 'cristian', mutex: 'central' }[part],
      );
      expect(refused).toMatchObject({
        code: 2,
        err: expect.stringContaining(`your own program is the ${part} algorithm`),
      });
    },
  );
});

describe('a program', () => {
  /** Waits for the nth line that kmc's program prints at its start. */
  const printed = (cluster: TestCluster, nth: number) =>
    vi.waitUntil(
      () => {
        const [, starts, pid] = [...logOf(cluster, 'kmc').matchAll(/prints: start (\d+) pid (\d+)/g)][nth] ?? [];
        return pid !== undefined && { starts: Number(starts), pid: Number(pid) };
      },
      { timeout: 60_000 },
    );
  const ended = (pid: number) => vi.waitUntil(() => !isAlive(pid), { timeout: 30_000 });

  it('keeps its stored value until a wipe, and never outlives its node', async () => {
    const cluster = await start('election', 'live/counter.py');
    const first = await printed(cluster, 0);
    await cluster.until((state) => named(state, 'kmc')?.leader === 'tapmi');
    await cluster.send('kill', 'kmc');
    await ended(first.pid);
    await cluster.send('restart', 'kmc');
    const second = await printed(cluster, 1);
    await cluster.send('wipe', 'kmc');
    await ended(second.pid);
    await cluster.send('restart', 'kmc');
    const third = await printed(cluster, 2);
    expect([first, second, third].map(({ starts }) => starts)).toEqual([1, 2, 1]);

    cluster.signal('SIGINT');
    await cluster.finished;
    await ended(third.pid);
  });

  it('that fails ends its node, says why, and runs again after a restart', async () => {
    const cluster = await start('election', 'live/counter.py');
    const { pid } = await printed(cluster, 0);
    await cluster.until(({ nodes }) => nodes.every(({ up }) => up));
    await cluster.lockstep('elect', '--from', 'kmc');
    const failed = await cluster.until((state) => named(state, 'kmc')?.failure !== undefined);
    expect(named(failed, 'kmc')).toMatchObject({
      up: false,
      failure: {
        summary: expect.stringMatching(/^step \d+ \(elect\): the program exited with code 1/),
        output: expect.stringMatching(/on_elect.*KeyError/s),
      },
    });
    await ended(pid);
    expect(logOf(cluster, 'kmc')).toContain("KeyError: 'no election here'");
    expect(await cluster.lockstep('status')).toMatchObject({
      code: 1,
      out: expect.stringMatching(/kmc +program failed.*KeyError/s),
    });

    await cluster.send('restart', 'kmc');
    await cluster.until((state) => named(state, 'kmc')?.up === true && named(state, 'kmc')?.failure === undefined);
    expect((await printed(cluster, 1)).starts).toBe(2);
    cluster.signal('SIGTERM');
    expect((await cluster.finished).err).toMatch(/kmc: step \d+ \(elect\).*KeyError.*lockstep restart kmc/s);
  });

  it('loses the message type that `drop` names', async () => {
    const cluster = await start('mutex', 'prototype/ricart_agrawala.py');
    await cluster.until(({ nodes }) => nodes.every(({ up }) => up));
    expect(await cluster.lockstep('drop', 'REPLY', 'kmc:mit')).toMatchObject({ code: 0 });
    // Each node reports its own counts, so those of the requests can arrive later.
    const { messages } = await cluster.until(
      (state) => (state.messages['program.mutex.reply']?.dropped ?? 0) > 0 && 'program.mutex.request' in state.messages,
    );
    expect(messages['program.mutex.request'].dropped).toBe(0);
  });
});

describe('`run --on processes`', () => {
  function run(file: string, lines: string) {
    const scenario = join(temporaryFolder(), 'own.yaml');
    writeFileSync(scenario, `lockstep: 2\nname: own\nnodes: [kmc, mit]\nspan: 4s\n${lines}\n`);
    return runLockstep(
      ['run', scenario, '--on', 'processes', '--transcript', '--program', `python3 test/programs/${file}`],
      env,
    );
  }

  it('prints the messages of ricart_agrawala.py under their own types', async () => {
    const result = await run('prototype/ricart_agrawala.py', 'mutex: program\ntimeline: [1s enter kmc]');
    expect(result).toMatchObject({
      code: 0,
      out: expect.stringMatching(/-> mit request \{"time":1\}.*<- mit reply after.*mutex\.entered/s),
    });
  });

  it('ends with the cause if the program fails', async () => {
    const result = await run('live/counter.py', 'election: program\ntimeline: [1s elect kmc]');
    expect(result).toMatchObject({ code: 1, err: expect.stringMatching(/kmc: step \d+ \(elect\).*KeyError/s) });
  });
});
