/** A console that starts after the cluster has run for a while reports no bug because of the events that it missed. */
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { fetchState } from '../../../services/lab/client/console-client.ts';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { consoleEnvironment } from '../../../services/launcher/environment.ts';
import { launch } from '../../../services/launcher/launcher.ts';
import { choosePorts } from '../../../services/launcher/ports.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { untilAnswer } from '../../helpers/until.ts';

const script = fileURLToPath(new URL('../../../services/console/main.ts', import.meta.url));
const nodes = clusterOf(5);
const work = { MODE: 'classic', LOG_LEVEL: 'warn', MUTEX_THINK_MS: '40', MUTEX_HOLD_MS: '0:5', HEARTBEAT_MS: '1000' };

function until(
  consoleUrl: string,
  matches: (state: StateView) => boolean,
  onState: (state: StateView) => void = () => undefined,
): Promise<StateView> {
  const ask = () => fetchState({ consoleUrl }).catch(() => undefined);
  return untilAnswer('the expected state', ask, (state) => {
    onState(state);
    return matches(state);
  });
}

const checkedEntries = ({ verdicts }: StateView): number =>
  Number(/\d+(?= entr(?:y|ies))/.exec(verdicts.find(({ rule }) => rule === 'mutex.exclusion')?.detail ?? '')?.[0] ?? 0);

it.each(shareOfDay(['suzuki-kasami', 'ricart-agrawala'] as const))(
  'a console that starts late checks a cluster under %s',
  async (mutex) => {
    const launcher = await launch({
      nodes,
      ports: { base: 0, console: 0 },
      mutex,
      env: { ...work, LINK_DELAY: 'none' },
    });
    onTestFinished(() => launcher.stop());
    const before = await until(
      launcher.consoleUrl,
      ({ mutex: lock, leader }) => leader === 'master' && (lock?.entries ?? 0) >= 300,
    );
    expect(before.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
    // The leader is down for a while, so that no node can report the complete past.
    expect(await launcher.control('kill', 'master')).toEqual({ ok: true });
    await until(launcher.consoleUrl, ({ leader }) => leader === 'sols');
    expect(await launcher.control('restart', 'master')).toEqual({ ok: true });
    const entries = (await until(launcher.consoleUrl, ({ leader }) => leader === 'master')).mutex?.entries ?? 0;
    await until(launcher.consoleUrl, ({ mutex: lock }) => (lock?.entries ?? 0) >= entries + 100);

    const ports = await choosePorts([], { base: 0, console: 0 });
    const env = {
      ...consoleEnvironment(nodes, { mutex, env: work }, launcher.workspace),
      CONSOLE_PORT: `${ports.console}`,
      METRICS_PORT: `${ports.base + 100}`,
    };
    const child = spawn(process.execPath, [script], { env: { ...env, RUNTIME: 'docker' }, stdio: 'ignore' });
    onTestFinished(() => void child.kill('SIGKILL'));
    const bugs: string[] = [];
    const collectBugs = ({ verdicts }: StateView): void => {
      for (const { rule, verdict, detail } of verdicts) if (verdict === 'bug') bugs.push(`${rule}: ${detail}`);
    };
    const lateConsoleUrl = `http://localhost:${ports.console}`;
    const first = checkedEntries(await until(lateConsoleUrl, (state) => checkedEntries(state) > 0, collectBugs));
    await until(lateConsoleUrl, (state) => checkedEntries(state) >= first + 100, collectBugs);
    expect([...new Set(bugs)]).toEqual([]);
  },
);
