/**
 * What an operator may ask for, and who does it.
 *
 * Some things are done to a node from outside (`outside.ts`), others by its protocol or to its clock, and others to the links of all.
 * A command that arrives twice under one id is carried out once, and one that was meant for another leader's term is not at all.
 */
import { z } from 'zod';
import { findNode } from '../../shared/command-parser.ts';
import { isSpell } from '../../shared/faults/deed-text.ts';
import { isLinkVerb, type LinkVerb, linkVerbs } from '../../shared/faults/deeds.ts';
import { type Duration, parseDuration } from '../../shared/time.ts';
import { isVariant, whichIsSafe } from '../../shared/wire.ts';
import { insideVerbs, parseNodeCommand } from '../node/commands.ts';
import type { Way } from './live-frames.ts';
import { type Outside, type OutsideVerb, outsideVerbs, type Result, type Tell, undone } from './outside.ts';
import { rememberOwn } from './own-faults.ts';
import type { ControlRoom } from './room/control-room.ts';
import type { Watched } from './room/watched.ts';
import { scramble } from './scramble.ts';
import { isTimelineVerb, Timelines, timelineVerbs } from './timelines.ts';

export interface Answer extends Result {
  /** `false` where there is no such verb, or no such node: nothing was tried. */
  readonly understood: boolean;
  /** Nothing was tried, since what it rests on has changed meanwhile. */
  readonly outdated?: true;
}

export interface Command {
  readonly id: string;
  readonly verb: string;
  readonly args: readonly (string | number)[];
  /** The leader's term that the operator saw: under another one the command is not carried out. */
  readonly when?: { readonly term: string | null } | undefined;
}

/** Does something to the links of the whole cluster. */
export type Shape = (verb: LinkVerb, args: Command['args']) => Promise<Answer>;

const command = z.strictObject({
  id: z.string().regex(/^[\w.:-]{1,64}$/, 'must be 1 to 64 letters, digits, dots, colons or dashes'),
  verb: z.string().max(32),
  args: z
    .array(z.union([z.string().max(256), z.number()]))
    .max(8)
    .default([]),
  when: z.strictObject({ term: z.string().max(64).nullable() }).optional(),
});

export type Parsed = { readonly ok: true; readonly command: Command } | { readonly ok: false; readonly error: string };

export function parseCommand(body: unknown): Parsed {
  const parsed = command.safeParse(body);
  if (parsed.success) return { ok: true, command: parsed.data };
  return { ok: false, error: parsed.error.issues.map(({ path, message }) => `${path.join('.') || 'body'}: ${message}`).join('; ') };
}

const remembered = 1_000;

export interface Operator {
  perform(command: Command): Promise<Answer>;
  /** By whom each verb would be carried out now. */
  ways(): Readonly<Record<string, Way>>;
}

