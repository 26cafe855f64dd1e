/** Lessons on leaders: a crashed leader, a paused leader, split brain, and the majority votes that prevent it. */
import type { ConsoleEvent, StateView } from '../../console/protocol/live-frames.ts';
import { killCommand, partitionCommand, pauseCommand, restartCommand, switchCommand } from '../control/commands.ts';
import type { Bracket } from '../playback/focus.ts';
import { findAlgorithm } from '../text/algorithms.ts';
import { formatTermNumber, formatTimeSpan } from '../text/format.ts';
import { electionCluster } from './clusters.ts';
import {
  type EventStep,
  findEvent,
  findState,
  findWin,
  introduction,
  type Lesson,
  type LessonNode,
  labelsOf,
  type QuestionStep,
  type Roles,
  resultAt,
  type StepContext,
  termNumber,
} from './lesson.ts';

export const electionLesson = { minutes: 4, topic: 'election', experiment: electionCluster, startUs: 2_000_000 } as const;

/** Whether an elected node stays the leader even if a node with a higher id is up. In all other algorithms the highest node takes over. */
export const allowsAnyLeader = ({ setup }: Roles): boolean => findAlgorithm(setup.election)?.anyLeads === true;

/** With the default delays, the announcement of a winner arrives within this time. */
const announcementUs = 15_000;

/** In this time, messages that were just sent move far enough to be seen. */
const sendingUs = 6_000;

const runningMembers = ({ nodes }: StateView) => nodes.filter(({ role, up }) => role === 'member' && up);
const leadersIn = (state: StateView) => runningMembers(state).filter(({ name, leader }) => name === leader);
const allFollowOneLeader = (state: StateView, { members }: Roles): boolean =>
  state.leader !== null &&
  runningMembers(state).filter(({ leader, term }) => leader === state.leader && term === state.term).length >= members.length;

const isSettled = (state: StateView, roles: Roles): boolean =>
  allFollowOneLeader(state, roles) && (allowsAnyLeader(roles) || state.leader === roles.leader.name);

const findLeaderDown = (context: StepContext) => findState(context, (state) => runningMembers(state).every(({ id }) => id !== context.leader.id));

const leaderStep = introduction(
  ({ leader, members }) =>
    `${leader.label} is the leader. The ${members.length - 1} other members know that it is alive only from its heartbeats, which the diagram leaves out.`,
);

const successorQuestion = (fault: string): QuestionStep => ({
  ask: ({ leader, members }) => ({
    text: `Suppose that the leader, ${leader.label}, ${fault}. Which node leads next?`,
    options: members.map(({ label }) => label),
  }),
});

/** Marks the time before an event in which the leader was silent, on the lane of the event's node. */
const silenceOf = (leader: LessonNode, { node, trueUs }: ConsoleEvent, lengthUs: number): Bracket => ({
  node,
  fromUs: trueUs - lengthUs,
  toUs: trueUs,
  text: `${leader.name} silent for ${formatTimeSpan(lengthUs)}`,
});

const successorStep: EventStep = {
  preview: () => 'The other members react.',
  findResult(context) {
    const { leader, node } = context;
    const silentUs = findEvent(context, 'node.silent', leader)?.trueUs;
    return resultAt(
      findWin(context, leader),
      (e) => ({
        text: `${node(e.node).label} leads in term ${termNumber(e)}${silentUs === undefined ? '' : `. It won ${formatTimeSpan(e.trueUs - silentUs)} after ${leader.label} went silent`}. ${allowsAnyLeader(context) ? 'It was the first candidate' : 'It has the highest id of the nodes that answer'}.`,
        fromUs: findEvent(context, 'election.started')?.trueUs,
        answer: node(e.node).label,
        highlights: { brackets: silentUs === undefined ? [] : [silenceOf(leader, e, e.trueUs - silentUs)] },
      }),
      announcementUs,
    );
  },
};

/** A node that missed an election can choose the term number that the winner already has. */
function explainSharedTerm(context: StepContext, { term }: StateView): string {
  const win = findWin(context, context.leader);
  return win === undefined || `${termNumber(win)}` !== formatTermNumber(term)
    ? ''
    : ` It chose the term number ${termNumber(win)}, as ${context.node(win.node).label} did. If the numbers are equal, the higher id wins.`;
}

