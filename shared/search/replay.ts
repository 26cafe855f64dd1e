/**
 * A way that a search has found, as a scenario in which it happens again: everything is done at its own instant, and each message takes
 * exactly as long as it took until it was heard. What was never heard is on its way for long, and whatever is said behind it.
 */
import { deedArguments } from '../faults/deed-text.ts';
import { constant } from '../faults/delay.ts';
import { type Duration, milliseconds, seconds, sum } from '../time.ts';
import { endsOf, type OnTheWay, type Reached } from './explore.ts';

export interface Watched<W> {
  /** What is on its way, by the kind of each message. */
  kinds(world: W): OnTheWay<string>;
  /** The time-outs that a process waits for. */
  timers(world: W, node: number): readonly string[];
}
interface Sent {
  readonly kind: string;
  readonly nth: number;
  readonly at: Duration;
}

/** Long enough for the processes of a cluster to have met. */
const begins = seconds(4);
const step = milliseconds(2);
const never = seconds(3);

/** Lines of a timeline, in which the process that acts does `verb`; `undefined` where a way has a step that no scenario can repeat. */
export function timelineOf<W>(way: readonly Reached<W>[], verb: 'elect' | 'enter', { kinds, timers }: Watched<W>): readonly string[] | undefined {
  const onTheWay = new Map<string, Sent[]>();
  const counts = new Map<string, number>();
  const set = new Map<string, Duration>();
  const acts: string[] = [];
  const delays: string[] = [];
  let now = begins;

  const ends = (link: string) => {
    const [from, to] = endsOf(link);
    return { from: [`p${from}`], to: [`p${to}`] };
  };
  const takes = (link: string, { kind, nth }: Sent, delay: Duration): void => {
    const args = deedArguments({ verb: 'delay', links: ends(link), delay: constant(delay), message: kind, nth });
    delays.push([`${begins - seconds(1)}us`, 'delay', ...args].join(' '));
  };

  for (const [{ acts: actor, arrives, waited }, world] of way) {
    const due = waited && sum(set.get(`${waited.node} ${waited.timer}`) ?? begins, waited.after as Duration);
    // Something else must have happened before, and it took longer than that time-out.
    if ((due !== undefined && due < now) || (actor ?? arrives ?? waited) === undefined) return undefined;
    now = due ?? sum(now, step);
    if (actor !== undefined) acts.push(`${now}us ${verb} p${actor}`);
    if (arrives !== undefined) {
      const [message] = onTheWay.get(arrives.link)?.splice(arrives.place, 1) ?? [];
      if (message !== undefined) takes(arrives.link, message, (now - message.at) as Duration);
    }
    for (const [link, messages] of Object.entries(kinds(world))) {
      const before = onTheWay.get(link) ?? [];
      for (const kind of messages.slice(before.length)) {
        const nth = (counts.get(`${link} ${kind}`) ?? 0) + 1;
        counts.set(`${link} ${kind}`, nth);
        before.push({ kind, nth, at: now });
      }
      onTheWay.set(link, before);
    }
    const node = actor ?? waited?.node ?? (arrives && endsOf(arrives.link)[1]) ?? 0;
    for (const timer of timers(world, node)) if (!set.has(`${node} ${timer}`)) set.set(`${node} ${timer}`, now);
  }
  const unheard = [...onTheWay].filter(([, messages]) => messages.length > 0);
  for (const [link, messages] of unheard) for (const message of messages) takes(link, message, never);
  // A link keeps its order: no heartbeat overtakes what is to be heard before it.
  const held = unheard.map(([link]) => [`${now}us hold`, ...deedArguments({ verb: 'hold', links: ends(link), lasts: never })].join(' '));
  return [...delays, ...acts, ...held];
}