export function operator(room: ControlRoom, outside: Outside, tell: Tell, shape: Shape, nowUs: () => number): Operator {
  const timelines = new Timelines(room, nowUs, (verb, args) => perform({ id: '', verb, args }));
  const done = new Map<string, { readonly what: string; readonly result: Promise<Answer> }>();

  async function perform({ verb: typed, args, when }: Command): Promise<Answer> {
    const verb = typed.toLowerCase();
    const verbs = [...outsideVerbs, ...insideVerbs, ...linkVerbs, ...timelineVerbs, 'scramble'];
    if (!verbs.includes(verb)) return misunderstood(`there is no verb ${verb}: use one of ${verbs.join(', ')}`);
    const { leader, term } = room.picture.state;
    if (when !== undefined && when.term !== term) {
      const error = `${leader === null ? 'nobody leads any more' : `${leader} leads now, in another term`}: look again, and ask again`;
      return { ok: false, error, understood: true, outdated: true };
    }
    if (isLinkVerb(verb)) return shape(verb, args);
    if (isTimelineVerb(verb)) return { ...(await timelines.perform(verb, args)), understood: true };
    if (verb === 'scramble') {
      if (args.length > 0) return misunderstood(`scramble takes no arguments, found ${args.join(' ')}`);
      return { ...(await scramble(room.picture.state, (...step) => perform({ id: '', verb: 'step', args: step }))), understood: true };
    }
    // Only the leader switches, so that it need not be named.
    const led = verb === 'switch' && `${args[0]}`.includes('=');
    if (led && leader === null) return { ok: false, error: 'nobody leads, and only the leader switches', understood: true };
    const caller = verb === 'elect' && args.length === 0 ? lowestMemberUp(room) : undefined;
    const [name, ...rest] = led && leader !== null ? [leader, ...args] : caller === undefined ? args : [caller];
    const node = findNode(room.nodes, `${name ?? ''}`);
    const names = room.nodes.map((n) => n.name).join(', ');
    if (name === undefined) return misunderstood(`${verb} needs a node: one of ${names}`);
    if (node === undefined) return misunderstood(`there is no node ${name}: use one of ${names}`);
    const lasts = isOutside(verb) ? spell(verb, rest) : undefined;
    if (typeof lasts === 'string') return misunderstood(lasts);
    const mistake = isOutside(verb) ? undefined : mistaken(room, node, verb, rest);
    if (mistake !== undefined) return misunderstood(mistake);
    const result = isOutside(verb) ? await outside.act(verb, node, lasts) : await tell(node, verb, rest);
    if (result.ok && !isOutside(verb)) rememberOwn(room, node.name, verb, rest, nowUs());
    room.note(node, 'command.result', { verb, args, ...result });
    return { ...result, understood: true };
  }

  return {
    ways: () => ({
      ...Object.fromEntries([...insideVerbs, ...linkVerbs, ...timelineVerbs, 'scramble'].map((verb) => [verb, 'inside'] as const)),
      ...outside.ways(),
    }),
    perform(command) {
      const what = JSON.stringify([command.verb, command.args]);
      const before = done.get(command.id);
      if (before?.what === what) return before.result;
      if (before !== undefined) return Promise.resolve(misunderstood(`the id ${command.id} was given to another command: each needs its own`));
      const result = perform(command);
      done.set(command.id, { what, result });
      for (const oldest of done.keys()) if (done.size > remembered) done.delete(oldest);
      return result;
    },
  };
}

/** How long a node is to stay killed or paused, or what is wrong with what was asked. */
function spell(verb: OutsideVerb, [asked, surplus]: Command['args']): Duration | undefined | string {
  if (asked === undefined) return undefined;
  if (surplus !== undefined || undone[verb] === undefined) return `${verb} is done to one node at a time, and ${surplus ?? asked} is one too many`;
  const lasts = parseDuration(`${asked}`);
  return isSpell(lasts) ? lasts : `${verb} may last up to 10min, such as 30s, and not ${asked}`;
}

/** Why a node would refuse what it is to be told, whatever happens to the cluster. */
function mistaken({ nodes, picture }: ControlRoom, { name, role }: Watched, verb: string, args: Command['args']): string | undefined {
  const parsed = parseNodeCommand(verb, args, nodes);
  if (!parsed.ok) return parsed.error;
  if (parsed.order.kind !== 'command') return undefined;
  if (role !== 'member') return `${name} is a ${role}: ${verb} is for members`;
  const { command: asked } = parsed.order;
  if (asked.kind !== 'node.switch') return undefined;
  const { election, mode } = { ...picture.state.setup, ...asked };
  if (election === undefined || mode === undefined || isVariant(election, mode)) return undefined;
  return `there is no safe variant of ${election}: ${whichIsSafe}`;
}

const lowestMemberUp = ({ picture }: ControlRoom): string | undefined =>
  picture.state.nodes.filter(({ role, up }) => role === 'member' && up).toSorted((a, b) => a.id - b.id)[0]?.name;

const misunderstood = (error: string): Answer => ({ ok: false, error, understood: false });

const isOutside = (verb: string): verb is OutsideVerb => (outsideVerbs as readonly string[]).includes(verb);
