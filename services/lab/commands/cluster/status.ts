/** `lockstep status`: prints the console's view of the cluster, once or continuously. */

import type { Command } from 'commander';
import { formatProgramFailures } from '../../../common/program-failure.ts';
import { leadersOf } from '../../../console/protocol/leaders.ts';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { type ConsoleEndpoint, ConsoleTimeout, fetchState } from '../../client/console-client.ts';
import { listContainerSummaries } from '../../client/container-summaries.ts';
import type { RunningCluster } from '../../client/find.ts';
import { openCluster } from '../../client/open.ts';
import { exitCodes, Failure } from '../../failure.ts';
import { exitWhenInterrupted } from '../../interrupts.ts';
import { createScreen } from '../../terminal/screen.ts';
import { coloured, formatStatusTable } from '../../terminal/table.ts';
import { isInteractive } from '../../terminal/terminal.ts';
import { addLiveOptions, type LiveFlags } from '../live.ts';

const examples = `
Examples:
  npx lockstep status
  npx lockstep status --watch
  npx lockstep status --json
`;

const legend = `
The table:
  *        marks each node that believes that it leads
  follows  the leader that the node has accepted
  error    the node's clock minus true time; the node itself cannot know this
  offset   the node's clock minus the leader's, as the node estimates it;
           positive: the node is ahead. --json has the opposite sign
  bound    the maximum error of that estimate
  drift    how much too fast the hardware clock runs, in parts per million
  spread   the largest difference between the clocks of two members`;

const refreshIntervalMs = 500;

export function registerStatus(program: Command): void {
  addLiveOptions(
    program
      .command('status')
      .description('show the nodes, clocks, leader and verdicts of the running cluster')
      .addHelpText('before', examples),
  )
    .addHelpText('after', legend)
    .option('--watch', 'refresh twice a second; with --json, print one object per line')
    .action(async ({ json, watch, ...selection }: LiveFlags & { readonly watch?: boolean }) => {
      const cluster = await openCluster(selection, process.env, listContainerSummaries);
      const show =
        json === true
          ? (state: StateView) =>
              console.log(
                JSON.stringify({ ...state, leaders: leadersOf(state).map(({ name }) => name), cluster: cluster.name }),
              )
          : createPrinter(cluster, watch === true);
      const state = await fetchState(cluster.console);
      show(state);
      if (watch === true) {
        exitWhenInterrupted();
        await watchState(cluster.console, show);
      } else if (!isHealthy(state)) process.exitCode = exitCodes.failed;
    });
}

function createPrinter({ runtime, name }: RunningCluster, watch: boolean): (state: StateView) => void {
  const heading = `  ${runtime}, ${name}`;
  if (!watch || !isInteractive())
    return (state) =>
      console.log([heading, ...formatStatusTable(state, coloured), ...formatProgramFailures(state.nodes)].join('\n'));
  const window = createScreen(process.stdout);
  return (state) => window.draw([heading, ...formatStatusTable(state, coloured, window.rows - 1)]);
}

/** Polls until the console exits. A request that times out is repeated. */
export async function watchState(endpoint: ConsoleEndpoint, show: (state: StateView) => void): Promise<never> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, refreshIntervalMs));
    const state = await fetchState(endpoint).catch((error: unknown) => error);
    if (!(state instanceof Error)) show(state as StateView);
    else if (!(state instanceof ConsoleTimeout)) throw new Failure('the cluster has stopped');
  }
}

const isHealthy = ({ nodes, verdicts }: StateView): boolean =>
  nodes.every(({ failure }) => failure === undefined) &&
  verdicts.every(({ verdict }) => verdict !== 'bug' && verdict !== 'inconclusive');
