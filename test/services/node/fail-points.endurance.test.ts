/** Processes are killed just before or after a write to disk. Every acknowledged change must have been persisted. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { fetchState } from '../../../services/lab/client/console-client.ts';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { stateDirIn } from '../../../services/launcher/environment.ts';
import { launch } from '../../../services/launcher/launcher.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { untilAnswer } from '../../helpers/until.ts';

const preloaded = {
  NODE_OPTIONS: `--import=${fileURLToPath(new URL('../../helpers/endurance/fail-point.ts', import.meta.url))}`,
};
const work = { MUTEX_THINK_MS: '100', MUTEX_HOLD_MS: '1:10', LOG_LEVEL: 'warn' };

it('no invariant is violated if the ledger or a candidate is killed before or after a write', async () => {
  const nodes = clusterOf(3).map((node) => ({ ...node, env: { ...node.env, ...preloaded } }));
  const launcher = await launch({ nodes, ports: { base: 0, console: 0 }, mode: 'safe', env: work });
  onTestFinished(() => launcher.stop());
  const { consoleUrl } = launcher;
  const ask = () => fetchState({ consoleUrl }).catch(() => undefined);
  const until = (what: string, matches: (state: StateView) => boolean): Promise<StateView> =>
    untilAnswer(what, ask, (state) => {
      expect(state.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
      return matches(state);
    });
  const expectProgress = async (what: string): Promise<void> => {
    const isHealthy = ({ nodes: seen, leader }: StateView): boolean => leader === 'tapmi' && seen.every(({ up }) => up);
    const { mutex } = await until(`${what}: all are there`, isHealthy);
    await until(
      `${what}: entries go on`,
      (state) => isHealthy(state) && (state.mutex?.entries ?? 0) >= (mutex?.entries ?? 0) + 20,
    );
  };
  await expectProgress('the beginning');
  const arm = (name: string, when: string): void =>
    writeFileSync(join(stateDirIn(launcher.workspace.folder, name), 'die'), when);
  const waitUntilDown = async (name: string): Promise<unknown> =>
    until(`${name} is killed`, ({ nodes: seen }) => seen.some((node) => node.name === name && !node.up));
  for (const when of ['before', 'after']) {
    arm('ledger', when);
    await waitUntilDown('ledger');
    expect(await launcher.control('restart', 'ledger')).toEqual({ ok: true });
    await expectProgress(`the ledger, killed ${when} a write`);

    // A candidate first votes for its own term, and persists that vote.
    arm('mit', when);
    expect(await launcher.control('kill', 'tapmi')).toEqual({ ok: true });
    await waitUntilDown('mit');
    for (const name of ['mit', 'tapmi']) expect(await launcher.control('restart', name)).toEqual({ ok: true });
    await expectProgress(`a candidate, killed ${when} a write`);
  }
});
