/**
 * Deeds to links in writing, as people type them and as they travel to the nodes: a verb, the ends of the links, values, and how long.
 *
 * Between nodes `/` is both directions, and `>` (or `:`, which no shell takes for itself) is one. `all` is everybody, and a node
 * alone stands for all of its links: `partition kmc,mit/sols 30s`, `delay kmc:mit uniform:5ms:9ms`, `lose kmc 0.2`, `heal`. Anywhere behind
 * them may stand which messages are meant: `message=bully.ok nth=2` is the second such message on each directed link from now on.
 */
import { didYouMean, matchName } from '../names.ts';
import { type Duration, explainDuration, parseDuration } from '../time.ts';
import { type Ends, type LinkDeed, type LinkVerb, longestSpell, type Partition, type Shaping } from './deeds.ts';
import { delayExamples, formatDelay, parseDelay } from './delay.ts';
import type { Matching } from './rules.ts';

export type Parsed<D> = { readonly ok: true; readonly deed: D } | { readonly ok: false; readonly error: string };

/** What the names in a text stand for. */
export interface Names {
  /** The name that the deed is to carry, for a name or an id. */
  readonly node: (text: string) => string | undefined;
  /** The names of all nodes, for error messages. */
  readonly nodes?: readonly string[];
  /** The kinds of message. If this is omitted, any kind is accepted. */
  readonly messages?: readonly string[];
}

const usage: Readonly<Record<LinkVerb, string>> = {
  partition: 'partition needs sides, such as kmc,mit/tapmi,sols, or kmc,mit:tapmi where only what the first say to the second is cut',
  delay: `delay needs a link and a distribution, such as kmc:mit constant:50ms, or kmc/mit and one of ${delayExamples}`,
  lose: 'lose needs a link and a probability, such as kmc/mit 0.2',
  burst: 'burst needs a link and two probabilities, that a message begins a burst of losses and that one ends it, such as kmc/mit 0.02 0.3',
  duplicate: 'duplicate needs a link and a probability, such as kmc:mit 0.1',
  reorder: 'reorder needs a link and a probability, such as kmc/mit 0.2',
  corrupt: 'corrupt needs a link and a probability, such as kmc/mit 0.1',
  hold: 'hold needs a link and a time, such as kmc/mit 2s',
  break: 'break needs a link, such as kmc/mit',
  heal: 'heal takes no arguments: it undoes all that was done to the links',
};
/** How many values stand before the time that a deed may last. */
const values: Readonly<Record<LinkVerb, number>> = {
  partition: 1,
  delay: 2,
  lose: 2,
  burst: 3,
  duplicate: 2,
  reorder: 2,
  corrupt: 2,
  hold: 1,
  break: 1,
  heal: 0,
};
const lastless: readonly LinkVerb[] = ['break', 'heal'];
const shapeless: readonly LinkVerb[] = ['partition', ...lastless];

export function parseDeed(verb: LinkVerb, given: readonly string[], names: Names): Parsed<LinkDeed<string>> {
  const which = matching(given, names);
  if (typeof which === 'string') return no(which);
  if (which.message !== undefined && shapeless.includes(verb)) return no(`${verb} concerns every message, and not ${which.message} alone`);
  const args = given.filter((arg) => !isMatching(arg));
  const [where = ''] = args;
  const time = args[values[verb]];
  const misuse = no(`${usage[verb]}; found ${args.length === 0 ? 'nothing' : `"${args.join(' ')}"`}`);
  if (args.length < values[verb] || args.length > values[verb] + (lastless.includes(verb) ? 0 : 1)) return misuse;
  if (verb === 'heal') return { ok: true, deed: { verb } };

  const lasts = time === undefined ? undefined : parseDuration(time);
  if (time !== undefined && !isSpell(lasts)) return no(durationError(verb, time));
  const spell = lasts === undefined ? {} : { lasts };

  const oneWay = /[>:]/.test(where);
  const texts = where.split(/[/>:]/);
  const isAll = (side: string): boolean => side === 'all' || (side.toLowerCase() === 'all' && names.node(side) === undefined);
  const named = texts.flatMap((side) => (isAll(side) ? [] : side.split(',')));
  const unknown = named.find((name) => names.node(name) === undefined);
  if (unknown !== undefined)
    return unknown === '' ? misuse : no(`there is no node ${unknown}${names.nodes ? `: use one of ${names.nodes.join(', ')}` : ''}`);
  const found = named.map(names.node);
  const twice = found.find((name, i) => found.indexOf(name) !== i);
  if (twice !== undefined) return no(`${twice} is named twice`);
  const sides = texts.map((side) => (isAll(side) ? undefined : side.split(',').map((name) => names.node(name) ?? name)));
  if (verb === 'partition') return cut(sides, oneWay, spell) ?? misuse;
  const links = linksOf(sides, oneWay);
  return links === undefined ? misuse : shaped(verb, links, args.slice(1), { ...which, ...spell });
}

type Sides = readonly (readonly string[] | undefined)[];
type Lasting = Pick<Partition<string>, 'lasts'>;

function cut(sides: Sides, oneWay: boolean, spell: Lasting): Parsed<LinkDeed<string>> | undefined {
  const named = sides.filter((side) => side !== undefined);
  if (named.length !== sides.length || named.length < 2 || (oneWay && named.length > 2)) return undefined;
  return { ok: true, deed: { verb: 'partition', sides: named, ...(oneWay ? { oneWay } : {}), ...spell } };
}