const leaderReturnsStep: EventStep = {
  preview: () => 'All members agree on one leader.',
  findResult: (context) =>
    resultAt(
      findState(context, (state) => isSettled(state, context)),
      ({ state }) =>
        state.leader === context.leader.name
          ? `${context.leader.label} has the highest id, so it takes over again, and all members follow it.${explainSharedTerm(context, state)}`
          : `${context.leader.label} follows ${context.node(state.leader).label}, which stays the leader regardless of ids.`,
    ),
};

export const leaderCrashLesson: Lesson = {
  ...electionLesson,
  name: 'leader',
  title: 'The leader crashes',
  assignment: 'bully',
  steps: [
    leaderStep,
    successorQuestion('crashes'),
    {
      preview: ({ leader }) => `${leader.label} is killed.`,
      commands: ({ leader }) => [killCommand(leader.name)],
      findResult: (context) =>
        resultAt(findLeaderDown(context), () => `${context.leader.label} has crashed. It sends no warning: its messages just stop.`),
    },
    {
      preview: () => 'A node detects the failure.',
      findResult(context) {
        const { leader, node } = context;
        const suspected = findEvent(context, 'heartbeat.suspected', undefined, (e) => e.peer === leader.id);
        if (suspected === undefined) return undefined;
        const brackets = suspected.why === 'unreachable' ? [] : [silenceOf(leader, suspected, Number(suspected.silent))];
        const why = suspected.why === 'unreachable' ? 'it cannot be reached' : `no message arrived for ${formatTimeSpan(Number(suspected.silent))}`;
        return resultAt(
          findEvent(context, 'election.started'),
          (e) => ({
            text: `${node(suspected.node).label} is the first to suspect ${leader.label}: ${why}. ${node(e.node).label} starts an election.`,
            fromUs: e.trueUs,
            highlights: { brackets },
          }),
          sendingUs,
        );
      },
    },
    successorStep,
    {
      preview: ({ leader }) => `${leader.label} is restarted.`,
      commands: ({ leader }) => [restartCommand(leader.name)],
      findResult: (context) =>
        resultAt(
          findEvent(context, 'node.started', context.leader),
          () => `${context.leader.label} is back. It remembers only the terms in which it was the leader.`,
        ),
    },
    leaderReturnsStep,
  ],
};

export const leaderPauseLesson: Lesson = {
  ...electionLesson,
  name: 'pause',
  title: 'A pause is not a crash',
  assignment: 'election',
  steps: [
    successorQuestion('is paused for five seconds'),
    {
      preview: ({ leader }) => `${leader.label} is paused for five seconds.`,
      commands: ({ leader }) => [pauseCommand(leader.name, '5s', true)],
      findResult: (context) =>
        resultAt(findLeaderDown(context), () => `${context.leader.label} is paused but alive. To the other nodes, this looks like a crash.`),
    },
    successorStep,
    {
      preview: ({ leader }) => `${leader.label} resumes.`,
      findResult: (context) =>
        resultAt(
          findEvent(context, 'heartbeat.stalled', context.leader),
          (e) => ({ text: `${context.leader.label} resumes. Only now can it learn of the election that it has missed.`, fromUs: e.trueUs }),
          sendingUs,
        ),
    },
    leaderReturnsStep,
  ],
};

/** The smaller side of the partition: the leader, and one more member if there are more than four. */
const minorityOf = ({ leader, second, members }: Roles): readonly LessonNode[] => (members.length > 4 ? [second, leader] : [leader]);

const isPartitioned = ({ faults }: StateView): boolean => faults.some(({ verb }) => verb === 'partition');

const leaderCounts = ['none', 'one', 'two'];
const partitionQuestion: QuestionStep = {
  ask: (roles) => ({
    text: `Suppose that a partition cuts ${labelsOf(minorityOf(roles))} off from the other nodes. How many leaders are there a few seconds later?`,
    options: leaderCounts,
  }),
};

const partitionStep: EventStep = {
  preview: () => 'The network is partitioned.',
  commands(roles) {
    const minority = minorityOf(roles).map(({ name }) => name);
    const majority = [...roles.members, ...roles.others].map(({ name }) => name).filter((name) => !minority.includes(name));
    return [partitionCommand([majority, minority], '10min', false)];
  },
  findResult: (context) =>
    resultAt(
      findState(context, isPartitioned),
      () => `${labelsOf(minorityOf(context))} cannot reach the other nodes. No node has crashed, but neither side can know that.`,
    ),
};

