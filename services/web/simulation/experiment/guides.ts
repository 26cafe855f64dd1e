/**
 * Guided runs: a question, the run that answers it, and where to stop and look. Answers are read off the run, and written down nowhere. Each has
 * a sheet of the same name in `docs/guide`, for a class with a real cluster.
 */

import type { ConsoleEvent, StateView } from '../../../console/protocol/live-frames.ts';
import { algorithm, senderOf } from '../../text/algorithms.ts';
import { span } from '../../text/format.ts';
import type { Outcome } from './outcome.ts';

export interface Seen {
  readonly outcome: Outcome;
  /** Every tenth of a second. */
  readonly states: readonly StateView[];
  readonly told: readonly ConsoleEvent[];
}

export interface Station {
  readonly says: string;
  readonly reached: (event: ConsoleEvent, nameOf: (id: number) => string) => boolean;
}

export interface Guide {
  /** That of its scenario. */
  readonly name: string;
  readonly title: string;
  readonly minutes: number;
  readonly ask: string;
  readonly options: readonly string[];
  /** Which of the options it was, or what else, and why. */
  readonly answer: (seen: Seen) => { readonly is: string; readonly because: string };
  readonly stations: readonly Station[];
}

const kind =
  (wanted: string, of?: string, also: (event: ConsoleEvent) => boolean = () => true): Station['reached'] =>
  (event, nameOf) =>
    event.kind === wanted && (of === undefined || nameOf(event.node) === of) && also(event);
const wins = (event: ConsoleEvent): boolean => event.leader === event.node;
const clockOf = (state: StateView | undefined, name: string) => state?.nodes.find((node) => node.name === name)?.clock;
/** Messages that arrived of one algorithm. */
const delivered = ({ outcome }: Seen, name: string): number =>
  Object.entries(outcome.figures.messages).reduce((sum, [of, count]) => sum + (senderOf(of) === algorithm(name) ? count : 0), 0);

