/**
 * Validates an operator's commands and routes each to the part that executes it.
 *
 * A command acts on a node's process (`services/console/control/process-control.ts`), on a node's algorithms or clock,
 * or on the links of the whole cluster. A command that arrives twice with the same id is executed once. A command can
 * name the term of the leader that the operator saw, and is not executed if the term has changed.
 */

import { randomInt } from 'node:crypto';
import { z } from 'zod';
import { programPartsOf } from '../../../shared/core/program.ts';
import {
  isLinkCommandName,
  type LinkCommandName,
  type LinkFault,
  linkCommandNames,
} from '../../../shared/runtime/faults/types.ts';
import { type Choice, noLeaderToSwitch } from '../../../shared/runtime/node/node.ts';
import { isVariant, whichIsSafe } from '../../../shared/runtime/wire/wire.ts';
import { parseClusterCommand } from '../../../shared/simulation/scenario/command-parser.ts';
import type { Action } from '../../../shared/simulation/scenario/scenario.ts';
import { commandOf, shortenDurations } from '../../../shared/simulation/scenario/text.ts';
import { localCommands } from '../../common/control/commands.ts';
import type { Monitor } from '../monitor/monitor.ts';
import type { NodeRecord } from '../monitor/node-record.ts';
import type { CommandExecutor } from '../protocol/live-frames.ts';
import { recordNodeFault } from './node-faults.ts';
import {
  type CommandOutcome,
  type ProcessCommandName,
  type ProcessControl,
  processCommands,
  type Result,
  type SendCommand,
} from './process-control.ts';
import { scramble } from './scramble.ts';
import { isTimelineCommand, Timelines, timelineCommands } from './timelines.ts';

export interface Command {
  readonly id: string;
  readonly verb: string;
  readonly args: readonly (string | number)[];
  /** The leader's term as the operator saw it. The command is not executed in any other term. */
  readonly when?: { readonly term: string | null } | undefined;
  /** The sender has executed the command on the host, so the console only records it. */
  readonly done?: boolean | undefined;
}

/** Applies a link command to the whole cluster. Here and below, `verb` is the name of a command, as in the HTTP API. */
export type ApplyLinkCommand = (verb: LinkCommandName | 'drop', args: Command['args']) => Promise<CommandOutcome>;

const command = z.strictObject({
  id: z.string().regex(/^[\w.:-]{1,64}$/, 'must be 1 to 64 letters, digits, dots, colons or dashes'),
  verb: z.string().max(32),
  args: z
    .array(z.union([z.string().max(256), z.number()]))
    .max(8)
    .default([]),
  when: z.strictObject({ term: z.string().max(64).nullable() }).optional(),
  done: z.boolean().optional(),
});

export type CommandParseResult =
  | { readonly ok: true; readonly command: Command }
  | { readonly ok: false; readonly error: string };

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
  const executed = new Map<string, { readonly signature: string; readonly result: Promise<CommandOutcome> }>();

  async function execute({ verb: givenName, args, when, done }: Command): Promise<CommandOutcome> {
    const verb = givenName.toLowerCase();
    if (!commandNames.includes(verb))
      return invalidCommand(`unknown command ${verb}: use one of ${commandNames.join(', ')}`);
    if (done && !isProcessCommand(verb)) return invalidCommand(`done applies only to ${processCommands.join(', ')}`);
    const { leader, term } = monitor.snapshot.state;
    if (when !== undefined && when.term !== term) {
      const error = `${leader === null ? 'there is no leader any more' : `${leader} is now the leader, in a new term`}: check the cluster, then repeat the command`;
      return { ok: false, error, understood: true, outdated: true };
    }
    if (isLinkCommandName(verb) || verb === 'drop') return applyLinkCommand(verb, args);
    if (isTimelineCommand(verb)) return timelines.execute(verb, args);
    const parsed = parseClusterCommand([verb, ...args.map(String)], { nodes: monitor.nodes, seed: randomInt(2 ** 32) });
    if (!parsed.ok) return invalidCommand(parsed.error);
    // Link faults and timelines of faults are handled above.
    const action = parsed.command as NodeAction;
    if (action.verb === 'scramble')
      return {
        ...(await scramble(monitor.snapshot.state, (...step) => execute({ id: '', verb: 'step', args: step }))),
        understood: true,
      };
    const name = action.node ?? (action.verb === 'switch' ? leader : lowestMemberUp(monitor));
    if (name === null) return { ok: false, error: noLeaderToSwitch, understood: true };
    const node = monitor.nodes.find((each) => each.name === name);
    if (node === undefined) return { ok: false, error: `${verb} needs a node: no member is up`, understood: true };
    const conflict = action.verb === 'switch' ? switchConflict(monitor, action.choice) : undefined;
    if (conflict !== undefined) return invalidCommand(conflict);
    if (done && verb === 'pause' && monitor.activeFaults.isPaused(node.name)) return { ok: true, understood: true };
    const result: Result = done ? { ok: true } : await executeOn(node, action);
    const { shellCommand: _, ...recorded } = result;
    monitor.recordNote(node, 'command.result', { verb, args, ...recorded });
    return { ...result, understood: true };
  }

  async function executeOn(node: NodeRecord, action: NodeAction): Promise<Result> {
    const { verb, args } = commandOf(action);
    if (isProcessCommand(verb)) return processControl.act(verb, node, 'lasts' in action ? action.lasts : undefined);
    const values = args.slice(action.node === undefined ? 0 : 1).map(shortenDurations);
    const result = await sendCommand(node, verb, values);
    if (result.ok) recordNodeFault(monitor, node.name, verb, values, nowUs());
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

/** Returns an error message if the cluster cannot switch to the algorithms in `choice`. */
function switchConflict({ snapshot }: Monitor, choice: Partial<Choice>): string | undefined {
  const [part] = programPartsOf(snapshot.state.setup);
  if (part !== undefined && (choice[part] !== undefined || (part === 'election' && choice.mode === 'safe')))
    return `your own program is the ${part} algorithm, so that part cannot be switched: start the cluster again without the program`;
  const { election, mode } = { ...snapshot.state.setup, ...choice };
  if (election === undefined || mode === undefined || isVariant(election, mode)) return undefined;
  return `there is no safe variant of ${election}: ${whichIsSafe}`;
}

const lowestMemberUp = ({ snapshot }: Monitor): string | undefined =>
  snapshot.state.nodes.filter(({ role, up }) => role === 'member' && up).toSorted((a, b) => a.id - b.id)[0]?.name;

const invalidCommand = (error: string): CommandOutcome => ({ ok: false, error, understood: false });

const isProcessCommand = (verb: string): verb is ProcessCommandName =>
  (processCommands as readonly string[]).includes(verb);
