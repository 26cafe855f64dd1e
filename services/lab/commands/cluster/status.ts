/** `lockstep status`: prints the console's view of the cluster, once or continuously. */

import type { Command } from 'commander';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { exitCodes } from '../../../common/cli/failure.ts';
import { coloured, type Layout, outputColumns, wrapForTerminal, wrapLine } from '../../../common/cli/text.ts';
import { formatProgramFailures } from '../../../common/program-failure.ts';
import { fetchState } from '../../client/console-client.ts';
import { addLiveOptions, type LiveFlags, openCluster } from '../../client/open.ts';
import { formatStatus, formatStatusTable } from '../../terminal/table.ts';

const examples = `
Examples:
  npx lockstep status
  npx lockstep status --details
  npx lockstep status --watch
  npx lockstep status --json
`;

const legend = `
The table:
  *         marks each node that believes that it leads
  follows   the leader that the node has accepted
  error     the node's clock minus true time; the node itself cannot know this
  estimate  the node's clock minus the leader's, as far as the node knows;
            positive: the node is ahead. --json has the opposite sign
  bound     the maximum error of that estimate
  drift     how much too fast the hardware clock runs, in parts per million
  spread    the largest difference between the clocks of two members`;

interface Flags extends LiveFlags {
  readonly watch?: boolean;
  readonly details?: boolean;
}

/** A standard terminal has 24 lines. The default cluster fits in them, and each further node adds a line. */
const rowsFor = ({ nodes }: StateView): number => 24 + Math.max(0, nodes.length - 8);

export function registerStatus(program: Command): void {
  addLiveOptions(
    program
      .command('status')
      .description('show the nodes, clocks, leader and verdicts of the running cluster')
      .addHelpText('before', examples),
  )
    .addHelpText('after', legend)
    .option('--details', 'print every verdict in full, instead of a summary')
    .option('--watch', 'refresh twice a second; with --json, print one object per line')
    .action(status);
}

async function status({ json, watch, details = false, ...selection }: Flags): Promise<void> {
  const cluster = await openCluster(selection);
  const heading = `${cluster.runtime}, ${cluster.name}`;
  const print = (state: StateView): void =>
    console.log(
      json
        ? JSON.stringify({ ...state, leaders: leadersOf(state).map(({ name }) => name), cluster: cluster.name })
        : formatPrintedStatus(state, heading, details).join('\n'),
    );
  if (watch) {
    const { watchStatus } = await import('../../terminal/watch.ts');
    const draw = (state: StateView, size: Size): readonly string[] => formatScreen(state, heading, details, size);
    return watchStatus(cluster.console, print, json ? undefined : draw);
  }
  const state = await fetchState(cluster.console);
  print(state);
  if (!isHealthy(state)) process.exitCode = exitCodes.failed;
}

type Size = Pick<Layout, 'rows' | 'columns'>;

export const formatPrintedStatus = (state: StateView, heading: string, details = false): readonly string[] => [
  ...wrapForTerminal(formatScreen(state, heading, details, { rows: rowsFor(state), columns: outputColumns() })),
  ...formatProgramFailures(state.nodes),
];

function formatScreen(state: StateView, heading: string, details: boolean, { rows, columns }: Size): readonly string[] {
  if (details) return [`  ${heading}`, ...formatStatusTable(state, coloured)];
  const head = wrapLine(`  ${heading}`, columns);
  const layout = { rows: rows - head.length, columns, paint: coloured };
  return [...head, ...formatStatus(state, layout, '--details prints every verdict.')];
}

const isHealthy = ({ nodes, verdicts }: StateView): boolean =>
  nodes.every(({ failure }) => failure === undefined) &&
  verdicts.every(({ verdict }) => verdict !== 'bug' && verdict !== 'inconclusive');
