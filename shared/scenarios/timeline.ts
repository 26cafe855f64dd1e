/**
 * Parses the lines of a scenario's `timeline` and `links`. Each line is a command as on the command line. In a
 * timeline, a time comes before the command.
 */

import { matchName } from '../core/text/names.ts';
import { type Duration, explainDuration, minus, none, parseDuration, seconds, shortest, sum } from '../core/time.ts';
import { type ParsedFault, parseFailure } from '../runtime/faults/link-fault-text.ts';
import { type FaultSchedule, planNemesis } from '../runtime/faults/nemesis.ts';
import { planProfile } from '../runtime/faults/profiles.ts';
import { tokenise } from '../runtime/faults/tokeniser.ts';
import { isLinkFault, withoutDuration } from '../runtime/faults/types.ts';
import {
  type ClusterCommand,
  type CommandContext,
  extraArgumentError,
  type FaultPlan,
  parseClusterCommand,
  requireNode,
} from './command-parser.ts';
import { type LogicalRequest, logicalVerbs, type Scenario, type TimelineEntry } from './scenario.ts';

export interface TimelineContext extends CommandContext {
  /**
   * The length of the run. `nemesis` and `profile`, the commands that generate a series of faults, inject nothing after
   * the run ends.
   */
  readonly span?: Duration;
  /** Whether the members run a user's logical clock, which has commands of its own. */
  readonly isLogical?: boolean;
}

export type ParsedLine =
  | {
      readonly ok: true;
      readonly entries: readonly TimelineEntry[];
      /** The `nemesis` or `profile` that gave the entries. */
      readonly plan?: FaultPlan & { readonly at: Duration; readonly lasts: Duration };
    }
  | { readonly ok: false; readonly error: string };

export const defaultPlanDuration = seconds(60);

/**
 * Parses a line such as `3s kill master --for 2s`. Most lines give one entry; `nemesis` and `profile` give any number.
 */
export function parseTimelineLine(line: string, context: TimelineContext): ParsedLine {
  const [, time = '', text = ''] = /^\s*([^\s\d]*[\d.,]+\s*[^\s\d:]*|\S*):?(.*)$/s.exec(line) ?? [];
  const at = parseDuration(time);
  if (at === undefined || at < 0) {
    const [first = 'nothing'] = tokenise([line]);
    const cause = explainDuration(first);
    return parseFailure(
      `a line must begin with a time, as in "3s kill master", found ${first}${cause === undefined ? '' : `: ${cause}`}`,
    );
  }
  const request = context.isLogical === true ? parseLogicalRequest(text, context) : undefined;
  if (request !== undefined)
    return typeof request === 'string' ? parseFailure(request) : { ok: true, entries: [{ at, ...request }] };
  const parsed = parseClusterCommand([text.replace(/^\s*(?:npx\s+)?lockstep\s/, '')], context);
  return parsed.ok ? scheduleCommand(parsed.command, at, context) : parsed;
}

/** Parses `local n1`, `recall n1` or `send n1 n2`. Returns an error message, or `undefined` for any other command. */
function parseLogicalRequest(text: string, context: CommandContext): LogicalRequest | string | undefined {
  const [typed = '', ...names] = text.trim().split(/\s+/);
  const verb = matchName(typed, logicalVerbs);
  if (verb === undefined) return undefined;
  const surplus = names[verb === 'send' ? 2 : 1];
  if (surplus !== undefined) return extraArgumentError(verb, surplus, verb === 'send' ? 'NODE RECEIVER' : 'NODE');
  const node = requireNode(verb, names[0], context, 'member');
  if (typeof node === 'string') return node;
  if (verb !== 'send') return { verb, node: node.name };
  const peer = requireNode(verb, names[1] ?? node.name, context, 'member');
  if (typeof peer === 'string') return peer;
  return peer === node
    ? 'send needs two different nodes: write send NODE RECEIVER'
    : { verb, node: node.name, peer: peer.name };
}

function scheduleCommand(command: ClusterCommand, at: Duration, { nodes, span }: TimelineContext): ParsedLine {
  if (command.verb !== 'nemesis' && command.verb !== 'profile') return { ok: true, entries: [{ at, ...command }] };
  const isInRun = span !== undefined && at < span;
  const lasts = command.lasts ?? (isInRun ? shortest(defaultPlanDuration, minus(span, at)) : defaultPlanDuration);
  const entries = planFaults({ ...command, lasts }, nodes).map((fault) => ({ ...fault, at: sum(at, fault.at) }));
  return {
    ok: true,
    entries: isInRun ? entries.filter((entry) => entry.at <= span) : entries,
    plan: { ...command, at, lasts },
  };
}

/** The faults of a `nemesis` or a `profile`, timed from its start. */
export function planFaults(plan: FaultPlan, nodes: CommandContext['nodes']): FaultSchedule {
  const { seed, lasts = defaultPlanDuration } = plan;
  if (plan.verb === 'profile') return planProfile(plan.profile, plan.node, lasts, seed);
  return planNemesis({ seed, nodes: nodes.map(({ name }) => name), from: none, until: lasts, kinds: plan.kinds });
}

/**
 * Parses a line of `links`, such as `delay kmc:mit constant:50ms`: a link fault that is part of the configuration,
 * which `heal` leaves in place.
 */
export function parseLinkLine(
  line: string,
  context: CommandContext,
): ParsedFault<NonNullable<Scenario['links']>[number]> {
  const advice = 'use delay, lose, drop, burst, duplicate, reorder, corrupt or partition';
  const parsed = parseClusterCommand([line], { ...context, advice });
  if (!parsed.ok) return parsed;
  const { command } = parsed;
  if (isLinkFault<string>(command) && command.verb !== 'heal' && command.verb !== 'break' && command.verb !== 'hold')
    return { ok: true, fault: withoutDuration(command) };
  return parseFailure(`${command.verb} does not describe a link: ${advice}`);
}
