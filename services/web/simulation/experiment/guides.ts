/**
 * Guided runs: a question, the run that answers it, and the steps at which playback stops. Each answer is computed from the run. Each guide has a
 * lesson with the same title in docs/guide, for a class with a real cluster.
 */

import type { ConsoleEvent, StateView } from '../../../console/protocol/live-frames.ts';
import { findAlgorithm, senderOf } from '../../text/algorithms.ts';
import { formatTimeSpan } from '../../text/format.ts';
import type { RunResult } from './result.ts';

export interface GuidedRunResult {
  readonly outcome: RunResult;
  /** One state for every 100 ms. */
  readonly states: readonly StateView[];
  readonly events: readonly ConsoleEvent[];
}

export interface GuideStep {
  readonly text: string;
  readonly matches: (event: ConsoleEvent, nameOf: (id: number) => string) => boolean;
}

export interface Guide {
  /** The name of the guide's scenario. */
  readonly name: string;
  readonly title: string;
  readonly minutes: number;
  readonly question: string;
  readonly options: readonly string[];
  /** Returns the option that the run shows (or another answer, if none fits), and the reason. */
  readonly answer: (result: GuidedRunResult) => { readonly is: string; readonly because: string };
  readonly steps: readonly GuideStep[];
}

const matchEvent =
  (wanted: string, nodeName?: string, extraCheck: (event: ConsoleEvent) => boolean = () => true): GuideStep['matches'] =>
  (event, nameOf) =>
    event.kind === wanted && (nodeName === undefined || nameOf(event.node) === nodeName) && extraCheck(event);
const isWinner = (event: ConsoleEvent): boolean => event.leader === event.node;
const clockOf = (state: StateView | undefined, name: string) => state?.nodes.find((node) => node.name === name)?.clock;
/** Counts the delivered messages of one algorithm. */
const countDelivered = ({ outcome }: GuidedRunResult, name: string): number =>
  Object.entries(outcome.figures.messages).reduce(
    (sum, [messageKind, count]) => sum + (senderOf(messageKind) === findAlgorithm(name) ? count : 0),
    0,
  );

