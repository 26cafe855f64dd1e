/** Formats the entries of a timeline as lines of a scenario file, and as commands for a running cluster. */

import type { Duration } from '../core/time.ts';
import { formatLinkFaultArguments } from '../runtime/faults/link-fault-text.ts';
import { formatNodeFault } from '../runtime/faults/node-fault-text.ts';
import { isLinkFault } from '../runtime/faults/types.ts';
import { switchArguments } from '../runtime/node/switch-arguments.ts';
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
      args: [
        ...(action.node === undefined ? [] : [action.node]),
        ...(action.verb === 'send' ? [action.peer] : []),
        ...(action.verb === 'switch' ? switchArguments(action.choice) : []),
      ],
    };
  const [verb, ...args] = formatNodeFault(action);
  return { verb, args: [action.node, ...args] };
}

/** Formats a duration exactly, in the largest suitable unit: `2.5s`, `20ms`, `7us`. */
export const formatExact = (us: Duration): string =>
  us % 100_000 === 0 ? `${us / 1e6}s` : us % 1_000 === 0 ? `${us / 1e3}ms` : `${us}us`;
/** Rewrites `constant:3000000us` as `constant:3s`. */
export const shortenDurations = (arg: string): string =>
  arg.replaceAll(/(\d+)us\b/g, (_, us: string) => formatExact(Number(us) as Duration));
export const formatTimelineLine = (
  action: TimelineEntry | (NonNullable<Scenario['links']>[number] & { readonly at?: undefined }),
): string => `${action.at === undefined ? '' : `${formatExact(action.at)} `}${formatAction(action as TimelineEntry)}`;

/** An entry of the timeline without its time. */
export const formatAction = (entry: TimelineEntry): string => {
  const { verb, args } = commandOf(entry);
  return [verb, ...args.map(shortenDurations)].join(' ');
};
