/** Lessons that count the messages of an election: Bully and Ring as in the lab sheet, and the worst case of the running algorithm. */
import { electCommand, killCommand } from '../control/commands.ts';
import type { Message } from '../history/messages.ts';
import type { TimeSpan } from '../playback/viewport.ts';
import { findAlgorithm } from '../text/algorithms.ts';
import { formatLimits } from '../text/format.ts';
import { textbookCluster } from './clusters.ts';
import { allowsAnyLeader, electionLesson } from './elections.ts';
import {
  deliveredOf,
  type EventStep,
  findEvent,
  findState,
  findWin,
  introduction,
  type Lesson,
  type LessonNode,
  labelsOf,
  type Roles,
  resultAt,
  type StepResult,
} from './lesson.ts';

/** The time from the first sending to the last arrival. */
const spanOf = (messages: readonly Message[]): TimeSpan => ({
  fromUs: Math.min(...messages.map(({ sentUs }) => sentUs)),
  toUs: Math.max(...messages.map(({ sentUs, delayUs }) => sentUs + delayUs)),
});

/** The result that shows and numbers exactly these messages. */
function resultOver(messages: readonly Message[], text: string, answer?: string): StepResult | undefined {
  if (messages.length === 0) return undefined;
  const { fromUs, toUs } = spanOf(messages);
  const numbered = messages.toSorted((a, b) => a.sentUs - b.sentUs);
  return { fromUs, atUs: toUs, text, highlights: { numbered }, ...(answer !== undefined && { answer }) };
}

const crashStep = (names: readonly string[]): EventStep => ({
  preview: () => 'The leader crashes.',
  commands: () => names.map(killCommand),
  findResult: (context) =>
    resultAt(
      findState(context, ({ nodes }) => nodes.every(({ name, up }) => up !== names.includes(name))),
      () => `${labelsOf(names.map(context.node))} ${names.length === 1 ? 'has' : 'have'} crashed. In this lesson only p5 will notice.`,
    ),
});

export const bullyLesson: Lesson = {
  ...electionLesson,
  name: 'bully',
  title: 'Bully: the highest node crashes',
  assignment: 'bully',
  experiment: textbookCluster(10, 'bully'),
  startUs: 500_000,
  needs: () => 'ten nodes, of which only one notices a crash',
  steps: [
    introduction(({ leader }) => `The nodes p1 to p10 have the ids 1 to 10. ${leader.label} has the highest id, so it is the leader.`),
    crashStep(['p10']),
    {
      ask: () => ({
        text: 'p5 starts an election. How many messages are delivered until all know the new leader?',
        options: ['9', '14', '28', '45'],
      }),
    },
    {
      preview: () => 'p5 starts an election.',
      commands: () => [electCommand('p5')],
      findResult(context) {
        const sent = deliveredOf(context, 'bully', 'request').filter(({ from }) => from === 5);
        return resultOver(
          sent,
          `p5 sends ELECTION to every higher id, and ${sent.length} of them arrive. The one to p10 is lost, so it ends in a circle.`,
        );
      },
    },
    {
      preview: () => 'The higher nodes answer.',
      findResult(context) {
        const answers = deliveredOf(context, 'bully', 'reply').filter(({ to }) => to === 5);
        return resultOver(answers, `p6 to p9 answer p5 with ${answers.length} OK messages. So p5 knows that it will not be the leader.`);
      },
    },
    {
      preview: () => 'The higher nodes start their own elections.',
      findResult(context) {
        const sent = deliveredOf(context, 'bully', 'request').filter(({ from }) => from !== 5);
        return resultOver(sent, `At the same time, each of them starts its own election: ${sent.length} more ELECTION messages arrive.`);
      },
    },
    {
      preview: () => 'The higher nodes answer again.',
      findResult(context) {
        const answers = deliveredOf(context, 'bully', 'reply').filter(({ to }) => to !== 5);
        return resultOver(answers, `Each of those gets an OK too: ${answers.length} more messages. Only p9 gets no answer, because p10 is down.`);
      },
    },
    {
      preview: () => 'A timeout expires.',
      findResult(context) {
        const sent = deliveredOf(context, 'bully', 'announcement');
        return resultOver(
          sent,
          `After its timeout, ${context.node(sent[0]?.from).label} is the leader. It sends COORDINATOR: ${sent.length} arrive.`,
        );
      },
    },
    {
      preview: () => 'All messages are counted.',
      findResult(context) {
        const election = deliveredOf(context, 'bully', 'request');
        const ok = deliveredOf(context, 'bully', 'reply');
        const coordinator = deliveredOf(context, 'bully', 'announcement');
        const all = [...election, ...ok, ...coordinator];
        const result = resultOver(
          all,
          `The earlier steps add up to ${election.length} ELECTION + ${ok.length} OK + ${coordinator.length} COORDINATOR = ${all.length} messages. The higher the initiator, the fewer messages are needed.`,
          `${all.length}`,
        );
        // The timeout takes most of this span, so the arrows are too close together for numbers.
        const brackets = [
          { node: 4, ...spanOf([...election, ...ok]), text: `${election.length} ELECTION + ${ok.length} OK` },
          { node: 9, ...spanOf(coordinator), text: `${coordinator.length} COORDINATOR` },
        ];
        return result && { ...result, highlights: { brackets } };
      },
    },
  ],
};

