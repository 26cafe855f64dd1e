/**
 * Validates an operator's commands and routes each to the part that executes it.
 *
 * A command acts on a node's process (`services/console/control/process-control.ts`), on a node's algorithms or clock,
 * or on the links of the whole cluster. A command that arrives twice with the same id is executed once. A command can
 * name the term of the leader that the operator saw, and is not executed if the term has changed.
 */

import { randomInt } from 'node:crypto';
import { z } from 'zod';
import { recordNodeFault } from '../../../shared/monitor/commands/fault-records.ts';
import { recordCommand } from '../../../shared/monitor/commands/given.ts';
import { holderWord, meansHolder } from '../../../shared/monitor/commands/holder.ts';
import { isProcessCommand, processCommands } from '../../../shared/monitor/commands/process-commands.ts';
import { checkTerm, invalidCommand, noMemberUp, switchConflict } from '../../../shared/monitor/commands/refusals.ts';
import type { CommandOutcome, Result } from '../../../shared/monitor/commands/results.ts';
import { scramble } from '../../../shared/monitor/commands/scramble.ts';
import { isTimelineCommand, timelineCommands } from '../../../shared/monitor/commands/timeline-plans.ts';
import type { GivenCommand } from '../../../shared/monitor/facts/records.ts';
import type { CommandExecutor } from '../../../shared/monitor/frames/live-frames.ts';
import { groupAt, toGivenCommand } from '../../../shared/monitor/journal/given-command.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import {
  isLinkCommandName,
  type LinkCommandName,
  type LinkFault,
  linkCommandNames,
  maxFaultDuration,
} from '../../../shared/runtime/faults/types.ts';
import { noLeaderToSwitch } from '../../../shared/runtime/node/node.ts';
import { parseClusterCommand } from '../../../shared/scenarios/command-parser.ts';
import { type Action, isClusterRequest } from '../../../shared/scenarios/scenario.ts';
import { commandOf, shortenDurations } from '../../../shared/scenarios/text.ts';
import { localCommands } from '../../common/control/commands.ts';
import { createHolderKiller } from './kill-holder.ts';
import type { NodeReply, ProcessControl, SendCommand } from './process-control.ts';
import { Timelines } from './timelines.ts';

/** Applies a link command to the whole cluster. Here and below, `verb` is the name of a command, as in the HTTP API. */
export type ApplyLinkCommand = (verb: LinkCommandName | 'drop', args: Command['args']) => Promise<CommandOutcome>;

const command = z.strictObject({
  id: z.string().regex(/^[\w.:-]{1,64}$/, 'must be 1 to 64 letters, digits, dots, colons or dashes'),
  verb: z.string().max(32),
  args: z
    .array(z.union([z.string().max(256), z.number()]))
    .max(8)
    .default([])
    .readonly(),
  when: z.strictObject({ term: z.string().max(64).nullable() }).optional(),
  /** The sender has executed the command on the host, so the console only records it. */
  done: z.boolean().optional(),
  /** Commands with one name and one group are recorded as one action. */
  group: z.string().max(64).optional(),
});

export type Command = Readonly<z.infer<typeof command>>;

export type CommandParseResult =
  { readonly ok: true; readonly command: Command } | { readonly ok: false; readonly error: string };

export function parseCommand(body: unknown): CommandParseResult {
  const parsed = command.safeParse(body);
  if (parsed.success) return { ok: true, command: parsed.data };
  return {
    ok: false,
    error: parsed.error.issues.map(({ path, message }) => `${path.join('.') || 'body'}: ${message}`).join('; '),
  };
}

type NodeAction = Exclude<Action, LinkFault<string>>;

const internalCommands = [...localCommands, ...linkCommandNames, ...timelineCommands, 'drop', 'scramble'];
const commandNames = [...processCommands, ...internalCommands];

const maxRememberedCommands = 1_000;

export interface CommandRouter {
  execute(command: Command): Promise<CommandOutcome>;
  /** Returns how each command would be executed now. */
  executors(): Readonly<Record<string, CommandExecutor>>;
}

