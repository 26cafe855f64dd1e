/** What a deed comes to, in a sentence, with the unit of every number. */
import type { ClockFault } from '../clocks/oscillator.ts';
import { type Duration, format } from '../time.ts';
import type { Ends, LinkDeed, NodeDeed, Partition, Shaping } from './deeds.ts';
import { formatDelay } from './delay.ts';

export function linkSentence(deed: LinkDeed<string>): string {
  switch (deed.verb) {
    case 'heal':
      return 'every link is as it was configured';
    case 'partition':
      return `${apart(deed)}${lasting(deed.lasts)}`;
    case 'break':
      return `the connections ${between(deed.links)} broke: what was on its way is lost`;
    case 'hold':
      return `${what(deed)} is held back for ${span(deed.lasts)}, and then arrives at once`;
    default:
      return `${shaped(deed)}${deed.nth === undefined ? lasting(deed.lasts) : ''}`;
  }
}

function apart({ sides: [first = [], ...others], oneWay = false }: Partition<string>): string {
  const rest = others.map(spoken).join(', and from ');
  return oneWay
    ? `what is said from ${spoken(first)} to ${rest} is cut`
    : `${spoken(first)} ${first.length === 1 ? 'is' : 'are'} cut off from ${rest}`;
}

function shaped(deed: Exclude<Shaping<string>, { verb: 'hold' }>): string {
  const those = what(deed);
  switch (deed.verb) {
    case 'delay':
      return `${those} takes ${formatDelay(deed.delay)}`;
    case 'burst':
      return `${those} is lost in bursts: one message in ${one(deed.begins)} begins one, which lasts for ${one(deed.ends)}`;
    default:
      return `${deed.probability === 1 && deed.nth !== undefined ? '' : `${percent(deed.probability)} of `}${those} ${fate[deed.verb]}`;
  }
}

const fate = {
  lose: 'is lost',
  duplicate: 'arrives twice',
  reorder: 'takes up to 100 ms longer, and is overtaken',
  corrupt: 'is corrupted on its way, and refused',
} as const;

function what({ links, message, nth }: Pick<Shaping<string>, 'links' | 'message' | 'nth'>): string {
  if (message === undefined) return `what is said ${between(links)}`;
  return nth === undefined
    ? `every ${message} ${between(links)}`
    : `${nth === 1 ? 'the next' : `number ${nth} of the next`} ${message} ${between(links)}`;
}

function between({ from, to, both = false }: Ends<string>): string {
  if (from === undefined && to === undefined) return 'between all nodes';
  return `${both ? 'between' : 'from'} ${spoken(from)} ${both ? 'and' : 'to'} ${spoken(to)}`;
}

const lasting = (lasts: Duration | undefined): string => `, for ${lasts === undefined ? 'ten minutes at most' : span(lasts)}`;
const span = (lasts: Duration): string => `${lasts / 1e6} s`;
const percent = (share: number): string => `${Math.round(share * 1e4) / 100} %`;
/** `50` for a probability of 0.02. */
const one = (probability: number): string => (probability === 0 ? 'infinitely many' : `${Math.round(10 / probability) / 10}`);
const spoken = (side: readonly string[] | undefined): string =>
  side === undefined ? 'everybody' : [side.slice(0, -1).join(', '), side.at(-1)].filter((part) => part !== '').join(' and ');

/** What is done to a node, without its name. */
export function nodeSentence(deed: NodeDeed<string>): string {
  const spell = 'lasts' in deed && deed.lasts !== undefined && deed.verb !== 'stall' ? `, for ${span(deed.lasts)}` : '';
  switch (deed.verb) {
    case 'kill':
      return `is killed${spell}`;
    case 'wipe':
      return `is killed, and its disk is lost${spell}`;
    case 'restart':
      return 'runs again';
    case 'pause':
      return `is paused${spell}`;
    case 'resume':
      return 'goes on';
    case 'crash':
      return 'ends itself';
    case 'stop':
      return 'left in good order';
    case 'stall':
      return `stands still for ${span(deed.lasts)}`;
    case 'slow':
      return deed.factor === 1 ? 'runs at its usual speed' : `runs ${deed.factor} times slower${spell || ', for ten minutes at most'}`;
    case 'lie':
      return deed.by === 0 ? 'tells the truth' : `tells ${spokenTo(deed.to)}a clock that is ahead by ${format(deed.by)}`;
    case 'clock':
      return `${clockSentence(deed.fault)}${spell}`;
  }
}

const spokenTo = (to: readonly string[] | undefined): string => (to === undefined ? '' : `${spoken(to)} `);

function clockSentence(fault: ClockFault): string {
  switch (fault.fault) {
    case 'step':
      return `its raw clock jumped by ${format(fault.by)}`;
    case 'strobe':
      return `its raw clock jumps by ${format(fault.by)} and back`;
    case 'drift':
      return `its raw clock drifts by ${fault.rate} ppm`;
    case 'wander':
      return `the rate of its raw clock wanders by ${fault.deviation} ppm a second`;
    case 'sine':
      return `the rate of its raw clock swings by ${fault.amplitude} ppm, once in ${span(fault.period)}`;
    case 'flip':
      return `bit ${fault.bit} of its raw clock was turned over, a jump of ${format((2 ** fault.bit) as Duration).slice(1)}`;
    case 'freeze':
      return 'its raw clock stands still';
    case 'thaw':
      return 'its raw clock runs again';
    case 'steady':
      return 'its raw clock runs at its steady rate';
  }
}
