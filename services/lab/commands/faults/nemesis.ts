/** `lockstep nemesis` looses random misfortunes on the running cluster, and `lockstep profile` lets a node live as a phone or a laptop does. */
import { Argument, type Command, Option } from 'commander';
import { isLinkDeed } from '../../../../shared/faults/deeds.ts';
import { misfortunes } from '../../../../shared/faults/nemesis.ts';
import { profiles } from '../../../../shared/faults/profiles.ts';
import { linkSentence, nodeSentence } from '../../../../shared/faults/sentences.ts';
import type { FaultPlan } from '../../../../shared/scenario/command-parser.ts';
import { type Deed, isUse } from '../../../../shared/scenario/scenario.ts';
import { defaultPlanDuration, planFaults } from '../../../../shared/scenario/timeline.ts';
import { trueNow } from '../../../common/clock.ts';
import { fetchState } from '../../client/console-client.ts';
import type { Cluster } from '../../client/find.ts';
import { interruption } from '../../interrupts.ts';
import { carryOut } from '../../runner/timeline.ts';
import { type Done, type LiveFlags, live, nodeNamed, onCluster } from '../live.ts';
import { typedCommand } from '../typed-command.ts';

interface Flags extends LiveFlags {
  readonly plan?: boolean;
}

const examples = `
Examples:
  npx lockstep nemesis --seed 7 --for 2min
  npx lockstep nemesis --kinds crash,partition
  npx lockstep nemesis --seed 7 --plan
`;

const forSoLong = (): Option => new Option('--for <time>', 'how long, up to ten minutes').default(defaultPlanDuration, '60s');

export function registerNemesis(program: Command): void {
  live(
    program
      .command('nemesis')
      .description('loose random misfortunes on the cluster that runs; all of them are over at the end, also where it is interrupted')
      .addHelpText('before', examples)
      .addOption(new Option('--seed <n>', 'same seed, same misfortunes').default(1))
      .addOption(forSoLong())
      .option('--kinds <names>', `by commas, of ${misfortunes.join(', ')}`)
      .option('--plan', 'say what would happen, and do nothing'),
  ).action((_: Flags, command: Command) => injectPlan(command));
  live(
    program
      .command('profile')
      .description('let a node live as a phone on 3G that sleeps and wakes, or as a laptop on WiFi')
      .addHelpText('before', '\nExamples:\n  npx lockstep profile mobile kmc\n  npx lockstep profile laptop 3 --for 2min\n')
      .addArgument(new Argument('<profile>', 'what it is to be').choices([...profiles]))
      .argument('<node>', 'the name or the id of a node')
      .addOption(new Option('--seed <n>', 'when it sleeps').default(1))
      .addOption(forSoLong()),
  ).action((_profile: string, _node: string, _flags: Flags, command: Command) => injectPlan(command));
}

function injectPlan(command: Command): Promise<void> {
  const typed = typedCommand<FaultPlan['verb']>(command);
  const flags = command.opts<Flags>();
  return onCluster(flags, (cluster, meanwhile) => loose(typed, flags, cluster, meanwhile));
}

async function loose(typed: FaultPlan, { plan }: Flags, cluster: Cluster, meanwhile: (line: string) => void): Promise<Done> {
  const { seed: used, lasts: span = defaultPlanDuration } = typed;
  const state = await fetchState(cluster.console);
  const timeline = planFaults(typed.verb === 'profile' ? { ...typed, node: nodeNamed(state, typed.node).name } : typed, state.nodes);
  const told = timeline.map((deed) => sentence(deed));
  if (plan === true) return { said: { seed: used, plan: told }, text: [...told, `${told.length} misfortunes, none of them done`].join('\n') };
  const failed: string[] = [];
  const interrupted = interruption();
  const done = (deed: Deed, error: string | undefined): void => {
    if (error !== undefined) failed.push(`${sentence(deed)}: ${error}`);
    meanwhile(`${sentence(deed)}${error === undefined ? '' : `: ${error}`}`);
  };
  await carryOut({ from: trueNow(), timeline, span, done, signal: interrupted }, cluster);
  const happened = interrupted.aborted ? 'interrupted' : `${told.length} misfortunes`;
  const refused = failed.length === 0 ? '' : `, of which ${failed.length} could not be done`;
  return { said: { seed: used, plan: told, failed }, text: `${happened} with seed ${used}${refused}, and all that was done is undone` };
}

function sentence(deed: Deed): string {
  const when = `${(deed.at / 1e6).toFixed(1).padStart(6)} s  `;
  if (isUse(deed)) return `${when}${deed.node}: ${deed.verb}`;
  return `${when}${isLinkDeed(deed) ? linkSentence(deed) : `${deed.node}: ${nodeSentence(deed)}`}`;
}
