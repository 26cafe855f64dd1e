/**
 * Prints the start report (the URLs and a first command to try) of a cluster in containers, where only the console sees
 * all nodes start. The report is printed once, when all nodes are up, one leads and the clocks are synchronised.
 *
 * If that takes long, the URLs are printed before the report, so that the user can watch the clocks come together or
 * see which node is down. The CLI also reads the token from the printed URL.
 */

import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { containerCommand } from '../../shared/monitor/frames/shell-commands.ts';
import { areSynchronised } from '../../shared/runtime/sentences/sync-status.ts';
import type { Config } from './config.ts';
import { formatLeaderLine, formatSuggestion, formatUrlLines } from './report.ts';

const timeoutMs = 5_000;

/** Returns the function to call with each new state. */
export function startReport(
  config: Config,
  print: (line: string) => void,
  nowMs: () => number = () => performance.now(),
): (state: StateView) => void {
  const startMs = nowMs();
  let printedReport = false;
  let printedUrls = false;

  return (state) => {
    if (printedReport) return;
    const { publicUrl: consoleUrl, grafanaUrl, prometheusUrl } = config;
    const urlLines = formatUrlLines({ consoleUrl, token: config.access.operatorToken, grafanaUrl, prometheusUrl });
    const down = state.nodes.filter(({ up }) => !up).map(({ name }) => name);
    if (down.length > 0 || state.leader === null || !areSynchronised(state)) {
      if (printedUrls || nowMs() - startMs < timeoutMs) return;
      printedUrls = true;
      const awaited = state.leader === null ? 'a leader' : 'their clocks to synchronise';
      const waiting =
        down.length > 0 ? `Waiting for ${down.join(', ')} to start.` : `All nodes are up. Waiting for ${awaited}.`;
      for (const line of ['', `  ${waiting}`, ...urlLines, '']) print(line);
      return;
    }
    printedReport = true;
    const suggestion = containerCommand(config.orchestrator, 'kill', state.leader);
    for (const line of [
      '',
      '  Ready: all nodes are up, and their clocks are synchronised.',
      ...urlLines,
      formatLeaderLine(state, state.spreadUs),
      formatSuggestion(suggestion),
      '',
    ])
      print(line);
  };
}
