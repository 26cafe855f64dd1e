/**
 * Turns a counterexample into timelines for a scenario: each command and crash at its own instant, and each message
 * with its own delay or loss.
 *
 * The model checker runs the algorithm alone, and a scenario runs whole nodes. So a timeline is only a candidate until
 * it has been run (`shared/simulation/model-check/reproduce.ts`).
 */

import { type Duration, seconds } from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import { formatLinkFaultArguments } from '../../runtime/faults/link-fault-text.ts';
import type { LinkFault } from '../../runtime/faults/types.ts';
import { endsOf, type ModelTransition, type SearchResult } from './explore.ts';
import { schedule, tick } from './schedule.ts';
import { type Inspector, type Trace, type TracedMessage, traceOf } from './trace.ts';

export type Timeline = readonly string[];

/** The result of a search, with the timelines that may reproduce its counterexample. */
export interface ReplayableResult extends SearchResult {
  readonly timelines: readonly Timeline[];
}

/** Late enough for all nodes to have connected. */
const startTime = seconds(4);
/**
 * The delay of a message that the counterexample never delivers, and the length of a pause. Longer than any election
 * takes to settle.
 */
const longDelay = seconds(5);

const faultLine = (at: number, fault: LinkFault<string>): string =>
  [`${at}us`, fault.verb, ...formatLinkFaultArguments(fault)].join(' ');

function linksOf(link: string) {
  const [from, to] = endsOf(link);
  return { from: [`p${from}`], to: [`p${to}`] };
}

/**
 * The candidate timelines, the simplest first. There is none if the timers cannot expire in the order of the
 * counterexample.
 */
export function timelinesOf<W>(
  path: readonly ModelTransition<W>[],
  command: 'elect' | 'enter',
  inspector: Inspector<W>,
): readonly Timeline[] {
  const trace = traceOf(path, inspector);
  const inOrder = path.slice(1).map((_, step) => ({ earlier: step, later: step + 1, gap: tick }));
  // Steps of different nodes that do not depend on each other may be swapped.
  const schedules = [[...trace.constraints, ...inOrder], trace.constraints].map((constraints) =>
    schedule(path.length, constraints, startTime),
  );
  const timelines = schedules.flatMap((times) =>
    times === undefined ? [] : [timelineOf(path, command, trace, times)],
  );
  // The model has no heartbeats. In a run they spread the leader's term and advance Lamport clocks, so each timeline is
  // also tried without them.
  const silence = faultLine(startTime - tick, {
    verb: 'lose',
    links: {},
    probability: 1,
    message: 'heartbeat.beat',
    lasts: longDelay,
  });
  return [...timelines, ...timelines.map((timeline) => [...timeline, silence])];
}

function timelineOf<W>(
  path: readonly ModelTransition<W>[],
  command: string,
  { messages, nodes }: Trace,
  times: readonly Duration[],
): Timeline {
  const timeOf = (step: number): number => times[step] ?? startTime;
  const end = Math.max(...times);

  function faultFor({ link, kind, nth, sent, outcome }: TracedMessage): string {
    const filter = { links: linksOf(link), message: kind, nth };
    const delay = typeof outcome === 'number' ? ((timeOf(outcome) - timeOf(sent)) as Duration) : longDelay;
    const fault: LinkFault<string> =
      outcome === 'lost'
        ? { verb: 'lose', probability: 1, ...filter }
        : { verb: 'delay', delay: constantDelay(delay), ...filter };
    return faultLine(startTime - seconds(1), fault);
  }

  const commands = path.flatMap(([{ acts, crashes }], step) => [
    ...(acts === undefined ? [] : [`${timeOf(step)}us ${command} p${acts}`]),
    ...(crashes === undefined
      ? []
      : ['kill', 'restart'].map((commandName) => `${timeOf(step)}us ${commandName} p${crashes}`)),
  ]);
  // A timer may be due before the last step although it does not expire in the counterexample. Its node is paused, so
  // that the timer cannot fire.
  const pauses = [...nodes].flatMap(([node, { last, timers }]) =>
    [...timers].some(([{ after }, setAtStep]) => timeOf(setAtStep) + after <= end)
      ? [`${timeOf(last) + tick / 2}us pause p${node} ${longDelay}us`]
      : [],
  );
  // Nothing may overtake a message that is still in flight.
  const blocked = new Set(messages.flatMap(({ link, outcome }) => (outcome === 'in-flight' ? [link] : [])));
  const holds = [...blocked].map((link) => faultLine(end, { verb: 'hold', links: linksOf(link), lasts: longDelay }));
  return [...messages.map(faultFor), ...commands, ...pauses, ...holds];
}