function linksOf(sides: Sides, oneWay: boolean): Ends<string> | undefined {
  const [from, to] = sides;
  if (sides.length > 2) return undefined;
  return { ...(from && { from }), ...(to && { to }), ...(oneWay || (from ?? to) === undefined ? {} : { both: true }) };
}

function shaped(
  verb: Exclude<LinkVerb, 'partition' | 'heal'>,
  links: Ends<string>,
  [value = '', second = '']: readonly string[],
  which: Lasting & Pick<Matching, 'message' | 'nth'>,
): Parsed<LinkDeed<string>> {
  const on = { links, ...which };
  switch (verb) {
    case 'break':
      return { ok: true, deed: { verb, links } };
    case 'hold':
      return which.lasts === undefined ? no(usage.hold) : { ok: true, deed: { verb, ...on, lasts: which.lasts } };
    case 'delay': {
      const delay = parseDelay(value);
      return delay === undefined
        ? no(`${value} is no delay${causeOf(...value.split(':').slice(1, /^pareto/i.test(value) ? 2 : undefined))}: ${usage.delay}`)
        : { ok: true, deed: { verb, ...on, delay } };
    }
    case 'burst': {
      const [begins, ends] = [probabilityOf(value), probabilityOf(second)];
      const wrong = begins === undefined ? value : second;
      if (begins === undefined || ends === undefined) return no(`${wrong} is no probability from 0 to 1: ${usage.burst}`);
      return { ok: true, deed: { verb, ...on, begins, ends } };
    }
    default: {
      const probability = probabilityOf(value);
      if (probability === undefined) return no(`${value} is no probability from 0 to 1: ${usage[verb]}`);
      return { ok: true, deed: { verb, ...on, probability } };
    }
  }
}

const isMatching = (arg: string): boolean => /^(?:message|nth)=/i.test(arg);

/** Which messages are meant, or what is wrong with that. */
function matching(given: readonly string[], names: Names): Pick<Matching, 'message' | 'nth'> | string {
  const filters = given.filter(isMatching);
  const said = new Map(filters.map((arg) => arg.toLowerCase().split('=') as [string, string]));
  if (said.size < filters.length) return `the message and its number may each be given once, found ${filters.join(' ')}`;
  const [typed, nth] = [said.get('message'), said.get('nth')];
  const message = typed === undefined || names.messages === undefined ? typed : matchName(typed, names.messages);
  if (typed !== undefined && message === undefined)
    return `there is no message ${typed}${didYouMean(typed, names.messages ?? [])}: they are named as in bully.ok`;
  if (nth === undefined) return message === undefined ? {} : { message };
  if (!/^[1-9]\d{0,5}$/.test(nth)) return `${nth} is no place in a row: nth=1 is the first`;
  return message === undefined ? '--nth: say which messages are counted, as in --message bully.ok' : { message, nth: Number(nth) };
}

function probabilityOf(text: string): number | undefined {
  const value = /^\d*\.?\d+$/.test(text) ? Number(text) : Number.NaN;
  return value >= 0 && value <= 1 ? value : undefined;
}

export const no = (error: string): { readonly ok: false; readonly error: string } => ({ ok: false, error });

/** ` (why)` for the first text that looks like a duration and is none, or else an empty string. */
export function causeOf(...texts: readonly string[]): string {
  const cause = texts.map(explainDuration).find((found) => found !== undefined);
  return cause === undefined ? '' : ` (${cause})`;
}

export const durationError = (verb: string, text: string): string =>
  `${text} is no time that ${verb} may last${causeOf(text)}: up to 10min, such as 30s`;
export const isSpell = (lasts: Duration | undefined): lasts is Duration => lasts !== undefined && lasts > 0 && lasts <= longestSpell;

/** The arguments that `parseDeed` reads. */
export function deedArguments(deed: LinkDeed<string>): readonly string[] {
  if (deed.verb === 'heal') return [];
  const spell = 'lasts' in deed && deed.lasts !== undefined ? [`${deed.lasts}us`] : [];
  if (deed.verb === 'partition') return [deed.sides.map(listed).join(deed.oneWay === true ? ':' : '/'), ...spell];
  const { from, to, both = false } = deed.links;
  const where = from === undefined && to === undefined ? 'all' : `${listed(from)}${both ? '/' : ':'}${listed(to)}`;
  if (deed.verb === 'break') return [where];
  const { message, nth } = deed;
  return [where, ...valuesOf(deed), ...spell, ...(message === undefined ? [] : [`message=${message}`]), ...(nth === undefined ? [] : [`nth=${nth}`])];
}

/** How much is done, apart from where and for how long. */
export function valuesOf(deed: LinkDeed<unknown>): readonly string[] {
  switch (deed.verb) {
    case 'heal':
    case 'partition':
    case 'hold':
    case 'break':
      return [];
    case 'delay':
      return [formatDelay(deed.delay)];
    case 'burst':
      return [`${deed.begins}`, `${deed.ends}`];
    default:
      return [`${(deed satisfies Shaping<unknown>).probability}`];
  }
}

const listed = (side: readonly string[] | undefined): string => side?.join() ?? 'all';
