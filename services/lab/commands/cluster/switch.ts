/** `lockstep switch`: changes the election, clock or mutual exclusion algorithm of the running cluster. */
import { type Command, Option } from 'commander';
import type { SetupView } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Choice } from '../../../../shared/runtime/node/setup.ts';
import { switchArguments, switchable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { parseClusterCommand } from '../../../../shared/simulation/scenario/command-parser.ts';
import { type ConsoleEndpoint, fetchState } from '../../client/console-client.ts';
import { waitForResult } from '../../client/wait.ts';
import { usageFailure } from '../../failure.ts';
import { addLiveOptions, executeCommand, type LiveFlags, runOnCluster } from '../live.ts';
import { parseCommandLine } from '../parse-command-line.ts';

const examples = `
Examples:
  npx lockstep switch --clock cristian
  npx lockstep switch --discipline kalman
  npx lockstep switch --election ring --mutex ricart-agrawala
  npx lockstep switch --mode safe --json
`;

/** The cluster changes its algorithms only when the critical section is empty, so the change can take some time. */
const timeoutMs = 10_000;

type RequestedSetup = Partial<Choice>;

export function registerSwitch(program: Command): void {
  addLiveOptions(
    program
      .command('switch')
      .description('change the election, clock or mutual exclusion algorithm of the running cluster')
      .addHelpText('before', examples)
      .addOption(new Option('--election <name>', 'election algorithm').choices(switchable.election))
      .addOption(
        new Option('--mode <mode>', 'classic is the textbook election; safe needs a majority').choices(switchable.mode),
      )
      .addOption(
        new Option('--clock <algorithm>', 'clock synchronisation algorithm of the members').choices(switchable.clock),
      )
      .addOption(
        new Option('--discipline <name>', 'clock discipline: how a follower corrects its clock').choices(
          switchable.discipline,
        ),
      )
      .addOption(new Option('--mutex <name>', 'mutual exclusion algorithm').choices(switchable.mutex)),
  ).action((flags: LiveFlags, command: Command) => {
    if (command.args.length === 0 && !Object.keys(switchable).some((part) => part in flags))
      throw usageFailure('choose what to switch: --election, --mode, --clock, --discipline or --mutex');
    const { choice, node } = parseCommandLine<'switch'>(command, parseClusterCommand);
    return runOnCluster(flags, async ({ console }) => {
      const setup = await switchSetup(console, choice, node);
      const { number, election, mode, clock, discipline, mutex } = setup;
      const method = 'discipline' in flags ? ` (discipline: ${discipline})` : '';
      const text = `change ${number}: election ${election} (${mode}), clock ${clock}${method}, mutual exclusion ${mutex ?? 'off'}`;
      return { fields: { verb: 'switch', setup }, text };
    });
  });
}

/** Sends the command, and waits until the cluster reports that it runs the requested algorithms. */
async function switchSetup(
  endpoint: ConsoleEndpoint,
  requested: RequestedSetup,
  node: string | undefined,
): Promise<SetupView> {
  await executeCommand(endpoint, 'switch', [...(node === undefined ? [] : [node]), ...switchArguments(requested)]);
  return waitForResult(timeoutMs, 'the leader did not switch', async () => {
    const { setup } = await fetchState(endpoint);
    return setup !== null && matchesSetup(setup, requested) ? setup : undefined;
  });
}

const matchesSetup = (setup: SetupView, requested: RequestedSetup): boolean =>
  (Object.keys(requested) as (keyof RequestedSetup)[]).every((part) => (setup[part] ?? null) === requested[part]);
