/** `lockstep switch`: the running cluster elects, keeps time or takes turns in another way from now on. */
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

/** A member that is inside the critical section is waited for. */
const withinMs = 10_000;

type Asked = Partial<Choice>;

export function registerSwitch(program: Command): void {
  live(
    program
      .command('switch')
      .description('let the running cluster elect, keep time or take turns in another way')
      .addHelpText('before', examples)
      .addOption(new Option('--election <name>', 'how a leader is elected').choices(switchable.election))
      .addOption(new Option('--mode <mode>', "the textbook's election, or the one that needs a majority").choices(switchable.mode))
      .addOption(new Option('--clock <rule>', "the members' clock rule").choices(switchable.clock))
      .addOption(new Option('--discipline <name>', 'how clocks are run that follow another').choices(switchable.discipline))
      .addOption(new Option('--mutex <name>', 'who may enter the critical section, and when').choices(switchable.mutex)),
  ).action(({ json, project, ...options }: LiveFlags, command: Command) => {
    if (Object.keys(options).length + command.args.length === 0)
      throw misused('say what to switch: --election, --mode, --clock, --discipline or --mutex');
    const { choice, node } = typedCommand<'switch'>(command);
    return onCluster({ json, project }, async ({ console }) => {
      const setup = await switched(console, choice, node);
      const { number, election, mode, clock, discipline, mutex } = setup;
      const text = `change ${number}: elections by ${election} (${mode}), clocks by ${clock} (${discipline}), critical section by ${mutex ?? 'nobody'}`;
      return { said: { verb: 'switch', setup }, text };
    });
  });
}

/** Orders it, and waits until the cluster says that it is so. */
async function switched(place: Place, asked: Asked, node: string | undefined): Promise<SetupView> {
  await order(place, 'switch', [...(node === undefined ? [] : [node]), ...switchArguments(asked)]);
  return eventually(withinMs, 'the leader did not switch', async () => {
    const { setup } = await fetchState(place);
    return setup !== null && runs(setup, asked) ? setup : undefined;
  });
}

const runs = (setup: SetupView, asked: Asked): boolean =>
  (Object.keys(asked) as (keyof Asked)[]).every((part) => (setup[part] ?? null) === asked[part]);
