/** `lockstep status`: the cluster as the console sees it, once or as it changes. */
import type { Command } from 'commander';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { fetchState, type Place, Silence } from '../../client/console-client.ts';
import { type Cluster, findCluster } from '../../client/find.ts';
import { exitCodes, Failure } from '../../failure.ts';
import { exitWhenInterrupted } from '../../interrupts.ts';
import { screen } from '../../terminal/screen.ts';
import { coloured, tableOf } from '../../terminal/table.ts';
import { isInteractive } from '../../terminal/terminal.ts';
import { type LiveFlags, live } from '../live.ts';

const examples = `
Examples:
  npx lockstep status
  npx lockstep status --watch
  npx lockstep status --json
`;

const everyMs = 500;

export function registerStatus(program: Command): void {
  live(program.command('status').description('show the cluster as the console sees it').addHelpText('before', examples))
    .option('--watch', 'go on showing it, twice a second; with --json one object a line')
    .action(async ({ json, watch, project }: LiveFlags & { readonly watch?: boolean }) => {
      const cluster = findCluster(project);
      const show =
        json === true ? (state: StateView) => console.log(JSON.stringify({ ...state, cluster: cluster.name })) : shower(cluster, watch === true);
      const state = await fetchState(cluster.console);
      show(state);
      if (watch === true) {
        exitWhenInterrupted();
        await watching(cluster.console, show);
      } else if (!isSound(state)) process.exitCode = exitCodes.failed;
    });
}

function shower({ world, name }: Cluster, watch: boolean): (state: StateView) => void {
  const heading = `  ${world}, ${name}`;
  if (!watch || !isInteractive()) return (state) => console.log([heading, ...tableOf(state, coloured)].join('\n'));
  const window = screen(process.stdout);
  return (state) => window.draw([heading, ...tableOf(state, coloured, window.rows - 1)]);
}

/** Until the console is gone. One that says nothing for a while is asked again. */
export async function watching(place: Place, show: (state: StateView) => void): Promise<never> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, everyMs));
    const state = await fetchState(place).catch((error: unknown) => error);
    if (!(state instanceof Error)) show(state as StateView);
    else if (!(state instanceof Silence)) throw new Failure('the cluster has ended');
  }
}

const isSound = ({ verdicts }: StateView): boolean => verdicts.every(({ verdict }) => verdict !== 'bug' && verdict !== 'inconclusive');
