/**
 * `lockstep nemesis` injects random faults into the running cluster. `lockstep profile` injects the faults that are
 * typical of a phone or a laptop.
 */

import { Argument, type Command, Option } from 'commander';
import { formatElapsed } from '../../../../shared/core/text/duration.ts';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { explainLinkFault, explainNodeFault } from '../../../../shared/runtime/faults/descriptions.ts';
import { nemesisKinds } from '../../../../shared/runtime/faults/nemesis.ts';
import { profiles } from '../../../../shared/runtime/faults/profiles.ts';
import { isLinkFault } from '../../../../shared/runtime/faults/types.ts';
import type { FaultPlan } from '../../../../shared/scenarios/command-parser.ts';
import { isClusterRequest, type TimelineEntry } from '../../../../shared/scenarios/scenario.ts';
import { defaultPlanDuration, planFaults } from '../../../../shared/scenarios/timeline.ts';
import { createInterruptSignal } from '../../../common/cli/interrupts.ts';
import { trueNow } from '../../../common/clock.ts';
import { fetchState } from '../../client/console-client.ts';
import type { RunningCluster } from '../../client/find.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { executeTimeline } from '../../runner/timeline.ts';
import { type CommandOutput, requireNodeView, runOnCluster } from '../live.ts';
import { parseCommandLine } from '../parse-command-line.ts';

interface Flags extends LiveFlags {
  readonly plan?: boolean;
}

const examples = `
Examples:
  npx lockstep nemesis --seed 7 --for 2min
  npx lockstep nemesis --kinds "crash,partition"
  npx lockstep nemesis --seed 7 --plan
`;

const forOption = (): Option =>
  new Option('--for <time>', 'how long, up to ten minutes').default(defaultPlanDuration, '60s');

export function registerNemesis(program: Command): void {
  addLiveOptions(
    program
      .command('nemesis')
      .description('inject random faults into the running cluster; all are undone at the end, even after Ctrl-C')
      .addHelpText('before', examples)
      .addOption(new Option('--seed <n>', 'random seed; the same seed gives the same faults').default(1))
      .addOption(forOption())
      .option(
        '--kinds <names>',
        `comma-separated kinds of fault: ${nemesisKinds.join(', ')}`,
        (text, earlier?: string) => (earlier === undefined ? text : `${earlier},${text}`),
      )
      .option('--plan', 'print the faults without injecting them'),
  ).action((_: Flags, command: Command) => injectPlan(command));
  addLiveOptions(
    program
      .command('profile')
      .description('make a node behave like a phone on 3G that sleeps and wakes, or like a laptop on WiFi')
      .addHelpText(
        'before',
        '\nExamples:\n  npx lockstep profile mobile kmc\n  npx lockstep profile laptop 3 --for 2min\n',
      )
      .addArgument(new Argument('<profile>', 'the kind of device').choices([...profiles]))
      .argument('<node>', 'the name or the id of a node, or leader')
      .addOption(new Option('--seed <n>', 'random seed for the times at which it sleeps').default(1))
      .addOption(forOption()),
  ).action((_profile: string, _node: string, _flags: Flags, command: Command) => injectPlan(command));
}

function injectPlan(command: Command): Promise<void> {
  const typed = parseCommandLine<FaultPlan['verb']>(command);
  const flags = command.opts<Flags>();
  return runOnCluster(flags, (cluster, logProgress) => runPlan(typed, flags, cluster, logProgress));
}

async function runPlan(
  typed: FaultPlan,
  { plan }: Flags,
  cluster: RunningCluster,
  logProgress: (line: string) => void,
): Promise<CommandOutput> {
  const { seed, lasts: span = defaultPlanDuration } = typed;
  const state = await fetchState(cluster.console);
  const timeline = planFaults(
    typed.verb === 'profile' ? { ...typed, node: requireNodeView(state, typed.node).name } : typed,
    state.nodes,
  );
  const lines = timeline.map((entry) => describeEntry(entry));
  if (plan === true)
    return {
      fields: { seed, plan: lines },
      text: [...lines, `${pluralise(lines.length, 'fault')} planned, none injected`].join('\n'),
    };
  const failed: string[] = [];
  const interrupted = createInterruptSignal();
  const onStep = (entry: TimelineEntry, error: string | undefined): void => {
    if (error !== undefined) failed.push(`${describeEntry(entry)}: ${error}`);
    logProgress(`${describeEntry(entry)}${error === undefined ? '' : `: ${error}`}`);
  };
  await executeTimeline({ from: trueNow(), timeline, span, onStep, signal: interrupted }, cluster);
  const summary = interrupted.aborted ? 'interrupted' : `${pluralise(lines.length, 'fault')}`;
  const failureNote = failed.length === 0 ? '' : `, of which ${failed.length} could not be injected`;
  return {
    fields: { seed, plan: lines, failed },
    text: `${summary} with seed ${seed}${failureNote}; all faults are undone`,
  };
}

function describeEntry(entry: TimelineEntry): string {
  const when = `${formatElapsed(entry.at, 1).padStart(8)}  `;
  if (isClusterRequest(entry)) return `${when}${entry.node}: ${entry.verb}`;
  return `${when}${isLinkFault(entry) ? explainLinkFault(entry).toString() : `${entry.node}: ${explainNodeFault(entry)}`}`;
}