export const ringLesson: Lesson = {
  ...electionLesson,
  name: 'ring',
  title: 'Ring: three nodes crash',
  assignment: 'ring',
  experiment: textbookCluster(8, 'ring'),
  startUs: 500_000,
  needs: () => 'a ring of eight nodes, of which only one notices a crash',
  steps: [
    introduction(
      ({ leader }) => `The nodes p1 to p8 have the ids 1 to 8 and form a ring. Each sends only to the next. ${leader.label} is the leader.`,
    ),
    crashStep(['p6', 'p7', 'p8']),
    { ask: () => ({ text: 'p5 starts an election. Which node becomes the leader?', options: ['p1', 'p4', 'p5', 'p8'] }) },
    {
      preview: () => 'p5 starts an election.',
      commands: () => [electCommand('p5')],
      findResult(context) {
        const first = deliveredOf(context, 'ring', 'request').slice(0, 1);
        const result = resultOver(
          first,
          'p5 sends ELECTION with a list that holds its own id. p6, p7 and p8 are down, so it skips them and reaches p1.',
        );
        return result && { ...result, fromUs: findEvent(context, 'election.started')?.trueUs, highlights: {} };
      },
    },
    {
      preview: () => 'The list goes round the ring.',
      findResult(context) {
        const lap = deliveredOf(context, 'ring', 'request');
        const winner = context.node(findWin(context)?.node).label;
        return resultOver(
          lap,
          `Each node adds its id. After ${lap.length} arrows the list is back: ${lap.map(({ from }) => context.node(from).name).join(', ')}. The highest id on it wins, so ${winner} is the leader.`,
          winner,
        );
      },
    },
    { ask: () => ({ text: 'The other nodes do not know the winner yet. How many messages are delivered in all?', options: ['5', '9', '10', '16'] }) },
    {
      preview: () => 'The winner is announced.',
      findResult(context) {
        const [first, second] = [deliveredOf(context, 'ring', 'request'), deliveredOf(context, 'ring', 'announcement')];
        const all = [...first, ...second];
        return resultOver(
          all,
          `A second lap announces the leader. Lost messages end in a circle and do not count: ${first.length} ELECTION + ${second.length} COORDINATOR = ${all.length} messages, two for each running node.`,
          `${all.length}`,
        );
      },
    },
  ],
};

/** The worst cases assume a ring in ascending order of id. */
function initiatorsOf({ setup, lowest, second, members }: Roles): readonly LessonNode[] {
  const calls = findAlgorithm(setup.election)?.worst?.calls;
  return calls === 'all' ? members : [calls === 'second' ? second : lowest];
}
const describeStart = (roles: Roles): string =>
  `${initiatorsOf(roles).length === 1 ? `${labelsOf(initiatorsOf(roles))} starts` : 'All members start'} an election`;

const messageRanges = [
  [6, 'up to 6'],
  [12, '7 to 12'],
  [24, '13 to 24'],
  [Number.POSITIVE_INFINITY, 'more than 24'],
] as const;

export const worstCaseLesson: Lesson = {
  ...electionLesson,
  name: 'worst',
  title: 'The worst case of an election',
  minutes: 2,
  assignment: 'election',
  keeps: 'election',
  // The monitor would count an earlier election as part of the one at start-up.
  startUs: 4_000_000,
  steps: [
    {
      ask: (roles) => ({
        text: `${describeStart(roles)}: the worst case of ${roles.setup.election} with ${roles.members.length} members. How many messages are delivered?`,
        options: messageRanges.map(([, label]) => label),
      }),
    },
    {
      preview: (roles) => `${describeStart(roles)}.`,
      commands: (roles) => initiatorsOf(roles).map(({ name }) => electCommand(name)),
      findResult(context) {
        const started = findEvent(context, 'election.started');
        return allowsAnyLeader(context)
          ? resultAt(started, (e) => `${context.node(e.node).label} becomes a candidate, although ${context.leader.label} is the leader.`)
          : resultAt(findWin(context), (e) => ({
              text: `${describeStart(context)}, and ${context.node(e.node).label} wins.`,
              fromUs: started?.trueUs,
            }));
      },
    },
    {
      preview: () => 'All messages are counted.',
      findResult(context) {
        const startedUs = findEvent(context, 'election.started')?.trueUs ?? Number.POSITIVE_INFINITY;
        const { setup, members } = context;
        const algorithm = findAlgorithm(setup.election);
        // Every election has ended by this time, and the snapshots have counted it.
        const elections = findState(context, (_, atUs) => atUs > startedUs + 2e6)?.state.elections;
        if (elections === undefined) return undefined;
        // The snapshots omit an election that the running leader has stopped.
        const last = elections.last !== null && elections.last.beganUs + elections.last.durationUs >= startedUs ? elections.last : undefined;
        const endUs = last === undefined ? startedUs + 2e6 : last.beganUs + last.durationUs + 100_000;
        const messages = deliveredOf(context, setup.election).filter(({ sentUs }) => sentUs < endUs);
        const count = last?.delivered ?? messages.length;
        return resultOver(
          messages,
          `${count} messages were delivered. For n = ${members.length} members, the worst case is ${algorithm?.worst?.form} = ${algorithm?.worst?.messages[members.length - 1]} messages.${last === undefined ? '' : ` Theory allows ${formatLimits(last.expected)} for this election, depending on the timing.`}`,
          messageRanges.find(([max]) => count <= max)?.[1],
        );
      },
    },
  ],
};
