/**
 * Deeds to nodes and to their raw clocks in writing: the verb, the node, values, and how long where that can be said:
 * `pause kmc 3s`, `slow mit 4 30s`, `step kmc -20ms`, `freeze sols 5s`, `lie kmc 500ms mobile 30s`. A clock that wanders does so in the same way
 * again where its chance is told as well: `wander kmc 5ppm 10s seed=7`.
 */
import type { ClockFault } from '../clocks/oscillator.ts';
import { type Duration, type Ppm, parseDuration, ppm, seconds } from '../time.ts';
import { causeOf, durationError, isSpell, no, type Parsed } from './deed-text.ts';
import type { NodeDeed } from './deeds.ts';

/** The arguments that follow the node. */
const syntax = {
  kill: '[TIME]',
  wipe: '[TIME]',
  restart: '',
  pause: '[TIME]',
  resume: '',
  stop: '',
  crash: '',
  stall: 'TIME',
  slow: 'FACTOR [TIME]',
  step: 'OFFSET',
  leap: '',
  flip: 'BIT',
  strobe: 'OFFSET [TIME]',
  drift: 'RATE',
  wander: 'RATE [TIME]',
  sine: 'RATE [PERIOD] [TIME]',
  freeze: '[TIME]',
  thaw: '',
  steady: '',
  lie: 'OFFSET [LISTENERS] [TIME]',
} as const satisfies Readonly<Record<string, string>>;

export type NodeVerb = keyof typeof syntax;
export const nodeVerbs = Object.keys(syntax) as readonly NodeVerb[];
export const isNodeVerb = (verb: string): verb is NodeVerb => Object.hasOwn(syntax, verb);

/** A clock that is off by more than this is no lesson any more. */
const furthest = seconds(3_600);
const fastest = 100_000;
const slowest = 100;
/** 2 ** 31 microseconds are more than half an hour. */
const highestBit = 31;
const longestStall = seconds(60);

interface Doer<N> {
  readonly node: N;
  /** Who is meant by a name or an id. */
  readonly known: (text: string) => N | undefined;
  /** From which chance a clock wanders that tells of none. */
  readonly seed: number;
}

const seedOf = (arg: string): string | undefined => /^seed=(\d{1,10})$/.exec(arg)?.[1];

