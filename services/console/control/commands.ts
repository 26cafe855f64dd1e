/**
 * What an operator may ask for, and who does it.
 *
 * Some things are done to a node from outside (`outside.ts`), others by its protocol or to its clock, and others to the links of all.
 * A command that arrives twice under one id is carried out once, and one that was meant for another leader's term is not at all.
 */
import { randomInt } from 'node:crypto';
import { z } from 'zod';
import { isLinkVerb, type LinkDeed, type LinkVerb, linkVerbs } from '../../../shared/faults/deeds.ts';
import type { Choice } from '../../../shared/node.ts';
import { parseClusterCommand } from '../../../shared/scenario/command-parser.ts';
import type { Action } from '../../../shared/scenario/scenario.ts';
import { commandOf, shorter } from '../../../shared/scenario/text.ts';
import { isVariant, whichIsSafe } from '../../../shared/wire.ts';
import { insideVerbs } from '../../common/control/commands.ts';
import type { ControlRoom } from '../monitor/control-room.ts';
import type { Watched } from '../monitor/watched.ts';
import type { Way } from '../protocol/live-frames.ts';
import { type Outside, type OutsideVerb, outsideVerbs, type Result, type Tell } from './outside.ts';
import { rememberOwn } from './own-faults.ts';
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
export type Shape = (verb: LinkVerb | 'drop', args: Command['args']) => Promise<Answer>;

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

type NodeAction = Exclude<Action, LinkDeed<string>>;

const ownVerbs = [...insideVerbs, ...linkVerbs, ...timelineVerbs, 'drop', 'scramble'];
const verbs = [...outsideVerbs, ...ownVerbs];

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
    if (!verbs.includes(verb)) return misunderstood(`there is no verb ${verb}: use one of ${verbs.join(', ')}`);
    const { leader, term } = room.picture.state;
    if (when !== undefined && when.term !== term) {
      const error = `${leader === null ? 'nobody leads any more' : `${leader} leads now, in another term`}: look again, and ask again`;
      return { ok: false, error, understood: true, outdated: true };
    }
    if (isLinkVerb(verb) || verb === 'drop') return shape(verb, args);
    if (isTimelineVerb(verb)) return { ...(await timelines.perform(verb, args)), understood: true };
    const parsed = parseClusterCommand([verb, ...args.map(String)], { nodes: room.nodes, seed: randomInt(2 ** 32) });
    if (!parsed.ok) return misunderstood(parsed.error);
    // Link faults and fault plans are handled above.
    const action = parsed.command as NodeAction;
    if (action.verb === 'scramble')
      return { ...(await scramble(room.picture.state, (...step) => perform({ id: '', verb: 'step', args: step }))), understood: true };
    const name = action.node ?? (action.verb === 'switch' ? leader : lowestMemberUp(room));
    if (name === null) return { ok: false, error: 'nobody leads, and only the leader switches', understood: true };
    const node = room.nodes.find((each) => each.name === name);
    if (node === undefined) return misunderstood(`${verb} needs a node: no member is up`);
    const conflict = action.verb === 'switch' ? switchConflict(room, action.choice) : undefined;
    if (conflict !== undefined) return misunderstood(conflict);
    const result = await performOn(node, action);
    room.note(node, 'command.result', { verb, args, ...result });
    return { ...result, understood: true };
  }

  async function performOn(node: Watched, action: NodeAction): Promise<Result> {
    const { verb, args } = commandOf(action);
    if (isOutside(verb)) return outside.act(verb, node, 'lasts' in action ? action.lasts : undefined);
    const values = args.slice(action.node === undefined ? 0 : 1).map(shorter);
    const result = await tell(node, verb, values);
    if (result.ok) rememberOwn(room, node.name, verb, values, nowUs());
    return result;
  }

  return {
    ways: () => ({
      ...Object.fromEntries(ownVerbs.map((verb) => [verb, 'inside'] as const)),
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

/** Why the choice does not go with what the cluster runs. */
function switchConflict({ picture }: ControlRoom, choice: Partial<Choice>): string | undefined {
  const { election, mode } = { ...picture.state.setup, ...choice };
  if (election === undefined || mode === undefined || isVariant(election, mode)) return undefined;
  return `there is no safe variant of ${election}: ${whichIsSafe}`;
}

const lowestMemberUp = ({ picture }: ControlRoom): string | undefined =>
  picture.state.nodes.filter(({ role, up }) => role === 'member' && up).toSorted((a, b) => a.id - b.id)[0]?.name;

const misunderstood = (error: string): Answer => ({ ok: false, error, understood: false });

const isOutside = (verb: string): verb is OutsideVerb => (outsideVerbs as readonly string[]).includes(verb);
