/**
 * In containers nobody but the console sees the whole cluster come up, so it is the console that reports it, once: when
 * all nodes are up and every clock is synchronized; nobody sets the ledger's.
 *
 * Where that takes long, it says before that where to look: a control room that starts anew while a node is down has another token, which
 * the command line reads here too.
 */
import type { Config } from './config.ts';
import type { StateView } from './protocol/live-frames.ts';
import { leaderLine, placesLines, readyLine } from './report.ts';

const timeoutMs = 5_000;

/** To be called with each picture; prints the report when its time has come. */
export function startReport(
  config: Config,
  print: (line: string) => void,
  nowMs: () => number = () => performance.now(),
): (state: StateView) => void {
  const began = nowMs();
  const ready = new Map<string, number>();
  let printed = false;
  let placed = false;

  return (state) => {
    if (printed) return;
    for (const { name, up } of state.nodes) if (up && !ready.has(name)) ready.set(name, nowMs() - began);
    const { publicUrl: consoleUrl, grafanaUrl, prometheusUrl } = config;
    const places = placesLines({ consoleUrl, token: config.access.operatorToken, grafanaUrl, prometheusUrl });
    const missing = state.nodes.filter(({ up, role, clock }) => !up || (role !== 'ledger' && clock.status !== 'synchronized'));
    if (missing.length > 0) {
      if (placed || nowMs() - began < timeoutMs) return;
      placed = true;
      const down = missing.filter(({ up }) => !up).map(({ name }) => name);
      const waiting = down.length > 0 ? `Not ready yet: ${down.join(', ')}` : 'All nodes are up. Waiting for their clocks to be synchronized.';
      for (const line of ['', `  ${waiting}`, ...places, '']) print(line);
      return;
    }
    printed = true;
    const attempt = `docker compose kill ${state.leader ?? state.nodes[0]?.name}`;
    for (const line of ['', readyLine([...ready], nowMs() - began), ...places, leaderLine(state, state.spreadUs, attempt), '']) print(line);
  };
}
