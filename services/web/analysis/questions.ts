/**
 * Questions to a class before something happens, and their answers, which the cluster itself gives: who says beforehand what he expects
 * looks more closely. No answer is written down anywhere.
 */

import type { ConsoleEvent, StateView } from '../../console/protocol/live-frames.ts';
import { algorithm } from '../text/algorithms.ts';
import { allowed, span } from '../text/format.ts';

export interface Question {
  readonly title: string;
  /** What is asked of a cluster as it is, and what may be answered; `undefined` where it cannot be asked now. */
  ask(state: StateView): { readonly text: string; readonly options: readonly string[] } | undefined;
  /** What has to be done for the answer, if anything. */
  readonly todo: string;
  /** What came out, once it has: `is` is one of the options. `since` was the state when it was asked, `told` are the events from then on. */
  answer(since: StateView, now: StateView, told: readonly ConsoleEvent[], nameOf: (id: unknown) => string): Outcome | undefined;
}

export interface Outcome {
  readonly is: string;
  readonly because: string;
}

const membersUp = ({ nodes }: StateView): readonly string[] => nodes.filter(({ role, up }) => role === 'member' && up).map(({ name }) => name);

/** The first of some ranges that a number is not above. */
const within = (limits: readonly number[], value: number, unit: string): string => {
  const limit = limits.find((most) => value <= most);
  return limit === undefined ? `more than ${limits.at(-1)}${unit}` : `up to ${limit}${unit}`;
};
const ranges = (limits: readonly number[], unit: string): readonly string[] => [
  ...limits.map((most) => `up to ${most}${unit}`),
  `more than ${limits.at(-1)}${unit}`,
];
const messageLimits = [3, 6, 12, 24];
const spreadLimits = [1, 5, 20, 100];

/** Whether the node that was elected leads on, also where a higher one is there; in all other elections the highest takes over. */
export const leadsOn = (setup: { readonly election: string } | null): boolean => algorithm(setup?.election)?.anyLeads === true;

export const questions: readonly Question[] = [
  {
    title: 'Who leads next?',
    ask: (state) => {
      const others = membersUp(state).filter((name) => name !== state.leader);
      return state.leader === null || others.length < 2
        ? undefined
        : { text: `Suppose that ${state.leader} is not heard any more. Who leads next?`, options: others };
    },
    todo: 'Kill the leader.',
    // The one who wins is known at that instant, and followed by everybody a little later.
    answer(since, now, told, nameOf) {
      const won = told.find(({ kind, leader, node }) => kind === 'election.elected' && leader === node && nameOf(node) !== since.leader);
      if (won === undefined) return undefined;
      const [winner, runs] = [nameOf(won.node), `${now.setup?.election ?? 'the election'} was run among ${membersUp(now).length}`];
      return {
        is: winner,
        because: `${winner} leads: ${runs}, and ${leadsOn(now.setup) ? 'the node that stands first' : 'the highest who lives'} wins.`,
      };
    },
  },
  {
    title: 'How many lead?',
    ask: (state) =>
      state.leader === null || membersUp(state).length < 3
        ? undefined
        : { text: 'The network is cut in two. How many members will believe that they lead?', options: ['0', '1', '2', '3'] },
    todo: 'Cut the network, with the leader on one side.',
    answer(since, now) {
      const leading = now.nodes.filter(({ role, up, leader, name }) => role === 'member' && up && leader === name).map(({ name }) => name);
      if (leading.every((name) => name === since.leader)) return undefined;
      return { is: `${leading.length}`, because: `${leading.join(' and ')} ${leading.length === 1 ? 'does' : 'do'}.` };
    },
  },
  {
    title: 'How many messages?',
    ask: (state) =>
      state.leader === null
        ? undefined
        : { text: 'How many messages does the next election take, all that arrive?', options: ranges(messageLimits, '') },
    todo: 'Kill the leader, or have a node call an election.',
    answer: (since, { elections: { last } }) => {
      if (last === null || last.beganUs === since.elections.last?.beganUs) return undefined;
      return { is: within(messageLimits, last.delivered, ''), because: `${last.delivered} arrived. In theory ${allowed(last.expected)}.` };
    },
  },
  {
    title: 'Who is inside next?',
    ask: (state) => (state.mutex === null ? undefined : { text: 'Who enters the critical section next?', options: membersUp(state) }),
    todo: 'Wait.',
    answer: (_, __, told, nameOf) => {
      const entered = told.find(({ kind }) => kind === 'mutex.entered');
      return entered && { is: nameOf(entered.node), because: `${nameOf(entered.node)} entered, after ${span(Number(entered.waited))}.` };
    },
  },
  {
    title: 'How far apart?',
    ask: (state) =>
      state.spreadUs === null
        ? undefined
        : { text: 'A clock jumps by half a second. How far are the clocks apart five seconds later?', options: ranges(spreadLimits, ' ms') },
    todo: 'Have a clock jump: npx lockstep step kmc 500ms.',
    answer: (_, now, told) => {
      const jump = told.find(({ kind, fault }) => kind === 'clock.fault' && fault === 'step');
      const last = told.at(-1);
      if (jump === undefined || last === undefined || last.trueUs < jump.trueUs + 5e6 || now.spreadUs === null) return undefined;
      return { is: within(spreadLimits, now.spreadUs / 1_000, ' ms'), because: `They are ${span(now.spreadUs)} apart.` };
    },
  },
];

/** The question of this title. */
export function named(title: string): Question {
  const found = questions.find((question) => question.title === title);
  if (found === undefined) throw new Error(`there is no question ${title}`);
  return found;
}