/** Waits for the leader of the larger side. `explain` adds what has become of the old leader. */
const largerSideStep = (explain: (roles: Roles, state: StateView) => string): EventStep => ({
  preview: () => 'The larger side reacts.',
  findResult(context) {
    const isOnLargerSide = ({ id }: { readonly id: number }): boolean => minorityOf(context).every((node) => node.id !== id);
    return resultAt(
      findState(context, (state) => leadersIn(state).some(isOnLargerSide)),
      ({ state }) => ({
        text: `The larger side suspects ${context.leader.label} and elects ${context.node(leadersIn(state).find(isOnLargerSide)?.id).label}. ${explain(context, state)}`,
        fromUs: findEvent(context, 'election.started')?.trueUs,
        answer: leaderCounts[leadersIn(state).length] ?? 'more',
      }),
      announcementUs,
    );
  },
});

const healStep: EventStep = {
  preview: () => 'The partition heals.',
  commands: () => [{ verb: 'heal', args: [], summary: 'The partition was healed' }],
  findResult: (context) =>
    resultAt(
      findState(context, (state) => isSettled(state, context) && !isPartitioned(state)),
      ({ state }) =>
        `The partition has healed, and all members follow ${context.node(state.leader).label} in term ${formatTermNumber(state.term)}. A leader steps down as soon as it sees a higher term.`,
    ),
};

export const splitBrainLesson: Lesson = {
  ...electionLesson,
  name: 'split',
  title: 'Split brain',
  assignment: 'bully',
  needs: ({ setup }) => (setup?.mode === 'safe' ? 'classic mode' : undefined),
  steps: [
    partitionQuestion,
    partitionStep,
    largerSideStep(({ leader }) => `${leader.label} still leads the smaller side. Both act correctly, given the messages that they receive.`),
    healStep,
  ],
};

export const majorityLesson: Lesson = {
  ...electionLesson,
  name: 'majority',
  title: 'Elections with a majority',
  minutes: 5,
  assignment: 'election',
  needs: ({ setup }) => (findAlgorithm(setup?.election)?.safe ? undefined : 'an election algorithm with a safe mode'),
  steps: [
    {
      preview: () => 'The cluster switches to safe mode.',
      commands: (roles) => [switchCommand({ mode: 'safe' }, roles)],
      findResult: (context) =>
        resultAt(
          findState(context, (state) => state.setup?.mode === 'safe' && allFollowOneLeader(state, context)),
          () =>
            `In safe mode, ${context.leader.label} needs the votes of ${Math.floor(context.members.length / 2) + 1} of the ${context.members.length} members. The votes are a lease: they expire unless they are renewed.`,
        ),
    },
    partitionQuestion,
    partitionStep,
    {
      preview: () => 'The smaller side reacts.',
      findResult: (context) =>
        resultAt(
          findEvent(context, 'election.stepped-down', context.leader),
          (e) => ({
            text: `${context.leader.label} cannot renew its votes, so it steps down by itself. For a moment there is no leader.`,
            fromUs: e.trueUs - 4 * sendingUs,
          }),
          sendingUs,
        ),
    },
    largerSideStep(({ leader, second }, state) => {
      // The label of a node that uses a lock may show that instead of its leader.
      const isUninformed = state.mutex === null && runningMembers(state).some((node) => node.id === second.id && node.leader === leader.name);
      return `The smaller side has no majority, so it has no leader.${isUninformed ? ` ${second.label} has not noticed that yet.` : ''}`;
    }),
    healStep,
    {
      preview: ({ setup }) => `The cluster returns to ${setup.mode} mode.`,
      commands: (roles) => [switchCommand({ mode: roles.setup.mode }, roles)],
      findResult: (context) =>
        resultAt(
          findState(context, (state) => state.setup?.mode === context.setup.mode && allFollowOneLeader(state, context)),
          () => `The cluster is back in ${context.setup.mode} mode. With majority votes there are never two leaders, but sometimes there is none.`,
        ),
    },
  ],
};
