/** What `lockstep up` shows of its cluster, and when. */
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { adaptCommands } from '../../common/cli/invocation.ts';
import { formatProgramFailures } from '../../common/program-failure.ts';
import type { Launcher } from '../../launcher/launcher.ts';
import { fetchState } from '../client/console-client.ts';
import { fetchFirstRound, hasFinishedRound } from '../client/first-round.ts';

const refreshIntervalMs = 500;

/** The output for a running cluster: a live table or a log. */
export interface View {
  showStart(launcher: Launcher, totalMs: number): Promise<void>;
  bindKeys(launcher: Launcher, quit: () => void): void;
  show(state: StateView, before: StateView | undefined): void;
  log(line: string): void;
  /** Shows sentences that must not be truncated. On a terminal they stay under the table until a fault, if they fit. */
  explain(sentences: readonly string[]): void;
  /** Prints lines without truncating them. On a terminal they stay above the table. */
  print(lines: readonly string[]): void;
  /** Call this before the process exits. */
  close(): Promise<void>;
}

export async function followState(
  { consoleUrl, workspace }: Launcher,
  view: View,
  isStopped: () => boolean,
): Promise<void> {
  const endpoint = { consoleUrl, token: workspace.token };
  let before: StateView | undefined;
  let hasExplainedRound = false;
  while (!isStopped()) {
    const state = await fetchState(endpoint).catch(() => undefined);
    if (state !== undefined && !hasExplainedRound && hasFinishedRound(state)) {
      hasExplainedRound = true;
      view.explain(await fetchFirstRound(endpoint, state));
    }
    if (isStopped()) return;
    if (state !== undefined) {
      view.print(formatNewFailures(before, state));
      view.show(state, before);
    }
    before = state ?? before;
    await new Promise((resolve) => setTimeout(resolve, refreshIntervalMs));
  }
}

function formatNewFailures(before: StateView | undefined, { nodes }: StateView): readonly string[] {
  const failed = nodes.filter(
    ({ id, failure }) => failure !== undefined && before?.nodes.find((node) => node.id === id)?.failure === undefined,
  );
  const restarts = failed.map(({ name }) => adaptCommands(`  npx lockstep restart ${name}`));
  return failed.length === 0 ? [] : [...formatProgramFailures(failed), 'Fix your program, then run:', ...restarts, ''];
}