export const guides: readonly Guide[] = [
  {
    name: 'holdover',
    title: 'A clock that nobody sets',
    minutes: 3,
    ask: 'A device is cut off from its server. What does it claim of its clock a minute later?',
    options: ['as much as before', 'less, but something', 'nothing any more'],
    answer({ states }) {
      const bounds = states.map((state) => clockOf(state, 'mobile')?.boundUs ?? null);
      const [first, widest] = [bounds.find((bound) => bound !== null), Math.max(...bounds.map((bound) => bound ?? 0))];
      const is = bounds.at(-1) === null ? 'nothing any more' : (bounds.at(-1) ?? 0) > (first ?? 0) ? 'less, but something' : 'as much as before';
      return { is, because: `It claimed to be right within ${span(first ?? 0)}, then within ${span(widest)}, and every claim was true.` };
    },
    stations: [
      { says: 'The device has read the clock of its server, and says how wrong it may be.', reached: kind('clock.status', 'mobile') },
      { says: 'The network is cut. The crystal goes on, a little too fast or too slow.', reached: kind('link.shaped', 'mobile') },
      { says: 'Three readings in a row have failed. It runs free, and its bound grows.', reached: kind('clock.status', 'mobile') },
      { says: 'The bound would be of no use any more, and it is withdrawn.', reached: kind('clock.status', 'mobile') },
    ],
  },
  {
    name: 'asymmetry',
    title: 'The path that is slower one way',
    minutes: 3,
    ask: 'Answers take 20 ms longer than questions. By how much of that does Cristian’s algorithm err?',
    options: ['none of it', 'about half of it', 'all of it'],
    answer({ states }) {
      const errors = states.slice(states.length >> 1).map((state) => Math.abs(clockOf(state, 'mobile')?.errorUs ?? 0));
      const mean = errors.reduce((sum, error) => sum + error, 0) / errors.length;
      const is = mean < 5_000 ? 'none of it' : mean < 15_000 ? 'about half of it' : 'all of it';
      return { is, because: `The clock was off by ${span(mean)} in the mean. A round trip does not tell how it is divided.` };
    },
    stations: [
      { says: 'The device asks eight times, and takes the quickest answer.', reached: kind('cristian.read', 'mobile') },
      {
        says: 'It has set its clock by it, and claims a bound. The claim is true; the clock is off all the same.',
        reached: kind('clock.status', 'mobile'),
      },
      { says: 'It asks again, and errs in the same direction: no filter can see it.', reached: kind('cristian.read', 'mobile') },
    ],
  },
  {
    name: 'outlier',
    title: 'One clock is a minute ahead',
    minutes: 3,
    ask: 'Berkeley’s algorithm averages four clocks. One of them is a minute ahead. Where do the other three go?',
    options: ['a quarter of the way to it', 'nowhere'],
    answer({ states }) {
      const errors = (states.at(-1)?.nodes ?? []).map(({ clock }) => Math.abs(clock.errorUs ?? 0)).sort((a, b) => a - b);
      const third = errors[2] ?? 0;
      return {
        is: third > 1e6 ? 'a quarter of the way to it' : 'nowhere',
        because: `Three of them end within ${span(third)} of true time. Only clocks near the majority are averaged.`,
      };
    },
    stations: [
      { says: 'All clocks agree.', reached: kind('berkeley.round-finished') },
      { says: 'The clocks are set apart, one of them by a minute.', reached: kind('clock.fault', 'tapmi') },
      { says: 'The coordinator has read them all, and averages those near the majority.', reached: kind('berkeley.round-finished') },
      { says: 'Only the one that was ahead had far to go, and stepped back.', reached: kind('berkeley.adjusted', 'tapmi') },
    ],
  },
  {
    name: 'bully-10-crashed',
    title: 'Bully: the highest is killed',
    minutes: 4,
    ask: 'Ten processes. The tenth has crashed, and the fifth notices. How many messages arrive until everybody knows who leads?',
    options: ['9', '14', '28', '45'],
    answer: (seen) => ({
      is: `${delivered(seen, 'bully')}`,
      because: 'Everybody above a caller calls as well: the higher the caller, the cheaper the election.',
    }),
    stations: [
      { says: 'The tenth has crashed.', reached: kind('node.stopped') },
      { says: 'The fifth asks all above it.', reached: kind('election.started') },
      { says: 'They answer, and ask all above themselves.', reached: kind('election.started', 'p9') },
      { says: 'Nobody has answered the ninth.', reached: kind('election.elected', undefined, wins) },
    ],
  },
  {
    name: 'ring-678-crashed',
    title: 'Ring: the three highest are killed',
    minutes: 4,
    ask: 'Eight processes on a ring. 6, 7 and 8 have crashed, and 5 (master) notices. Who leads?',
    options: ['kmc, the lowest', 'master', 'p8'],
    answer({ states, ...seen }) {
      const leader = states.at(-1)?.leader ?? 'nobody';
      const sum = delivered({ states, ...seen }, 'ring');
      return {
        is: leader === 'kmc' ? 'kmc, the lowest' : leader,
        because: `The list went round once, and its highest name leads: ${sum} messages for two laps.`,
      };
    },
    stations: [
      { says: 'Three have crashed.', reached: kind('node.stopped', 'p8') },
      { says: 'The fifth sends a list round, with its own name in it.', reached: kind('election.started') },
      { says: 'Who does not answer is passed over.', reached: kind('election.skipped', undefined) },
      { says: 'The list is back, and the highest on it leads.', reached: kind('election.elected', undefined, wins) },
    ],
  },
  {
    name: 'split-classic',
    title: 'Split brain',
    minutes: 4,
    ask: 'The network is cut into three and two. How many lead meanwhile?',
    options: ['nobody', 'one', 'two'],
    answer({ states }) {
      const most = Math.max(...states.map(({ nodes }) => nodes.filter(({ name, up, leader }) => up && leader === name).length));
      return {
        is: ['nobody', 'one', 'two'][most] ?? `${most}`,
        because: 'Neither side can tell a cut from a crash. Their terms differ, so that everybody knows afterwards whom to obey.',
      };
    },
    stations: [
      { says: 'The network is cut.', reached: kind('link.shaped') },
      { says: 'On the larger side the leader is missed.', reached: kind('heartbeat.suspected', 'kmc') },
      { says: 'They elect another one, in a higher term.', reached: kind('election.elected', undefined, wins) },
      { says: 'The network is whole again, and the old leader hears of the new term.', reached: kind('election.stepped-down') },
      { says: 'The highest takes over again, and the other one steps down.', reached: kind('election.stepped-down') },
    ],
  },
  {
    name: 'mutual-exclusion-ricart-agrawala',
    title: 'Everyone’s permission',
    minutes: 4,
    ask: 'Five processes, and no coordinator: who wants to enter asks all others. How many messages does an entry take?',
    options: ['3', '4', '8', '20'],
    answer(seen) {
      const { entries } = seen.outcome.figures;
      const each = delivered(seen, 'ricart-agrawala') / Math.max(1, entries);
      return { is: `${+each.toFixed(1)}`, because: `${entries} entries, with a request to each of the others and a reply from each.` };
    },
    stations: [
      { says: 'All want to enter at once, and each asks the others.', reached: kind('mutex.requested') },
      { says: 'All have agreed.', reached: kind('mutex.entered') },
      { says: 'It leaves, and answers those whom it has kept waiting.', reached: kind('mutex.exited') },
      { says: 'The next one is inside.', reached: kind('mutex.entered') },
    ],
  },
  {
    name: 'holder-paused',
    title: 'A pause is not a death',
    minutes: 4,
    ask: 'kmc is inside by a lease of 2 s, and stands still for 5 s. Then it goes on, and writes. What becomes of that?',
    options: ['it is accepted', 'it is refused'],
    answer({ told }) {
      const refused = told.find(({ kind: what }) => what === 'mutex.fenced');
      return {
        is: refused === undefined ? 'it is accepted' : 'it is refused',
        because: 'The ledger had seen a higher token by then. Run it without fencing beside this one, and an update is lost.',
      };
    },
    stations: [
      { says: 'kmc is inside.', reached: kind('mutex.entered', 'kmc') },
      { says: 'It stands still. To the others that looks like a crash.', reached: kind('heartbeat.suspected') },
      { says: 'Its lease is over, and the next one enters with a higher token.', reached: kind('mutex.entered', 'mit') },
      { says: 'kmc goes on, and believes that it is still inside.', reached: kind('heartbeat.stalled', 'kmc') },
      { says: 'Its late write meets the ledger.', reached: kind('mutex.fenced') },
    ],
  },
];

/** So long after a station was reached it is looked at. */
export const afterUs = 2_000;

/** When each station is reached, one after the other; those that never are, are left out. */
export function instantsOf(
  { stations }: Guide,
  told: readonly ConsoleEvent[],
  nameOf: (id: number) => string,
): readonly { readonly atUs: number; readonly station: Station; readonly event: ConsoleEvent }[] {
  let from = 0;
  return stations.flatMap((station) => {
    const place = told.findIndex((event, i) => i >= from && station.reached(event, nameOf));
    const event = told[place];
    if (event === undefined) return [];
    from = place + 1;
    return [{ atUs: event.trueUs, station, event }];
  });
}