export const guides: readonly Guide[] = [
  {
    name: 'holdover',
    title: 'A clock without corrections',
    minutes: 3,
    question: 'A device is cut off from its server. What error bound does it report a minute later?',
    options: ['the same bound', 'a wider bound', 'no bound'],
    answer({ states }) {
      const bounds = states.map((state) => clockOf(state, 'mobile')?.boundUs ?? null);
      const [first, widest] = [bounds.find((bound) => bound !== null), Math.max(...bounds.map((bound) => bound ?? 0))];
      const is = bounds.at(-1) === null ? 'no bound' : (bounds.at(-1) ?? 0) > (first ?? 0) ? 'a wider bound' : 'the same bound';
      return {
        is,
        because: `The bound grew from ${formatTimeSpan(first ?? 0)} to ${formatTimeSpan(widest)}, and it always contained the true offset.`,
      };
    },
    steps: [
      { text: 'The device reads the clock of its server and reports an error bound.', matches: matchEvent('clock.status', 'mobile') },
      {
        text: 'The network is cut. The clock of the device keeps running, slightly too fast or too slow.',
        matches: matchEvent('link.shaped', 'mobile'),
      },
      {
        text: 'Three readings in a row have failed. The clock runs without corrections, and its bound grows.',
        matches: matchEvent('clock.status', 'mobile'),
      },
      { text: 'The bound is too wide to be useful, so the device withdraws it.', matches: matchEvent('clock.status', 'mobile') },
    ],
  },
  {
    name: 'asymmetry',
    title: 'The path that is slower one way',
    minutes: 3,
    question: 'Replies take 20 ms longer than requests. How much of that becomes clock error under Cristian’s algorithm?',
    options: ['none of it', 'about half of it', 'all of it'],
    answer({ states }) {
      const errors = states.slice(states.length >> 1).map((state) => Math.abs(clockOf(state, 'mobile')?.errorUs ?? 0));
      const mean = errors.reduce((sum, error) => sum + error, 0) / errors.length;
      const is = mean < 5_000 ? 'none of it' : mean < 15_000 ? 'about half of it' : 'all of it';
      return {
        is,
        because: `The clock was off by ${formatTimeSpan(mean)} on average. A round-trip time does not show how long each direction took.`,
      };
    },
    steps: [
      { text: 'The device sends eight requests and uses the fastest reply.', matches: matchEvent('cristian.read', 'mobile') },
      {
        text: 'The device sets its clock. The clock is still off, but the error is within the reported bound.',
        matches: matchEvent('clock.status', 'mobile'),
      },
      { text: 'The next reading has the same error. No filter can detect it.', matches: matchEvent('cristian.read', 'mobile') },
    ],
  },
  {
    name: 'outlier',
    title: 'One clock is a minute ahead',
    minutes: 3,
    question: 'Berkeley’s algorithm averages four clocks. One of them is a minute ahead. How far do the other three move towards it?',
    options: ['a quarter of the way', 'not at all'],
    answer({ states }) {
      const errors = (states.at(-1)?.nodes ?? []).map(({ clock }) => Math.abs(clock.errorUs ?? 0)).sort((a, b) => a - b);
      const third = errors[2] ?? 0;
      return {
        is: third > 1e6 ? 'a quarter of the way' : 'not at all',
        because: `Three of them end within ${formatTimeSpan(third)} of true time. Only clocks near the majority are averaged.`,
      };
    },
    steps: [
      { text: 'All clocks agree.', matches: matchEvent('berkeley.round-finished') },
      { text: 'The clocks are set apart, one of them by a minute.', matches: matchEvent('clock.fault', 'tapmi') },
      { text: 'The coordinator reads all clocks and averages those near the majority.', matches: matchEvent('berkeley.round-finished') },
      { text: 'Only the clock that was ahead needs a large correction. It steps back.', matches: matchEvent('berkeley.adjusted', 'tapmi') },
    ],
  },
  {
    name: 'bully-10-crashed',
    title: 'Bully: the highest node crashes',
    minutes: 4,
    question: 'There are ten nodes. Node 10 has crashed, and node 5 notices. How many messages are delivered until all nodes know the new leader?',
    options: ['9', '14', '28', '45'],
    answer: (result) => ({
      is: `${countDelivered(result, 'bully')}`,
      because: 'Every node above the initiator starts an election too. The higher the initiator, the fewer messages are needed.',
    }),
    steps: [
      { text: 'Node 10 crashes.', matches: matchEvent('node.stopped') },
      { text: 'Node 5 sends ELECTION to all higher nodes.', matches: matchEvent('election.started') },
      { text: 'They answer OK, and each starts its own election.', matches: matchEvent('election.started', 'p9') },
      { text: 'Node 9 gets no answer and becomes the leader.', matches: matchEvent('election.elected', undefined, isWinner) },
    ],
  },
  {
    name: 'ring-678-crashed',
    title: 'Ring: the three highest nodes crash',
    minutes: 4,
    question: 'Eight nodes form a ring. Nodes 6, 7 and 8 have crashed, and node 5 (master) notices. Which node becomes the leader?',
    options: ['kmc, the lowest', 'master', 'p8'],
    answer({ states, ...result }) {
      const leader = states.at(-1)?.leader ?? 'none';
      const sum = countDelivered({ states, ...result }, 'ring');
      return {
        is: leader === 'kmc' ? 'kmc, the lowest' : leader,
        because: `The highest node on the list wins. One lap collects the list and one announces the leader: ${sum} messages.`,
      };
    },
    steps: [
      { text: 'Three nodes crash.', matches: matchEvent('node.stopped', 'p8') },
      { text: 'Node 5 sends a list with its own id round the ring.', matches: matchEvent('election.started') },
      { text: 'A node that does not answer is skipped.', matches: matchEvent('election.skipped', undefined) },
      { text: 'The list returns, and the highest node on it becomes the leader.', matches: matchEvent('election.elected', undefined, isWinner) },
    ],
  },
  {
    name: 'split-classic',
    title: 'Split brain',
    minutes: 4,
    question: 'The network is partitioned into three nodes and two nodes. How many leaders are there during the partition?',
    options: ['none', 'one', 'two'],
    answer({ states }) {
      const maxLeaders = Math.max(...states.map(({ nodes }) => nodes.filter(({ name, up, leader }) => up && leader === name).length));
      return {
        is: ['none', 'one', 'two'][maxLeaders] ?? `${maxLeaders}`,
        because:
          'Neither side can distinguish a partition from a crash. The leaders have different terms, and after the partition the higher term wins.',
      };
    },
    steps: [
      { text: 'The network is partitioned.', matches: matchEvent('link.shaped') },
      { text: 'The larger side suspects that the leader has crashed.', matches: matchEvent('heartbeat.suspected', 'kmc') },
      { text: 'It elects a new leader, with a higher term.', matches: matchEvent('election.elected', undefined, isWinner) },
      { text: 'The partition heals. The old leader sees the higher term and steps down.', matches: matchEvent('election.stepped-down') },
      { text: 'The highest node wins a new election, and the other leader steps down.', matches: matchEvent('election.stepped-down') },
    ],
  },
  {
    name: 'mutual-exclusion-ricart-agrawala',
    title: 'Permission from every node',
    minutes: 4,
    question:
      'There are five nodes and no coordinator. To enter the critical section, a node asks all the others. How many messages does one entry take?',
    options: ['3', '4', '8', '20'],
    answer(result) {
      const { entries } = result.outcome.figures;
      const perEntry = countDelivered(result, 'ricart-agrawala') / Math.max(1, entries);
      return { is: `${+perEntry.toFixed(1)}`, because: `${entries} entries, each with one request to every other node and one reply from it.` };
    },
    steps: [
      { text: 'All nodes request the critical section at the same time.', matches: matchEvent('mutex.requested') },
      { text: 'One node has all the replies and enters.', matches: matchEvent('mutex.entered') },
      { text: 'It leaves and sends the replies that it deferred.', matches: matchEvent('mutex.exited') },
      { text: 'The next node enters.', matches: matchEvent('mutex.entered') },
    ],
  },
  {
    name: 'holder-paused',
    title: 'A pause is not a crash',
    minutes: 4,
    question: 'kmc holds the lock with a lease of 2 s and is paused for 5 s. Then it resumes and writes to the ledger. What happens to the write?',
    options: ['it is accepted', 'it is refused'],
    answer({ events }) {
      const refused = events.find(({ kind: eventKind }) => eventKind === 'mutex.fenced');
      return {
        is: refused === undefined ? 'it is accepted' : 'it is refused',
        because: 'The ledger has already seen a higher fencing token. Compare the same run without fencing: there an update is lost.',
      };
    },
    steps: [
      { text: 'kmc enters the critical section.', matches: matchEvent('mutex.entered', 'kmc') },
      { text: 'kmc is paused. To the other nodes this looks like a crash.', matches: matchEvent('heartbeat.suspected') },
      { text: 'Its lease expires, and the next node enters with a higher fencing token.', matches: matchEvent('mutex.entered', 'mit') },
      { text: 'kmc resumes and believes that it still holds the lock.', matches: matchEvent('heartbeat.stalled', 'kmc') },
      { text: 'Its late write reaches the ledger.', matches: matchEvent('mutex.fenced') },
    ],
  },
];

/** Playback stops this long after the event of a step. */
export const stepDelayUs = 2_000;

/** Returns the time of each step, in order. Steps that the run never reaches are left out. */
export function findStepTimes(
  { steps }: Guide,
  events: readonly ConsoleEvent[],
  nameOf: (id: number) => string,
): readonly { readonly atUs: number; readonly station: GuideStep; readonly event: ConsoleEvent }[] {
  let from = 0;
  return steps.flatMap((step) => {
    const index = events.findIndex((event, i) => i >= from && step.matches(event, nameOf));
    const event = events[index];
    if (event === undefined) return [];
    from = index + 1;
    return [{ atUs: event.trueUs, station: step, event }];
  });
}
