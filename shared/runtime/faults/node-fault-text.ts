/**
 * Parses and formats faults of nodes and their raw clocks: a command, the node, values and, for some commands, a
 * duration. Examples: `pause kmc 3s`, `slow mit 4 30s`, `step kmc -20ms`, `freeze sols 5s`, `lie kmc 500ms mobile 30s`.
 * A seed makes `wander` reproducible: `wander kmc 5ppm 10s seed=7`.
 */

import type { ClockFault } from '../../algorithms/clocks/oscillator.ts';
import { type Duration, type Ppm, parseDuration, ppm, seconds } from '../../core/time.ts';
import { durationError, durationHint, isFaultDuration, type ParsedFault, parseFailure } from './link-fault-text.ts';
import type { NodeCommandName, NodeFault } from './types.ts';
import { nodeCommandSyntax as syntax } from './types.ts';

export const isNodeCommandName = (commandName: string): commandName is NodeCommandName =>
  Object.hasOwn(syntax, commandName);

/** A larger clock offset would teach nothing new. */
const maxOffset = seconds(3_600);
const maxRatePpm = 100_000;
const maxSlowFactor = 100;
/** 2 ** 31 microseconds are more than half an hour. */
const maxBit = 31;
const maxStall = seconds(60);

interface TargetContext<N> {
  readonly node: N;
  /** Resolves a node name or id. */
  readonly known: (text: string) => N | undefined;
  /** The default seed for `wander`, used if the command has no `seed=`. */
  readonly seed: number;
}

const seedOf = (arg: string): string | undefined => /^seed=(\d{1,10})$/.exec(arg)?.[1];

