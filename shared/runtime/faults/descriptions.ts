/** Describes a fault in a sentence for the user, with the unit of every number. */

import type { ClockFault } from '../../algorithms/clocks/oscillator.ts';
import { amount, Clause, clause, type Text } from '../../core/text/clause.ts';
import { describeExactly } from '../../core/text/duration.ts';
import { formatAll } from '../../core/text/plural.ts';
import type { Duration } from '../../core/time.ts';
import type { Delay } from './delay.ts';
import {
  type FaultAction,
  isLinkFault,
  type LinkEnds,
  type LinkFault,
  type NodeFault,
  type Partition,
  type ShapingFault,
  withoutDuration,
} from './types.ts';

/** A running cluster ends every fault after this time. A scenario does not. */
const liveLimit = ', for ten minutes at most';

/** Describes a fault of a timeline, with the name of its node. Without `hasEnd`, it does not say for how long. */
export function explainFault(fault: FaultAction<string>, hasEnd: boolean): Clause {
  if (!hasEnd && fault.verb === 'stall') return clause`${fault.node} stalls`;
  if (!hasEnd && fault.verb === 'hold') return clause`${describeTraffic(fault)} is held back`;
  const told = hasEnd ? fault : withoutDuration(fault);
  return isLinkFault<string>(told) ? explainLinkFault(told, '') : clause`${told.node} ${explainNodeFault(told, '')}`;
}

/** `untimed` ends the sentence of a fault that has no duration. */
export const explainLinkFault = (fault: LinkFault<string>, untimed = liveLimit): Clause =>
  new Clause([describeLinkFault(fault, untimed)]);

function describeLinkFault(fault: LinkFault<string>, untimed: string): Text {
  switch (fault.verb) {
    case 'heal':
      return 'all links are back to their configuration';
    case 'partition':
      return clause`${describePartition(fault)}${describeEnd(fault.lasts, untimed)}`;
    case 'break':
      return `the connections ${describeLinks(fault.links)} broke: messages in flight are lost`;
    case 'hold':
      return clause`${describeTraffic(fault)} is held back for ${amount(fault.lasts)}, and then delivered at once`;
    default:
      return clause`${describeShaping(fault)}${fault.nth === undefined ? describeEnd(fault.lasts, untimed) : ''}`;
  }
}

function describePartition({ sides: [first = [], ...others], oneWay = false }: Partition<string>): string {
  const rest = others.map(listNodes).join(', and from ');
  if (oneWay) return `traffic from ${listNodes(first)} to ${rest} is cut`;
  return `${listNodes(first)} ${first.length === 1 ? 'is' : 'are'} cut off from ${rest}`;
}

function describeShaping(fault: Exclude<ShapingFault<string>, { verb: 'hold' }>): string {
  const traffic = describeTraffic(fault);
  switch (fault.verb) {
    case 'delay':
      return `${traffic} is delayed by ${describeDelay(fault.delay)}`;
    case 'burst':
      return `${traffic} is lost in bursts: one message in ${formatReciprocal(fault.begins)} starts a burst, and the mean burst length is ${formatReciprocal(fault.ends)}`;
    default:
      return `${fault.probability === 1 && fault.nth !== undefined ? '' : `${formatPercent(fault.probability)} of `}${traffic} ${effects[fault.verb]}`;
  }
}

function describeDelay(delay: Delay): string {
  switch (delay.distribution) {
    case 'constant':
      return describeExactly(delay.value);
    case 'uniform':
      return `${describeExactly(delay.least)} to ${describeExactly(delay.most)}`;
    case 'normal':
      return `${describeExactly(delay.mean)} on average (standard deviation ${describeExactly(delay.deviation)})`;
    case 'exponential':
      return `${describeExactly(delay.mean)} on average (exponential)`;
    case 'shifted':
      return `${describeExactly(delay.least)} plus ${describeExactly(delay.mean)} on average (exponential)`;
    case 'pareto':
      return `at least ${describeExactly(delay.least)} (Pareto, shape ${delay.shape})`;
    case 'trace':
      return `${delay.delays.map(describeExactly).join(', ')} in turn`;
  }
}