export function parseNodeDeed<N>(verb: NodeVerb, given: readonly string[], { node, known, seed }: Doer<N>): Parsed<NodeDeed<N>> {
  const told = verb === 'wander' ? given.find((arg) => seedOf(arg) !== undefined) : undefined;
  const args = given.filter((arg) => arg !== told);
  const surplus = verb === 'lie' ? undefined : args[syntax[verb].match(/\S+/g)?.length ?? 0];
  if (surplus !== undefined) return no(`${verb} does not know what to do with "${surplus}": write ${verb} NODE ${syntax[verb]}`.trim());
  const [first, ...rest] = args;
  const needs = (wanted: string, cause = ''): Parsed<never> => no(`${verb} needs ${wanted}; found ${first ?? 'nothing'}${cause}`);
  const needsOffset = (): Parsed<never> => needs('a duration such as 500ms or -2s, at most an hour', causeOf(first ?? ''));
  const lasting = (text: string | undefined, deed: (spell: { readonly lasts?: Duration }) => NodeDeed<N>): Parsed<NodeDeed<N>> => {
    const lasts = text === undefined ? undefined : parseDuration(text);
    if (text !== undefined && !isSpell(lasts)) return no(durationError(verb, text));
    return { ok: true, deed: deed(lasts === undefined ? {} : { lasts }) };
  };
  const clock = (fault: ClockFault, lasts?: string): Parsed<NodeDeed<N>> => lasting(lasts, (spell) => ({ verb: 'clock', node, fault, ...spell }));
  switch (verb) {
    case 'restart':
    case 'resume':
    case 'stop':
    case 'crash':
      return { ok: true, deed: { verb, node } };
    case 'kill':
    case 'wipe':
    case 'pause':
      return lasting(first, (spell) => ({ verb, node, ...spell }));
    case 'stall': {
      const lasts = first === undefined ? undefined : parseDuration(first);
      return lasts === undefined || lasts <= 0 || lasts > longestStall
        ? needs('a time such as 3s, at most a minute', causeOf(first ?? ''))
        : { ok: true, deed: { verb, node, lasts } };
    }
    case 'slow': {
      const factor = /^\d+(?:\.\d+)?$/.test(first ?? '') ? Number(first) : 0;
      if (factor < 1 || factor > slowest) return needs(`a factor from 1, which is the usual speed, to ${slowest}, such as 4`);
      return lasting(rest[0], (spell) => ({ verb, node, factor, ...spell }));
    }
    case 'leap':
      return clock({ fault: 'step', by: seconds(-1) });
    case 'flip': {
      const bit = /^\d{1,2}$/.test(first ?? '') ? Number(first) : Number.NaN;
      return bit <= highestBit ? clock({ fault: 'flip', bit }) : needs(`a bit of the clock's microseconds, 0 to ${highestBit}, such as 17`);
    }
    case 'freeze':
      return clock({ fault: verb }, first);
    case 'thaw':
    case 'steady':
      return clock({ fault: verb });
    case 'step':
    case 'strobe': {
      const by = offsetOf(first);
      return by === undefined ? needsOffset() : clock({ fault: verb, by }, rest[0]);
    }
    case 'drift':
    case 'wander':
    case 'sine': {
      const rate = rateOf(first);
      if (rate === undefined) return needs(`a rate such as 200ppm or -50ppm, at most ${fastest}ppm`);
      if (verb === 'drift') return clock({ fault: verb, rate });
      if (verb === 'wander') return clock({ fault: verb, deviation: rate, seed: Number(seedOf(told ?? '') ?? seed) }, rest[0]);
      const period = parseDuration(rest[0] ?? '10min');
      return period === undefined || period < seconds(2)
        ? no(`${rest[0]} is no period${causeOf(rest[0] ?? '')}: give at least 2s, such as 10min`)
        : clock({ fault: verb, amplitude: rate, period }, rest[1]);
    }
    case 'lie': {
      const last = rest.at(-1);
      const lasts = last !== undefined && known(last) === undefined && parseDuration(last) !== undefined ? last : undefined;
      const named = (lasts === undefined ? rest : rest.slice(0, -1)).flatMap((names) => names.split(','));
      const unknown = named.find((name) => known(name) === undefined);
      if (unknown !== undefined) return no(`lie can name nodes as listeners, and there is no ${unknown}`);
      const by = offsetOf(first);
      if (by === undefined) return needsOffset();
      const to = named.map((name) => known(name) as N);
      return lasting(lasts, (spell) => ({ verb, node, by, ...(to.length === 0 ? {} : { to }), ...spell }));
    }
  }
}

function offsetOf(text: string | undefined): Duration | undefined {
  const by = text === undefined ? undefined : parseDuration(text);
  return by === undefined || Math.abs(by) > furthest ? undefined : by;
}

function rateOf(text: string | undefined): Ppm | undefined {
  const [, number] = /^([+-]?\d+(?:\.\d+)?)(?:ppm)?$/i.exec(text ?? '') ?? [];
  return number === undefined || Math.abs(Number(number)) > fastest ? undefined : ppm(Number(number));
}

/** The verb and the arguments behind the node that `parseNodeDeed` reads. */
export function nodeDeedText(deed: NodeDeed<string>): readonly [verb: NodeVerb, ...args: string[]] {
  const spell = 'lasts' in deed && deed.lasts !== undefined ? [`${deed.lasts}us`] : [];
  switch (deed.verb) {
    case 'clock':
      return [deed.fault.fault, ...faultArguments(deed.fault), ...spell, ...(deed.fault.fault === 'wander' ? [`seed=${deed.fault.seed}`] : [])];
    case 'lie':
      return [deed.verb, `${deed.by}us`, ...(deed.to ?? []), ...spell];
    case 'slow':
      return [deed.verb, `${deed.factor}`, ...spell];
    default:
      return [deed.verb, ...spell];
  }
}

function faultArguments(fault: ClockFault): readonly string[] {
  switch (fault.fault) {
    case 'step':
    case 'strobe':
      return [`${fault.by}us`];
    case 'drift':
      return [`${fault.rate}ppm`];
    case 'wander':
      return [`${fault.deviation}ppm`];
    case 'sine':
      return [`${fault.amplitude}ppm`, `${fault.period}us`];
    case 'flip':
      return [`${fault.bit}`];
    default:
      return [];
  }
}
