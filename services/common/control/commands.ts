/**
 * Parses the commands that an operator sends to a node: protocol commands, and faults that the node injects into
 * itself.
 *
 * Faults act on the raw clock, on the process, or on messages after they leave the algorithms and before they reach the
 * network. The algorithms are not notified of a fault.
 */
import { randomInt } from 'node:crypto';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { findNode } from '../../../shared/core/text/names.ts';
import { type Duration, parseDuration } from '../../../shared/core/time.ts';
import { isFaultDuration, parseLinkFaultArguments } from '../../../shared/runtime/faults/link-fault-text.ts';
import { isNodeCommandName, parseNodeFaultArguments } from '../../../shared/runtime/faults/node-fault-text.ts';
import {
  isLinkCommandName,
  type LinkCommandName,
  type LinkFault,
  linkCommandNames,
  mapFaultNodes,
  maxFaultDuration,
  nodeCommandNames,
} from '../../../shared/runtime/faults/types.ts';
import type { Node } from '../../../shared/runtime/node/node.ts';
import { parseSwitch } from '../../../shared/runtime/node/switch-arguments.ts';
import { messageKinds } from '../../../shared/runtime/wire/wire.ts';
import { nameResolverOf } from '../../../shared/scenarios/fault-commands.ts';
import type { LocalFault } from './local-faults.ts';

type Arguments = readonly (string | number)[];
/** The nodes that a command can refer to. */
type NodeNames = readonly { readonly id: number; readonly name: string }[];

/**
 * A fault that a node injects into its own process. This is needed where no other program can inject the fault, as in
 * containers.
 */
export interface LocalProcessFault {
  readonly action: 'kill' | 'pause' | 'restart';
  /** The time until the node resumes or restarts. */
  readonly duration?: Duration | undefined;
}

export type NodeCommand =
  | { readonly kind: 'fault'; readonly fault: LocalFault }
  | { readonly kind: 'command'; readonly command: Node['command'] }
  | { readonly kind: 'commit' }
  /** The process exits at once, as in a power failure. */
  | { readonly kind: 'crash' }
  /** Only the console sends this, for `kill holder`. */
  | { readonly kind: 'stay'; readonly duration: Duration }
  | ({ readonly kind: 'process' } & LocalProcessFault)
  | { readonly kind: 'links'; readonly fault: LinkFault<NodeId> };

export type ParsedNodeCommand =
  { readonly ok: true; readonly request: NodeCommand } | { readonly ok: false; readonly error: string };

/** Commands without arguments. */
const simpleCommands: Readonly<Record<string, NodeCommand>> = {
  commit: { kind: 'commit' },
  crash: { kind: 'crash' },
  elect: { kind: 'command', command: { kind: 'election.call' } },
  enter: { kind: 'command', command: { kind: 'mutex.enter' } },
};
const externalCommands: readonly string[] = ['kill', 'wipe', 'restart', 'pause', 'resume', 'stop'];
/** The commands that affect only the node that receives them. */
export const localCommands: readonly string[] = [
  ...Object.keys(simpleCommands),
  'switch',
  ...nodeCommandNames.filter(
    (commandName) => !externalCommands.includes(commandName) && !(commandName in simpleCommands),
  ),
];

export function parseNodeCommand(commandName: string, rawArgs: Arguments, cluster: NodeNames): ParsedNodeCommand {
  const args = rawArgs.map(String);
  if (isLinkCommandName(commandName)) return parseLinkCommand(commandName, args, cluster);
  if (commandName === 'switch') {
    const parsed = parseSwitch(args);
    return parsed.ok ? { ok: true, request: { kind: 'command', command: parsed.command } } : parsed;
  }
  const simple = Object.hasOwn(simpleCommands, commandName) ? simpleCommands[commandName] : undefined;
  if (simple !== undefined)
    return args[0] === undefined
      ? { ok: true, request: simple }
      : reject(`${commandName} takes no arguments, but got "${args[0]}"`);
  if (commandName === 'kill' || commandName === 'pause' || commandName === 'restart')
    return parseProcessFault(commandName, args);
  if (commandName === 'stay') return parseStay(args);
  if (!isNodeCommandName(commandName) || externalCommands.includes(commandName))
    return reject(`a node has no command "${commandName}": use ${[...localCommands, ...linkCommandNames].join(', ')}`);
  const parsed = parseNodeFaultArguments(commandName, args, {
    node: 0 as NodeId,
    known: (text) => findNodeId(cluster, text),
    seed: randomInt(2 ** 32),
  });
  return parsed.ok ? { ok: true, request: { kind: 'fault', fault: parsed.fault as LocalFault } } : parsed;
}

function parseProcessFault(fault: LocalProcessFault['action'], [time, surplus]: readonly string[]): ParsedNodeCommand {
  const lasts = time === undefined ? undefined : parseDuration(time);
  if (surplus !== undefined || (time !== undefined && (fault === 'restart' || !isFaultDuration(lasts))))
    return reject(`${fault} takes ${fault === 'restart' ? 'no arguments' : 'a duration of up to 10min, such as 30s'}`);
  return { ok: true, request: { kind: 'process', action: fault, duration: lasts } };
}

function parseStay([time = '', surplus]: readonly string[]): ParsedNodeCommand {
  const duration = parseDuration(time);
  return surplus === undefined && duration !== undefined && (duration === 0 || isFaultDuration(duration))
    ? { ok: true, request: { kind: 'stay', duration } }
    : reject('stay takes a duration of up to 10min, such as 30s');
}

const reject = (error: string): ParsedNodeCommand => ({ ok: false, error });
const findNodeId = (cluster: NodeNames, text: string): NodeId | undefined =>
  findNode(cluster, text)?.id as NodeId | undefined;

type ParsedLinkCommand =
  { readonly ok: true; readonly fault: LinkFault<NodeId> } | { readonly ok: false; readonly error: string };

function resolveLinkFault(
  commandName: LinkCommandName,
  args: readonly string[],
  cluster: NodeNames,
): ParsedLinkCommand {
  const parsed = parseLinkFaultArguments(commandName, args, nameResolverOf({ nodes: cluster, messages: messageKinds }));
  return parsed.ok
    ? { ok: true, fault: mapFaultNodes(parsed.fault, (name) => findNodeId(cluster, name) as NodeId) }
    : parsed;
}

/**
 * Parses a link fault. A fault without a duration gets the maximum duration, so that every link fault in a real cluster
 * expires.
 */
function parseLinkCommand(
  commandName: LinkCommandName,
  args: readonly string[],
  cluster: NodeNames,
): ParsedNodeCommand {
  const parsed = resolveLinkFault(commandName, args, cluster);
  if (!parsed.ok) return parsed;
  const { fault } = parsed;
  return {
    ok: true,
    request: {
      kind: 'links',
      fault: fault.verb === 'heal' || fault.verb === 'break' ? fault : { lasts: maxFaultDuration, ...fault },
    },
  };
}
