/**
 * Questions that a class answers before an experiment: a student who has made a prediction watches more closely. The correct answers are not stored;
 * they are read from the running cluster.
 */

import type { ConsoleEvent, StateView } from '../../console/protocol/live-frames.ts';
import { findAlgorithm } from '../text/algorithms.ts';
import { formatLimits, formatTimeSpan } from '../text/format.ts';

export interface Question {
  readonly title: string;
  /** Returns the question and its options for the current state, or `undefined` if it cannot be asked now. */
  ask(state: StateView): { readonly text: string; readonly options: readonly string[] } | undefined;
  /** The action that the user must take to get the answer. */
  readonly todo: string;
  /**
   * Returns the outcome once it is known; its `is` field is one of the options. `since` is the state when the question was asked, and `events` are
   * the events since then.
   */
  answer(since: StateView, now: StateView, events: readonly ConsoleEvent[], nameOf: (id: unknown) => string): Outcome | undefined;
}

export interface Outcome {
  readonly is: string;
  readonly because: string;
}

const membersUp = ({ nodes }: StateView): readonly string[] => nodes.filter(({ role, up }) => role === 'member' && up).map(({ name }) => name);

/** Returns the label of the first range that contains the value. */
const rangeLabelOf = (limits: readonly number[], value: number, unit: string): string => {
  const limit = limits.find((max) => value <= max);
  return limit === undefined ? `more than ${limits.at(-1)}${unit}` : `up to ${limit}${unit}`;
};
const rangeLabels = (limits: readonly number[], unit: string): readonly string[] => [
  ...limits.map((max) => `up to ${max}${unit}`),
  `more than ${limits.at(-1)}${unit}`,
];
const messageLimits = [3, 6, 12, 24];
const spreadLimits = [1, 5, 20, 100];

/** Whether an elected node stays leader even if a node with a higher id is up. In all other algorithms the highest node takes over. */
export const allowsAnyLeader = (setup: { readonly election: string } | null): boolean => findAlgorithm(setup?.election)?.anyLeads === true;

export const questions: readonly Question[] = [
  {
    title: 'Who leads next?',
    ask: (state) => {
      const others = membersUp(state).filter((name) => name !== state.leader);
      return state.leader === null || others.length < 2
        ? undefined
        : { text: `Suppose that ${state.leader} stops responding. Which node becomes the leader?`, options: others };
    },
    todo: 'Kill the leader.',
    // The winner is known at this instant; the other nodes follow it a little later.
    answer(since, now, events, nameOf) {
      const won = events.find(({ kind, leader, node }) => kind === 'election.elected' && leader === node && nameOf(node) !== since.leader);
      if (won === undefined) return undefined;
      const [winner, summary] = [nameOf(won.node), `${now.setup?.election ?? 'the election'} ran among ${membersUp(now).length} nodes`];
      return {
        is: winner,
        because: `${winner} is the leader: ${summary}, and ${allowsAnyLeader(now.setup) ? 'the first candidate' : 'the running node with the highest id'} wins.`,
      };
    },
  },
  {
    title: 'How many lead?',
    ask: (state) =>
      state.leader === null || membersUp(state).length < 3
        ? undefined
        : { text: 'The network is partitioned in two. How many members will believe that they are the leader?', options: ['0', '1', '2', '3'] },
    todo: 'Partition the network, with the leader on one side.',
    answer(since, now) {
      const leading = now.nodes.filter(({ role, up, leader, name }) => role === 'member' && up && leader === name).map(({ name }) => name);
      if (leading.every((name) => name === since.leader)) return undefined;
      return { is: `${leading.length}`, because: `${leading.join(' and ')} ${leading.length === 1 ? 'acts as the leader' : 'act as leaders'}.` };
    },
  },
  {
    title: 'How many messages?',
    ask: (state) =>
      state.leader === null
        ? undefined
        : { text: 'How many messages will be delivered in the next election?', options: rangeLabels(messageLimits, '') },
    todo: 'Kill the leader, or make a node start an election.',
    answer: (since, { elections: { last } }) => {
      if (last === null || last.beganUs === since.elections.last?.beganUs) return undefined;
      return {
        is: rangeLabelOf(messageLimits, last.delivered, ''),
        because: `Delivered: ${last.delivered}. Expected in theory: ${formatLimits(last.expected)}.`,
      };
    },
  },
  {
    title: 'Who is inside next?',
    ask: (state) => (state.mutex === null ? undefined : { text: 'Which node enters the critical section next?', options: membersUp(state) }),
    todo: 'Wait.',
    answer: (_, __, events, nameOf) => {
      const entered = events.find(({ kind }) => kind === 'mutex.entered');
      return (
        entered && { is: nameOf(entered.node), because: `${nameOf(entered.node)} entered after waiting ${formatTimeSpan(Number(entered.waited))}.` }
      );
    },
  },
  {
    title: 'How far apart?',
    ask: (state) =>
      state.spreadUs === null
        ? undefined
        : { text: 'A clock jumps by half a second. How far apart are the clocks five seconds later?', options: rangeLabels(spreadLimits, ' ms') },
    todo: 'Make a clock jump: npx lockstep step kmc 500ms.',
    answer: (_, now, events) => {
      const jump = events.find(({ kind, fault }) => kind === 'clock.fault' && fault === 'step');
      const last = events.at(-1);
      if (jump === undefined || last === undefined || last.trueUs < jump.trueUs + 5e6 || now.spreadUs === null) return undefined;
      return { is: rangeLabelOf(spreadLimits, now.spreadUs / 1_000, ' ms'), because: `They are ${formatTimeSpan(now.spreadUs)} apart.` };
    },
  },
];

/** Throws if no question has this title. */
export function questionByTitle(title: string): Question {
  const found = questions.find((question) => question.title === title);
  if (found === undefined) throw new Error(`there is no question ${title}`);
  return found;
}
