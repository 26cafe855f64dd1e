/** `lockstep switch`: changes the election, clock or mutual exclusion algorithm of the running cluster. */
import { type Command, Option } from 'commander';
import type { Choice } from '../../../../shared/node/setup.ts';
import { switchArguments, switchable } from '../../../../shared/node/switching.ts';
import type { SetupView } from '../../../console/protocol/live-frames.ts';
import { fetchState, type Place } from '../../client/console-client.ts';
import { eventually } from '../../client/wait.ts';
import { misused } from '../../failure.ts';
import { type LiveFlags, live, onCluster, order } from '../live.ts';
import { typedCommand } from '../typed-command.ts';

const examples = `
Examples:
  npx lockstep switch --clock cristian
  npx lockstep switch --discipline kalman
  npx lockstep switch --election ring --mutex ricart-agrawala
  npx lockstep switch --mode safe --json
`;

/** A switch waits until the critical section is empty. */
const timeoutMs = 10_000;

type RequestedSetup = Partial<Choice>;

export function registerSwitch(program: Command): void {
  live(
    program
      .command('switch')
      .description('change the election, clock or mutual exclusion algorithm of the running cluster')
      .addHelpText('before', examples)
      .addOption(new Option('--election <name>', 'election algorithm').choices(switchable.election))
      .addOption(new Option('--mode <mode>', 'classic is the textbook election; safe needs a majority').choices(switchable.mode))
      .addOption(new Option('--clock <algorithm>', 'clock synchronisation algorithm of the members').choices(switchable.clock))
      .addOption(new Option('--discipline <name>', 'clock discipline: how a follower corrects its clock').choices(switchable.discipline))
      .addOption(new Option('--mutex <name>', 'mutual exclusion algorithm').choices(switchable.mutex)),
  ).action(({ json, project, ...options }: LiveFlags, command: Command) => {
    if (Object.keys(options).length + command.args.length === 0)
      throw misused('choose what to switch: --election, --mode, --clock, --discipline or --mutex');
    const { choice, node } = typedCommand<'switch'>(command);
    return onCluster({ json, project }, async ({ console }) => {
      const setup = await switchSetup(console, choice, node);
      const { number, election, mode, clock, discipline, mutex } = setup;
      const text = `change ${number}: election ${election} (${mode}), clock ${clock} (${discipline}), mutual exclusion ${mutex ?? 'off'}`;
      return { fields: { verb: 'switch', setup }, text };
    });
  });
}

/** Sends the command, and waits until the cluster reports the new setup. */
async function switchSetup(endpoint: Place, requested: RequestedSetup, node: string | undefined): Promise<SetupView> {
  await order(endpoint, 'switch', [...(node === undefined ? [] : [node]), ...switchArguments(requested)]);
  return eventually(timeoutMs, 'the leader did not switch', async () => {
    const { setup } = await fetchState(endpoint);
    return setup !== null && matchesSetup(setup, requested) ? setup : undefined;
  });
}

const matchesSetup = (setup: SetupView, requested: RequestedSetup): boolean =>
  (Object.keys(requested) as (keyof RequestedSetup)[]).every((part) => (setup[part] ?? null) === requested[part]);
