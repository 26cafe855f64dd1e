/**
 * What an operator may do to a node from inside it: give its protocol a command, disturb its raw clock, let it lie.
 *
 * The latter are faults for a lesson. They reach the oscillator and the frames between driver and link; the algorithms are not
 * told, and have to find out.
 */
import { randomInt } from 'node:crypto';
import { isSpell, parseDeed } from '../../../shared/faults/deed-text.ts';
import { isLinkVerb, type LinkDeed, type LinkVerb, linkVerbs, longestSpell, renamed } from '../../../shared/faults/deeds.ts';
import { isNodeVerb, nodeVerbs, parseNodeDeed } from '../../../shared/faults/node-deed-text.ts';
import { parseSwitch } from '../../../shared/node/switching.ts';
import type { Node } from '../../../shared/node.ts';
import type { NodeId } from '../../../shared/protocol.ts';
import { findNode, namesIn } from '../../../shared/scenario/command-parser.ts';
import { type Duration, parseDuration } from '../../../shared/time.ts';
import { messageKinds } from '../../../shared/wire.ts';
import type { OwnDeed } from './own-deeds.ts';

type Arguments = readonly (string | number)[];
/** Whom a lie can name. */
type Named = readonly { readonly id: number; readonly name: string }[];

/** What a node does to its own process, where nobody else can: as in a container. */
export interface ProcessDeed {
  readonly deed: 'kill' | 'pause' | 'restart';
  /** Until it goes on, or is started again. */
  readonly lasts?: Duration | undefined;
}

export type NodeCommand =
  | { readonly kind: 'deed'; readonly deed: OwnDeed }
  | { readonly kind: 'command'; readonly command: Node['command'] }
  | { readonly kind: 'commit' }
  /** The process ends itself at once, as a power cut would. */
  | { readonly kind: 'crash' }
  | ({ readonly kind: 'process' } & ProcessDeed)
  | { readonly kind: 'links'; readonly deed: LinkDeed<NodeId> };

export type ParsedNodeCommand = { readonly ok: true; readonly order: NodeCommand } | { readonly ok: false; readonly error: string };

/** Orders that take no arguments. */
const plain: Readonly<Record<string, NodeCommand>> = {
  commit: { kind: 'commit' },
  crash: { kind: 'crash' },
  elect: { kind: 'command', command: { kind: 'election.call' } },
  enter: { kind: 'command', command: { kind: 'mutex.enter' } },
};
const fromOutside: readonly string[] = ['kill', 'wipe', 'restart', 'pause', 'resume', 'stop'];
/** What a node understands that is done to it alone. */
export const insideVerbs: readonly string[] = [
  ...Object.keys(plain),
  'switch',
  ...nodeVerbs.filter((verb) => !fromOutside.includes(verb) && !(verb in plain)),
];

export function parseNodeCommand(verb: string, given: Arguments, cluster: Named): ParsedNodeCommand {
  const args = given.map(String);
  if (isLinkVerb(verb)) return shaping(verb, args, cluster);
  if (verb === 'switch') {
    const parsed = parseSwitch(args);
    return parsed.ok ? { ok: true, order: { kind: 'command', command: parsed.command } } : parsed;
  }
  const order = Object.hasOwn(plain, verb) ? plain[verb] : undefined;
  if (order !== undefined) return args[0] === undefined ? { ok: true, order } : no(`${verb} does not know what to do with "${args[0]}"`);
  if (verb === 'kill' || verb === 'pause' || verb === 'restart') return toProcess(verb, args);
  if (!isNodeVerb(verb) || fromOutside.includes(verb)) return no(`a node knows no verb "${verb}": use ${[...insideVerbs, ...linkVerbs].join(', ')}`);
  const parsed = parseNodeDeed(verb, args, { node: 0 as NodeId, known: (text) => idIn(cluster, text), seed: randomInt(2 ** 32) });
  return parsed.ok ? { ok: true, order: { kind: 'deed', deed: parsed.deed as OwnDeed } } : parsed;
}

function toProcess(deed: ProcessDeed['deed'], [time, surplus]: readonly string[]): ParsedNodeCommand {
  const lasts = time === undefined ? undefined : parseDuration(time);
  if (surplus !== undefined || (time !== undefined && (deed === 'restart' || !isSpell(lasts))))
    return no(`${deed} takes ${deed === 'restart' ? 'no arguments' : 'how long it lasts, up to 10min, such as 30s'}`);
  return { ok: true, order: { kind: 'process', deed, lasts } };
}

const no = (error: string): ParsedNodeCommand => ({ ok: false, error });
const idIn = (cluster: Named, text: string): NodeId | undefined => findNode(cluster, text)?.id as NodeId | undefined;

type ParsedShaping = { readonly ok: true; readonly deed: LinkDeed<NodeId> } | { readonly ok: false; readonly error: string };

function parseShaping(verb: LinkVerb, args: readonly string[], cluster: Named): ParsedShaping {
  const parsed = parseDeed(verb, args, namesIn({ nodes: cluster, messages: messageKinds }));
  return parsed.ok ? { ok: true, deed: renamed(parsed.deed, (name) => idIn(cluster, name) as NodeId) } : parsed;
}

/** What is done to the links of a running node ends by itself, no matter who did it. */
function shaping(verb: LinkVerb, args: readonly string[], cluster: Named): ParsedNodeCommand {
  const parsed = parseShaping(verb, args, cluster);
  if (!parsed.ok) return parsed;
  const { deed } = parsed;
  return { ok: true, order: { kind: 'links', deed: deed.verb === 'heal' || deed.verb === 'break' ? deed : { lasts: longestSpell, ...deed } } };
}