const effects = {
  lose: 'is lost',
  duplicate: 'arrives twice',
  reorder: 'is reordered by an extra delay of up to 100 ms',
  corrupt: 'is corrupted, and the receiver rejects it',
} as const;

function describeTraffic({ links, message, nth }: Pick<ShapingFault<string>, 'links' | 'message' | 'nth'>): string {
  if (message === undefined) return `traffic ${describeLinks(links)}`;
  if (nth === undefined) return `every ${message} ${describeLinks(links)}`;
  if (nth === 1) return `the next ${message} ${describeLinks(links)}`;
  return `number ${nth} of the next ${message} ${describeLinks(links)}`;
}

function describeLinks({ from, to, both = false }: LinkEnds<string>): string {
  if (from === undefined && to === undefined) return 'between all nodes';
  return `${both ? 'between' : 'from'} ${listNodes(from)} ${both ? 'and' : 'to'} ${listNodes(to)}`;
}

const describeEnd = (lasts: Duration | undefined, untimed: string): Text =>
  lasts === undefined ? untimed : clause`, for ${amount(lasts)}`;
const formatPercent = (fraction: number): string => `${Math.round(fraction * 1e4) / 100} %`;
/** `50` for a probability of 0.02. */
const formatReciprocal = (probability: number): string =>
  probability === 0 ? 'infinitely many' : `${Math.round(10 / probability) / 10}`;
const listNodes = (side: readonly string[] | undefined): string => (side === undefined ? 'all nodes' : formatAll(side));

/** Describes a node fault. The caller puts the node's name in front. */
export const explainNodeFault = (fault: NodeFault<string>, untimed = liveLimit): Clause =>
  new Clause([describeNodeFault(fault, untimed)]);

function describeNodeFault(fault: NodeFault<string>, untimed: string): Text {
  const duration =
    'lasts' in fault && fault.lasts !== undefined && fault.verb !== 'stall' ? clause`, for ${amount(fault.lasts)}` : '';
  switch (fault.verb) {
    case 'kill':
      return clause`is down${duration}`;
    case 'wipe':
      return clause`is down, and its disk is lost${duration}`;
    case 'restart':
      return 'runs again';
    case 'pause':
      return clause`is paused${duration}`;
    case 'resume':
      return 'resumes';
    case 'crash':
      return 'crashes';
    case 'stop':
      return 'stopped gracefully';
    case 'stall':
      return clause`stalls for ${amount(fault.lasts)}`;
    case 'slow':
      return fault.factor === 1
        ? 'runs at normal speed'
        : clause`runs ${fault.factor} times slower${duration || untimed}`;
    case 'lie':
      return fault.by === 0
        ? 'reports its real clock'
        : clause`sends ${listReceivers(fault.to)}a clock reading that is ahead by ${amount(fault.by, 'offset')}`;
    case 'clock':
      return clause`${describeClockFault(fault.fault)}${duration}`;
  }
}

const listReceivers = (to: readonly string[] | undefined): string => (to === undefined ? '' : `${listNodes(to)} `);

function describeClockFault(fault: ClockFault): Text {
  switch (fault.fault) {
    case 'step':
      return clause`its raw clock jumped by ${amount(fault.by, 'offset')}`;
    case 'strobe':
      return clause`its raw clock jumps by ${amount(fault.by, 'offset')} and back`;
    case 'drift':
      return `its raw clock drifts by ${fault.rate} ppm`;
    case 'wander':
      return `the rate of its raw clock wanders by ${fault.deviation} ppm per second`;
    case 'sine':
      return clause`the rate of its raw clock oscillates by ${fault.amplitude} ppm, with a period of ${amount(fault.period)}`;
    case 'flip':
      return clause`bit ${fault.bit} of its raw clock was flipped, a jump of ${amount(2 ** fault.bit)}`;
    case 'freeze':
      return 'its raw clock is frozen';
    case 'thaw':
      return 'its raw clock runs again';
    case 'steady':
      return 'its raw clock runs at its steady rate';
  }
}
