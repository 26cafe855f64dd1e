/** Processes that are killed around a write to their disk: what was promised is kept, and what was not kept was promised to nobody. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import type { StateView } from '../../services/console/protocol/live-frames.ts';
import { fetchState } from '../../services/lab/client/console-client.ts';
import { clusterOf } from '../../services/lab/launcher/cluster.ts';
import { stateDirIn } from '../../services/lab/launcher/environment.ts';
import { launch } from '../../services/lab/launcher/launcher.ts';

const preloaded = { NODE_OPTIONS: `--import=${fileURLToPath(new URL('./fail-point.ts', import.meta.url))}` };
const work = { MUTEX_THINK_MS: '100', MUTEX_HOLD_MS: '1:10', LOG_LEVEL: 'warn' };

it('the ledger and a candidate keep every rule, wherever around a write they are killed', async () => {
  const nodes = clusterOf(3).map((node) => ({ ...node, env: { ...node.env, ...preloaded } }));
  const launcher = await launch({ nodes, ports: { base: 0, console: 0 }, mode: 'safe', env: work });
  onTestFinished(() => launcher.stop());
  const { consoleUrl } = launcher;
  const until = async (what: string, is: (state: StateView) => boolean): Promise<StateView> => {
    const deadline = performance.now() + 60_000;
    for (;;) {
      const state = await fetchState({ consoleUrl }).catch(() => undefined);
      if (state !== undefined)
        expect(state.verdicts.flatMap(({ rule, verdict, detail }) => (verdict === 'bug' ? [`${rule}: ${detail}`] : []))).toEqual([]);
      if (state !== undefined && is(state)) return state;
      if (performance.now() > deadline) throw new Error(`not within a minute: ${what}: ${JSON.stringify(state)}`);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  };
  const goesOn = async (what: string): Promise<void> => {
    const isWhole = ({ nodes: seen, leader }: StateView): boolean => leader === 'tapmi' && seen.every(({ up }) => up);
    const { mutex } = await until(`${what}: all are there`, isWhole);
    await until(`${what}: entries go on`, (state) => isWhole(state) && (state.mutex?.entries ?? 0) >= (mutex?.entries ?? 0) + 20);
  };
  await goesOn('the beginning');
  const arm = (name: string, when: string): void => writeFileSync(join(stateDirIn(launcher.workspace.folder, name), 'die'), when);
  const isDown = async (name: string): Promise<unknown> =>
    until(`${name} is killed`, ({ nodes: seen }) => seen.some((node) => node.name === name && !node.up));
  for (const when of ['before', 'after']) {
    arm('ledger', when);
    await isDown('ledger');
    expect(await launcher.control('restart', 'ledger')).toEqual({ ok: true });
    await goesOn(`the ledger, killed ${when} a write`);

    // Whoever wants to lead agrees to its own term first, and writes that down.
    arm('mit', when);
    expect(await launcher.control('kill', 'tapmi')).toEqual({ ok: true });
    await isDown('mit');
    for (const name of ['mit', 'tapmi']) expect(await launcher.control('restart', name)).toEqual({ ok: true });
    await goesOn(`a candidate, killed ${when} a write`);
  }
});
