/** `lockstep switch`: changes the algorithms of the running cluster, and how it synchronises its clocks. */
import { type Command, Option } from 'commander';
import type { SetupView } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Choice } from '../../../../shared/runtime/node/setup.ts';
import { formatChoice, switchArguments, switchable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { parseClusterCommand } from '../../../../shared/scenarios/command-parser.ts';
import { usageFailure } from '../../../common/cli/failure.ts';
import { type ConsoleEndpoint, fetchState } from '../../client/console-client.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { waitForResult } from '../../client/wait.ts';
import { executeCommand, runOnCluster } from '../live.ts';
import { parseCommandLine } from '../parse-command-line.ts';

const examples = `
Examples:
  npx lockstep switch --clock cristian
  npx lockstep switch --period 10s
  npx lockstep switch --sync off
  npx lockstep switch --rate-correction on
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
      .description('change the algorithms of the running cluster, or how it synchronises its clocks')
      .addHelpText('before', examples)
      .addOption(new Option('--election <name>', 'election algorithm').choices(switchable.election))
      .addOption(
        new Option('--mode <mode>', 'classic is the textbook election; safe needs a majority').choices(switchable.mode),
      )
      .addOption(
        new Option('--clock <algorithm>', 'clock synchronisation algorithm of the members').choices(switchable.clock),
      )
      .option('--period <duration>', 'the time between two rounds of the clock algorithm, from 1s to 60s')
      .addOption(
        new Option('--sync <state>', 'stop or resume the synchronisation of the clocks').choices(['on', 'off']),
      )
      .addOption(
        new Option('--rate-correction <state>', "correct each clock's rate as well as its time").choices(['on', 'off']),
      )
      .addOption(
        new Option('--discipline <name>', 'clock discipline: how a follower corrects its clock').choices(
          switchable.discipline,
        ),
      )
      .addOption(new Option('--mutex <name>', 'mutual exclusion algorithm').choices(switchable.mutex)),
  ).action((flags: LiveFlags, command: Command) => {
    if (
      command.args.length === 0 &&
      ![...Object.keys(switchable), 'period', 'sync', 'rateCorrection'].some((part) => part in flags)
    )
      throw usageFailure(
        'choose what to switch: --election, --mode, --clock, --period, --sync, --rate-correction, --discipline or --mutex',
      );
    const { choice, node } = parseCommandLine<'switch'>(command, parseClusterCommand);
    return runOnCluster(flags, async ({ console }) => {
      const setup = await switchSetup(console, choice, node);
      const { number, election, mode, clock, discipline, mutex } = setup;
      const details = [
        ...('discipline' in flags ? [`discipline: ${discipline}`] : []),
        ...('rateCorrection' in flags ? [`rate correction: ${flags.rateCorrection}`] : []),
        ...(setup.period === undefined ? [] : [`period: ${formatChoice(setup.period)}`]),
        ...(setup.sync === 'off' ? ['stopped'] : []),
      ];
      const method = details.length === 0 ? '' : ` (${details.join(', ')})`;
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
  (Object.keys(requested) as (keyof RequestedSetup)[]).every(
    (part) => (({ sync: 'on', ...setup })[part] ?? null) === requested[part],
  );