export function createCommandRouter(
  monitor: Monitor,
  processControl: ProcessControl,
  sendCommand: SendCommand,
  applyLinkCommand: ApplyLinkCommand,
  nowUs: () => number,
): CommandRouter {
  const timelines = new Timelines(monitor, nowUs, (verb, args) => execute({ id: '', verb, args }));
  const killInside = createHolderKiller(monitor, sendCommand, nowUs);
  const executed = new Map<string, { readonly signature: string; readonly result: Promise<CommandOutcome> }>();
  let lastNumber = 0;

  async function execute({ verb: givenName, args, when, done, group }: Command): Promise<CommandOutcome> {
    const verb = givenName.toLowerCase();
    if (!commandNames.includes(verb))
      return invalidCommand(`unknown command ${verb}: use one of ${commandNames.join(', ')}`);
    if (done && !isProcessCommand(verb)) return invalidCommand(`done applies only to ${processCommands.join(', ')}`);
    const { state } = monitor.snapshot;
    const outdated = checkTerm(when, state);
    if (outdated !== undefined) return outdated;
    if (isLinkCommandName(verb) || verb === 'drop') return applyLinkCommand(verb, args);
    if (isTimelineCommand(verb)) return timelines.execute(verb, args);
    if (verb === 'kill' && !done && meansHolder(monitor.nodes, args[0])) return killHolder(args.slice(1));
    const parsed = parseClusterCommand([verb, ...args.map(String)], { nodes: monitor.nodes, seed: randomInt(2 ** 32) });
    if (!parsed.ok) return invalidCommand(parsed.error);
    // Link faults and timelines of faults are handled above.
    const action = parsed.command as NodeAction;
    if (action.verb === 'scramble') return { ...(await scrambleClocks()), understood: true };
    const name = action.node ?? (action.verb === 'switch' ? state.leader : lowestMemberUp(monitor));
    if (name === null) return { ok: false, error: noLeaderToSwitch, understood: true };
    const node = monitor.nodes.find((each) => each.name === name);
    if (node === undefined) return { ok: false, error: noMemberUp(verb), understood: true };
    const conflict = action.verb === 'switch' ? switchConflict(state.setup, action.choice) : undefined;
    if (conflict !== undefined) return invalidCommand(conflict);
    if (done && verb === 'pause' && monitor.activeFaults.isPaused(node.name)) return { ok: true, understood: true };
    const given = { ...toGivenCommand(action, monitor.nodes), nodes: [node.id], group, ...(done && { isDone: done }) };
    const number = announce(given);
    const { isUndelivered: __, ...result }: NodeReply = done ? { ok: true } : await executeOn(node, action);
    const { shellCommand: _, ...recorded } = result;
    monitor.recordNote(node, 'command.result', { verb, args, number, ...recorded });
    return { ...result, understood: true };
  }

  /** Records a command before it is executed, and returns the number for its result. */
  function announce(given: GivenCommand): number {
    lastNumber += 1;
    recordCommand(monitor, { ...given, number: lastNumber }, nowUs());
    return lastNumber;
  }

  /** Each step is recorded as its node's part of the scramble. */
  function scrambleClocks(): Promise<Result> {
    const group = groupAt(nowUs());
    return scramble(monitor.snapshot.state, async (name, offset) => {
      const node = monitor.nodes.find((each) => each.name === name) as NodeRecord;
      const number = announce({ verb: 'scramble', args: [], nodes: [node.id], group });
      const { isUndelivered: _, ...result } = await sendCommand(node, 'step', [shortenDurations(offset)]);
      monitor.recordNote(node, 'command.result', { verb: 'step', args: [name, offset], number, ...result });
      return result;
    });
  }

  /** The history records an ordinary `kill` of the member, by its name. */
  async function killHolder(options: Command['args']): Promise<CommandOutcome> {
    const nodes = [{ id: Number.NaN, name: holderWord }];
    const parsed = parseClusterCommand(['kill', holderWord, ...options.map(String)], { nodes, seed: 0 });
    if (!parsed.ok) return invalidCommand(parsed.error);
    const result = await killInside(({ name }) => execute({ id: '', verb: 'kill', args: [name, ...options] }));
    return { ...result, understood: true };
  }

  async function executeOn(node: NodeRecord, action: NodeAction): Promise<Result> {
    const { verb, args } = commandOf(action);
    if (isProcessCommand(verb)) return processControl.act(verb, node, 'lasts' in action ? action.lasts : undefined);
    const values = args.slice(action.node === undefined ? 0 : 1).map(shortenDurations);
    const result = await sendCommand(node, verb, values);
    if (result.ok && !isClusterRequest(action))
      recordNodeFault(monitor, action, nowUs() + (('lasts' in action && action.lasts) || maxFaultDuration));
    return result;
  }

  return {
    executors: () => ({
      ...Object.fromEntries(internalCommands.map((verb) => [verb, 'inside'] as const)),
      ...processControl.executors(),
    }),
    execute(command) {
      const signature = JSON.stringify([command.verb, command.args]);
      const previous = executed.get(command.id);
      if (previous?.signature === signature) return previous.result;
      if (previous !== undefined)
        return Promise.resolve(
          invalidCommand(`the id ${command.id} was already used for another command: each command needs its own id`),
        );
      const result = execute(command);
      executed.set(command.id, { signature, result });
      for (const oldest of executed.keys()) if (executed.size > maxRememberedCommands) executed.delete(oldest);
      return result;
    },
  };
}

const lowestMemberUp = ({ snapshot }: Monitor): string | undefined =>
  snapshot.state.nodes.filter(({ role, up }) => role === 'member' && up).toSorted((a, b) => a.id - b.id)[0]?.name;
