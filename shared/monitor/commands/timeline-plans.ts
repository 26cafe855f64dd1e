/**
 * The timelines of faults that an operator can start. The faults come from a random generator (`nemesis`), a named
 * pattern of faults for one node (`profile`), or a built-in scenario. The console and the cluster that is simulated in a
 * browser both take them from here.
 */

import { matchName, type NamedNode } from '../../core/text/names.ts';
import type { Duration } from '../../core/time.ts';
import { nemesisKinds } from '../../runtime/faults/nemesis.ts';
import { type FaultPlan, parseClusterCommand } from '../../scenarios/command-parser.ts';
import { extraArgumentError } from '../../scenarios/fault-commands.ts';
import { isClusterRequest, type Scenario, type TimelineEntry } from '../../scenarios/scenario.ts';
import { defaultPlanDuration, planFaults } from '../../scenarios/timeline.ts';
import type { Monitor } from '../monitor.ts';

export const timelineCommands = ['nemesis', 'profile', 'scenario', 'calm'] as const;
export type TimelineCommandName = (typeof timelineCommands)[number];
export const isTimelineCommand = (verb: string): verb is TimelineCommandName =>
  (timelineCommands as readonly string[]).includes(verb);

export interface NamedTimeline {
  readonly verb: Exclude<TimelineCommandName, 'calm'>;
  readonly name: string;
  readonly span: Duration;
  /** Timed from the start of the timeline. */
  readonly timeline: readonly TimelineEntry[];
}

/** Lists those of `scenarios` that inject faults and use only nodes that this cluster has. */
export const scenariosFor = (
  nodes: readonly { readonly name: string }[],
  scenarios: readonly Scenario[],
): readonly { readonly name: string; readonly title: string }[] =>
  scenarios
    .filter(
      ({ timeline, nodes: scenarioNodes }) =>
        timeline.some((entry) => !isClusterRequest(entry)) &&
        scenarioNodes.every(({ name }) => nodes.some((node) => node.name === name)),
    )
    .map(({ name, title }) => ({ name, title }));

/** Returns an error message if the arguments are invalid. `calm` has no timeline. */
export function planTimeline(
  verb: TimelineCommandName,
  args: readonly string[],
  nodes: readonly NamedNode[],
  scenarios: readonly Scenario[],
): NamedTimeline | string | undefined {
  if (verb === 'calm') return args.length === 0 ? undefined : `calm takes no arguments, found ${args.join(' ')}`;
  if (verb === 'scenario') {
    const [typed = '', surplus] = args;
    if (surplus !== undefined) return extraArgumentError(verb, surplus, 'NAME');
    const known = scenariosFor(nodes, scenarios).map(({ name }) => name);
    const found = scenarios.find(({ name }) => name === matchName(typed, known));
    return found === undefined
      ? `choose a scenario whose nodes are all in this cluster: ${known.join(', ') || 'there is none'}`
      : { verb, name: found.name, span: found.span, timeline: found.timeline };
  }
  const parsed = parseClusterCommand([verb, ...args], { nodes, seed: 1 });
  if (!parsed.ok) return parsed.error;
  const plan = parsed.command as FaultPlan;
  // The fault `amnesia` (a restart with an empty disk) is not a default here, because a node cannot wipe its own disk.
  const withKinds =
    plan.verb === 'nemesis' ? { kinds: nemesisKinds.filter((kind) => kind !== 'amnesia'), ...plan } : plan;
  return {
    verb,
    name: nameOfPlan(plan),
    span: plan.lasts ?? defaultPlanDuration,
    timeline: planFaults(withKinds, nodes),
  };
}

export const nameOfPlan = (plan: FaultPlan): string =>
  plan.verb === 'profile' ? `${plan.profile} ${plan.node}` : `${plan.seed}`;

/** Lists a timeline among the active faults. */
export function recordTimeline(
  { activeFaults }: Monitor,
  { verb, name, span }: Omit<NamedTimeline, 'timeline'>,
  nowUs: number,
): void {
  activeFaults.begin({ verb, args: [name], untilUs: nowUs + span, undo: { verb: 'calm', args: [] } });
}