export function parseNodeFaultArguments<N>(
  commandName: NodeCommandName,
  rawArgs: readonly string[],
  { node, known, seed }: TargetContext<N>,
): ParsedFault<NodeFault<N>> {
  const seedArgument = commandName === 'wander' ? rawArgs.find((arg) => seedOf(arg) !== undefined) : undefined;
  const args = rawArgs.filter((arg) => arg !== seedArgument);
  const surplus = commandName === 'lie' ? undefined : args[syntax[commandName].match(/\S+/g)?.length ?? 0];
  if (surplus !== undefined)
    return parseFailure(
      `${commandName} has an unexpected argument "${surplus}": write ${commandName} NODE ${syntax[commandName]}`.trim(),
    );
  const [first, ...rest] = args;
  const argumentError = (wanted: string, cause = ''): ParsedFault<never> =>
    parseFailure(`${commandName} needs ${wanted}; found ${first ?? 'nothing'}${cause}`);
  const offsetError = (): ParsedFault<never> =>
    argumentError('a duration such as 500ms or -2s, at most an hour', durationHint(first ?? ''));
  const withDuration = (
    text: string | undefined,
    action: (duration: { readonly lasts?: Duration }) => NodeFault<N>,
  ): ParsedFault<NodeFault<N>> => {
    const lasts = text === undefined ? undefined : parseDuration(text);
    if (text !== undefined && !isFaultDuration(lasts)) return parseFailure(durationError(commandName, text));
    return { ok: true, fault: action(lasts === undefined ? {} : { lasts }) };
  };
  const clockAction = (fault: ClockFault, lasts?: string): ParsedFault<NodeFault<N>> =>
    withDuration(lasts, (duration) => ({ verb: 'clock', node, fault, ...duration }));
  switch (commandName) {
    case 'restart':
    case 'resume':
    case 'stop':
    case 'crash':
      return { ok: true, fault: { verb: commandName, node } };
    case 'kill':
    case 'wipe':
    case 'pause':
      return withDuration(first, (duration) => ({ verb: commandName, node, ...duration }));
    case 'stall': {
      const lasts = first === undefined ? undefined : parseDuration(first);
      return lasts === undefined || lasts <= 0 || lasts > maxStall
        ? argumentError('a duration such as 3s, at most a minute', durationHint(first ?? ''))
        : { ok: true, fault: { verb: commandName, node, lasts } };
    }
    case 'slow': {
      const factor = /^\d+(?:\.\d+)?$/.test(first ?? '') ? Number(first) : 0;
      if (factor < 1 || factor > maxSlowFactor)
        return argumentError(`a factor from 1 (normal speed) to ${maxSlowFactor}, such as 4`);
      return withDuration(rest[0], (duration) => ({ verb: commandName, node, factor, ...duration }));
    }
    case 'leap':
      return clockAction({ fault: 'step', by: seconds(-1) });
    case 'flip': {
      const bit = /^\d{1,2}$/.test(first ?? '') ? Number(first) : Number.NaN;
      return bit <= maxBit
        ? clockAction({ fault: 'flip', bit })
        : argumentError(`a bit of the clock's microseconds, 0 to ${maxBit}, such as 17`);
    }
    case 'freeze':
      return clockAction({ fault: commandName }, first);
    case 'thaw':
    case 'steady':
      return clockAction({ fault: commandName });
    case 'step':
    case 'strobe': {
      const by = parseOffset(first);
      return by === undefined ? offsetError() : clockAction({ fault: commandName, by }, rest[0]);
    }
    case 'drift':
    case 'wander':
    case 'sine': {
      const rate = parseRate(first);
      if (rate === undefined) return argumentError(`a rate such as 200ppm or -50ppm, at most ${maxRatePpm}ppm`);
      if (commandName === 'drift') return clockAction({ fault: commandName, rate });
      if (commandName === 'wander')
        return clockAction(
          { fault: commandName, deviation: rate, seed: Number(seedOf(seedArgument ?? '') ?? seed) },
          rest[0],
        );
      const period = parseDuration(rest[0] ?? '10min');
      return period === undefined || period < seconds(2)
        ? parseFailure(
            `${rest[0]} is not a valid period${durationHint(rest[0] ?? '')}: give at least 2s, such as 10min`,
          )
        : clockAction({ fault: commandName, amplitude: rate, period }, rest[1]);
    }
    case 'lie': {
      const last = rest.at(-1);
      const lasts =
        last !== undefined && known(last) === undefined && parseDuration(last) !== undefined ? last : undefined;
      const named = (lasts === undefined ? rest : rest.slice(0, -1)).flatMap((names) => names.split(','));
      const unknown = named.find((name) => known(name) === undefined);
      if (unknown !== undefined)
        return parseFailure(`lie names the nodes that get the false time, but there is no node ${unknown}`);
      const by = parseOffset(first);
      if (by === undefined) return offsetError();
      const to = named.map((name) => known(name) as N);
      return withDuration(lasts, (duration) => ({
        verb: commandName,
        node,
        by,
        ...(to.length === 0 ? {} : { to }),
        ...duration,
      }));
    }
  }
}

function parseOffset(text: string | undefined): Duration | undefined {
  const by = text === undefined ? undefined : parseDuration(text);
  return by === undefined || Math.abs(by) > maxOffset ? undefined : by;
}

function parseRate(text: string | undefined): Ppm | undefined {
  const [, number] = /^([+-]?\d+(?:\.\d+)?)(?:ppm)?$/i.exec(text ?? '') ?? [];
  return number === undefined || Math.abs(Number(number)) > maxRatePpm ? undefined : ppm(Number(number));
}

/** Formats a fault as the command name and the arguments after the node, which `parseNodeFaultArguments` reads. */
export function formatNodeFault(action: NodeFault<string>): readonly [verb: NodeCommandName, ...args: string[]] {
  const duration = 'lasts' in action && action.lasts !== undefined ? [`${action.lasts}us`] : [];
  switch (action.verb) {
    case 'clock':
      return [
        action.fault.fault,
        ...faultArguments(action.fault),
        ...duration,
        ...(action.fault.fault === 'wander' ? [`seed=${action.fault.seed}`] : []),
      ];
    case 'lie':
      return [action.verb, `${action.by}us`, ...(action.to ?? []), ...duration];
    case 'slow':
      return [action.verb, `${action.factor}`, ...duration];
    default:
      return [action.verb, ...duration];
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
