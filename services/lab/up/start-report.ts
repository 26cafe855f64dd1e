/** What `lockstep up` prints once its cluster is ready. */
import { describeDuration } from '../../../shared/core/text/duration.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { adaptCommands } from '../../common/cli/invocation.ts';
import { formatLeaderLine, formatSuggestion, formatUrlLines, webUiUrl } from '../../console/report.ts';
import { portOf } from '../../launcher/environment.ts';
import type { Launcher } from '../../launcher/launcher.ts';
import { loopback } from '../../launcher/ports.ts';
import { ConsoleTimeout, fetchState } from '../client/console-client.ts';

export async function formatStartReport(
  launcher: Launcher,
  totalMs: number,
  details: boolean,
): Promise<readonly string[]> {
  const state = await fetchFirstState(launcher);
  return [
    '',
    `  Ready in ${describeDuration(totalMs * 1_000, 100_000)}`,
    ...formatUrlLines({ consoleUrl: launcher.publicUrl, token: launcher.workspace.token }),
    ...(launcher.runsDir === undefined
      ? []
      : [`  Stored runs   ${launcher.runsDir}   (delete this folder to remove them)`]),
    ...(details ? ntpLines(launcher, state.leader) : []),
    formatLeaderLine(state, state.spreadUs),
    suggestFirstCommand(),
    '',
  ];
}

/** The first election may still be running, so the suggestion names no node. */
export const suggestFirstCommand = (): string => formatSuggestion(adaptCommands('npx lockstep kill leader'));

/** Returns an example command that reads a node's clock over NTP, preferably the leader's. */
function ntpLines({ nodes, ports }: Launcher, leader: string | null): readonly string[] {
  const node = nodes.find(({ name }) => name === leader) ?? nodes[0];
  return node === undefined
    ? []
    : [
        `  NTP           chronyd -Q "server ${loopback} port ${portOf(ports, node.id)} iburst"   (${node.name}'s clock)`,
      ];
}

/**
 * Returns the state as soon as the members' clocks can be compared, or after one second. It waits for a console that is
 * too busy to answer, and throws only if the console has ended.
 */
async function fetchFirstState({ consoleUrl, workspace }: Launcher): Promise<StateView> {
  const deadline = performance.now() + 1_000;
  for (;;) {
    try {
      const state = await fetchState({ consoleUrl, token: workspace.token });
      const isComparable = state.nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader !== null));
      if (isComparable || performance.now() > deadline) return state;
    } catch (error) {
      if (!(error instanceof ConsoleTimeout)) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

export const describeCluster = (launcher: Launcher, totalMs: number): object => ({
  ok: true,
  url: webUiUrl({ consoleUrl: launcher.publicUrl, token: launcher.workspace.token }),
  consoleUrl: launcher.consoleUrl,
  token: launcher.workspace.token,
  folder: launcher.workspace.folder,
  runsFolder: launcher.runsDir ?? null,
  nodes: launcher.nodes.map(({ id, name, role }) => {
    const port = portOf(launcher.ports, id);
    return { id, name, role, port, ntpPort: port, pid: launcher.pidOf(name) };
  }),
  totalMs: Math.round(totalMs),
});
