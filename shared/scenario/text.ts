/**
 * Formats a scenario as a scenario file (which `shared/scenario/file/reader.ts` reads), and its timeline entries as lines and as commands for a
 * running cluster.
 */

import { formatDelay } from '../faults/delay.ts';
import { formatLinkFaultArguments } from '../faults/link-fault-text.ts';
import { formatNodeFault } from '../faults/node-fault-text.ts';
import { isLinkFault } from '../faults/types.ts';
import { switchArguments } from '../node/switch-arguments.ts';
import type { Duration } from '../time.ts';
import { electionConfigOf, mutexConfigOf } from '../tuning.ts';
import { type Action, isClusterRequest, type Scenario, type TimelineEntry } from './scenario.ts';

export interface Command {
  readonly verb: string;
  readonly args: readonly string[];
}

/** The command name and its arguments. The node, if any, is the first argument. */
export function commandOf(action: Action): Command {
  if (isLinkFault(action)) return { verb: action.verb, args: formatLinkFaultArguments(action) };
  if (isClusterRequest(action))
    return {
      verb: action.verb,
      args: [...(action.node === undefined ? [] : [action.node]), ...(action.verb === 'switch' ? switchArguments(action.choice) : [])],
    };
  const [verb, ...args] = formatNodeFault(action);
  return { verb, args: [action.node, ...args] };
}

/** Formats a duration exactly, in the largest suitable unit: `2.5s`, `20ms`, `7us`. */
const formatExact = (us: Duration): string => (us % 100_000 === 0 ? `${us / 1e6}s` : us % 1_000 === 0 ? `${us / 1e3}ms` : `${us}us`);
/** Rewrites `constant:3000000us` as `constant:3s`. */
export const shortenDurations = (arg: string): string => arg.replaceAll(/(\d+)us\b/g, (_, us: string) => formatExact(Number(us) as Duration));
export const formatTimelineLine = (action: TimelineEntry | (NonNullable<Scenario['links']>[number] & { readonly at?: undefined })): string => {
  const { verb: commandName, args } = commandOf(action as TimelineEntry);
  return [...(action.at === undefined ? [] : [formatExact(action.at)]), commandName, ...args.map(shortenDurations)].join(' ');
};

const plainNumbers: readonly string[] = ['missed', 'samples', 'attempts', 'probes', 'rho'];
/** Formats the durations in a settings object as text, such as `2.5s`. */
const formatSettings = (settings: object): object =>
  Object.fromEntries(
    Object.entries(settings).map(([key, value]) => {
      if (Array.isArray(value)) return [key, value];
      if (typeof value === 'object') return [key, formatSettings(value)];
      return [key, typeof value === 'number' && !plainNumbers.includes(key) ? formatExact(value as Duration) : value];
    }),
  );

/** Converts a scenario to the contents of a scenario file. Omits the parts that a file cannot express, such as expectations that are functions. */
export function toScenarioFile(scenario: Scenario): object {
  const { name, title, seed, nodes, clock, tuning, delay, loss, links = [], span, timeline, lessons = {}, fencing } = scenario;
  return {
    lockstep: 1,
    name,
    title,
    seed,
    nodes: Object.fromEntries(
      nodes.map(({ name: nodeName, id, role, offset, drift }) => [nodeName, { id, role, offset: formatExact(offset), drift: `${drift}ppm` }]),
    ),
    clock,
    ...(tuning === undefined ? {} : { tuning: formatSettings(tuning) }),
    ...electionSection(scenario),
    ...mutexSection(scenario),
    ...(fencing === undefined ? {} : { fencing }),
    delay: shortenDurations(formatDelay(delay)),
    loss,
    ...(links.length === 0 ? {} : { links: links.map((action) => formatTimelineLine(action)) }),
    span: formatExact(span),
    timeline: timeline.map(formatTimelineLine),
    ...(Object.keys(lessons).length === 0 ? {} : { expect: { verdicts: lessons } }),
  };
}

function electionSection(scenario: Scenario): object {
  if (scenario.election === undefined) return {};
  const { algorithm, mode, begins } = electionConfigOf(scenario);
  return { election: { ...formatSettings(scenario.election), algorithm, mode, begins } };
}

function mutexSection({ mutex }: Scenario): object {
  if (mutex === undefined) return {};
  const { algorithm, workload, lease, idlePause, onCrash, quorums, yields, tree, links } = mutexConfigOf(mutex);
  const { think, shortest, longest } = workload;
  const hold = `${formatExact(shortest)}:${formatExact(longest)}`;
  const rest = { lease: formatExact(lease), idlePause: formatExact(idlePause), onCrash, quorums, yields, tree, links };
  return { mutex: { algorithm, think: typeof think === 'number' ? formatExact(think) : think, hold, ...rest } };
}
