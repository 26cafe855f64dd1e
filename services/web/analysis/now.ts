/**
 * The one sentence that says how the cluster is, the gravest thing first: a rule is violated, nobody leads, a fault is in force,
 * somebody waits for long, or all is well.
 */
import type { StateView } from '../../console/protocol/live-frames.ts';
import type { Entry } from '../history/log.ts';
import { isPaused, worded } from '../text/faults.ts';
import { behind, span } from '../text/format.ts';
import type { Tone } from '../text/words.ts';
import { moodOf } from './spread.ts';
import { isLeading } from './standing.ts';
import { stuckOf } from './waits.ts';

export interface Now {
  readonly text: string;
  readonly tone: Tone;
}

const list = (names: readonly string[]): string => (names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`);

/** A node that is kept waiting for longer than this is worth a word, in microseconds: others enter for a fifth of a second at most. */
const longUs = 10_000_000;

/** At the instant `atUs`. `sinceUs` says since when a node waits to enter. */
export function sentenceOf(state: StateView, sinceUs: (id: number) => number | undefined, atUs: number): Now {
  const { nodes, leader, verdicts, spreadUs, faults } = state;
  const bug = verdicts.find(({ verdict }) => verdict === 'bug');
  if (bug !== undefined) return { text: `The rule ${bug.rule} is broken: ${bug.detail}.`, tone: 'bad' };
  const down = nodes.filter(({ up }) => !up).map(({ name }) => name);
  const says = (names: readonly string[], one: string, more: string): readonly string[] =>
    names.length === 0 ? [] : [`${list(names)} ${names.length === 1 ? one : more}`];
  const paused = down.filter((name) => isPaused(state, name));
  const dead = down.filter((name) => !paused.includes(name));
  const gone = [...says(dead, 'is down', 'are down'), ...says(paused, 'stands still', 'stand still')].join(', ');
  if (leader === null) return { text: gone === '' ? 'Nobody leads.' : `${gone}, and nobody leads.`, tone: 'warn' };
  const others = [...new Set(nodes.flatMap((n) => (isLeading(n) && n.name !== leader ? [n.name] : [])))];
  if (others.length > 0) return { text: `${list([leader, ...others])} each believe that they lead.`, tone: 'warn' };
  if (gone !== '') return { text: `${gone}. ${leader} leads.`, tone: 'warn' };
  const fault = faults.at(-1);
  if (fault !== undefined)
    return { text: `${leader} leads. ${fault.verb === 'partition' ? 'These are' : 'In force:'} ${worded(fault, leader)}.`, tone: 'warn' };
  const stuck = nodes.find(({ mutex }) => mutex?.state === 'wanted' && mutex.waitingFor.some((name) => down.includes(name)));
  if (stuck !== undefined) return { text: `${stuck.name} cannot enter: it waits for ${list(stuck.mutex?.waitingFor ?? [])}.`, tone: 'warn' };
  const circle = [...stuckOf(nodes, sinceUs, atUs)];
  if (circle.length > 0) return { text: `${list(circle)} wait for each other in a circle: none of them will ever enter.`, tone: 'warn' };
  const longest = nodes.find(({ id }) => atUs - (sinceUs(id) ?? atUs) > longUs);
  if (longest !== undefined) return { text: `${longest.name} has waited to enter for more than ${behind(longUs)}.`, tone: 'warn' };
  const mood = moodOf(state);
  if (mood === 'calm') return { text: `All is well: ${leader} leads, and the clocks agree to ${span(spreadUs)}.`, tone: 'good' };
  return { text: `${leader} leads, and the clocks are on their way into step.`, tone: 'plain' };
}

/** What comes with every start, every new leader and every busy machine, or is told twice: by the node that was elected, to the microsecond, and by the picture. */
const usual =
  /^change\..* leads$|\.(?:clock\.status|cristian\.read|berkeley\.adjusted|marzullo\.selected|node\.started|command\.result|mutex\.blocked|heartbeat\.stalled)$/;
/** What changed last and is not usual. */
export const changesIn = (log: readonly Entry[]): readonly Entry[] => log.filter(({ routine, topic }) => !routine && !usual.test(topic));
