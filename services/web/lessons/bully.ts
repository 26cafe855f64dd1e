/**
 * Lessons on the Bully algorithm: in a cluster with heartbeats, and as in the lab sheet, where only one node notices
 * the crash. The rules have the numbers of docs/3-elections.md.
 */

import type { Purpose } from '../../../shared/core/descriptor.ts';
import type { Election, RecordedMessage as Message } from '../../../shared/monitor/facts/episodes.ts';
import { arrivalOf } from '../../../shared/monitor/journal/messages.ts';
import { purposeOf } from '../../../shared/monitor/sentences/algorithms.ts';
import { arrowOf } from '../../../shared/monitor/steps/arrows.ts';
import {
  barOf,
  diagramOf,
  type Layer,
  type LessonNode,
  markAt,
  withoutNames,
} from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { electCommand, killCommand, restartCommand } from '../data/control/commands.ts';
import { textbookCluster } from './clusters.ts';
import { countMessages, electionLesson, successorQuestion, suspicionOf } from './elections.ts';
import {
  type Context,
  type Explanation,
  formatWait,
  immediately,
  isDelivered,
  type Lesson,
  type LessonStep,
  labelsOf,
  type Part,
  type Roles,
} from './lesson.ts';

const leaderStep = ({ leader, members }: Roles): LessonStep => ({
  text: `In the Bully algorithm, the running node with the highest id is the leader: here ${leader.label}. Each line is one node, and time runs from left to right.`,
  picture: diagramOf(members, { bars: [barOf('leads', leader.id, 'leader', 0)] }),
});

const crashOf = ({ leader }: Roles): Layer => ({ bars: [barOf('down', leader.id, 'crashed', 0)] });

const sentFor = ({ messages }: Election, purpose: Purpose): readonly Message[] =>
  messages.filter(({ kind }) => purposeOf(kind) === purpose);
const arrowsOf = ({ absences }: Election, messages: readonly Message[]) =>
  messages.map((one) => arrowOf(one, absences));

interface ExplainedElection extends Explanation {
  readonly episode: Election;
  /** The lowest node that sent ELECTION. The steps follow this node. */
  readonly starter: LessonNode;
  readonly layers: readonly Layer[];
}

/** Explains the election after the leader's crash, in five steps. */
function explainElection(context: Context): ExplainedElection | undefined {
  const { leader, members, node } = context;
  const episode = context.elections.find(({ wins }) => wins.length > 0);
  const win = episode?.wins[0];
  if (episode === undefined || win === undefined) return undefined;
  const elections = sentFor(episode, 'request').filter(({ sentUs }) => sentUs < win.trueUs);
  const oks = sentFor(episode, 'reply').filter(({ sentUs }) => sentUs < win.trueUs);
  const coordinators = sentFor(episode, 'announcement').filter(({ from }) => from === win.node);
  const nodesOf = (ids: readonly number[]): readonly LessonNode[] => members.filter(({ id }) => ids.includes(id));
  const [starter = node(win.node), ...followers] = nodesOf(elections.map(({ from }) => from));
  const winner = node(win.node);
  const asked = elections.filter(({ from }) => from === starter.id);
  const answers = oks.filter(({ to }) => to === starter.id);
  const losers = nodesOf(oks.map(({ to }) => to));
  const firstOkUs = (id: number): number => Math.min(...oks.filter(({ to }) => to === id).map(arrivalOf));
  const wasAsked = ({ id }: LessonNode): boolean =>
    elections.some(
      (asking) => asking.to === id && elections.every(({ from, sentUs }) => from !== id || sentUs >= arrivalOf(asking)),
    );
  const earlyNote = followers.some(wasAsked)
    ? ''
    : ' Each has noticed the crash too, and starts before any ELECTION reaches it.';
  const waitedUs = win.trueUs - (episode.starts.find((start) => start.node === winner.id)?.atUs ?? win.trueUs);
  const without = (all: readonly Message[], some: readonly Message[]) =>
    arrowsOf(
      episode,
      all.filter((message) => !some.includes(message)),
    );
  const layers: readonly Layer[] = [
    { ...crashOf(context), arrows: arrowsOf(episode, asked) },
    { arrows: arrowsOf(episode, answers) },
    { arrows: [...without(elections, asked), ...without(oks, answers)] },
    {
      marks: [markAt(winner.id, win.trueUs, `no OK in ${formatWait(waitedUs)}`, 'wait')],
      bars: [barOf('leads', winner.id, 'leader', win.trueUs)],
      arrows: arrowsOf(episode, coordinators),
    },
    { marks: losers.map(({ id }) => markAt(id, firstOkUs(id), 'waits')) },
  ];
  const higherIds = (messages: readonly Message[], end: 'from' | 'to'): readonly string[] => [
    `ids ${nodesOf(messages.map((message) => message[end]))
      .map(({ id }) => id)
      .join(', ')} > id ${starter.id}`,
  ];
  const steps: readonly LessonStep[] = [
    {
      rule: 'A node that notices that the leader is down sends ELECTION to every node with a higher id.',
      text: `${starter.label} starts an election. ${leader.label} has crashed, so the message to it is lost.`,
      working: higherIds(asked, 'to'),
    },
    {
      rule: 'A node that receives ELECTION answers OK. It then starts its own election, unless it has already done so.',
      text: `${starter.label} gets OK from ${labelsOf(nodesOf(answers.map(({ from }) => from)))}. OK means “I am running, and I will take over”.`,
      working: higherIds(answers, 'from'),
    },
    {
      text: `The same two rules apply to ${labelsOf(followers)}.${earlyNote}`,
    },
    {
      rule: 'A node that gets no OK before its timeout has won. It sends COORDINATOR to all other nodes.',
      text: `${winner.label} waits ${formatWait(waitedUs)}, and no higher node answers. ${coordinators.filter(isDelivered).length} nodes receive its COORDINATOR and follow it.`,
      answer: winner.label,
    },
    {
      rule: 'A node that gets an OK waits for COORDINATOR. If none arrives in time, it starts again.',
      text: `${labelsOf(losers)} got an OK and could not win.`,
    },
  ];
  const pictureOf = (step: number) =>
    diagramOf(members, ...layers.slice(0, step).map(withoutNames), layers[step] ?? {});
  return {
    atUs: win.trueUs,
    episode,
    starter,
    layers,
    steps: steps.map((step, i) => ({ ...step, picture: pictureOf(i) })),
  };
}

const returnPart: Part = {
  commands: ({ leader }) => [restartCommand(leader.name)],
  stepCount: 1,
  explain(context) {
    const { leader, members, node, before } = context;
    const episode = context.elections.find(({ winners }) => winners.includes(leader.id));
    const startedUs = episode?.absences.findLast((absence) => absence.node === leader.id)?.toUs;
    const win = episode?.wins.find((one) => one.node === leader.id);
    if (episode === undefined || startedUs == null || win === undefined) return undefined;
    const successor = node(before?.leader);
    const coordinators = sentFor(episode, 'announcement').filter(({ from }) => from === leader.id);
    const deposedUs = episode.leaders.findLast((period) => period.node === successor.id)?.toUs ?? undefined;
    const step = {
      rule: 'A node that comes back holds an election. If it has the highest id, it wins at once.',
      text: `${leader.label} has no higher node to ask. It sends COORDINATOR and takes over from ${successor.label}.`,
      picture: diagramOf(members, {
        arrows: arrowsOf(episode, coordinators),
        // The restart and the win may have the same time.
        marks: [markAt(leader.id, startedUs - 1, 'restarts')],
        bars: [
          barOf('down', leader.id, '', 0, startedUs - 1),
          barOf('leads', successor.id, '', 0, deposedUs),
          barOf('leads', leader.id, 'leader', win.trueUs),
        ],
      }),
      working: [`id ${leader.id} > id ${successor.id}`],
    };
    return { atUs: win.trueUs, steps: [step] };
  },
};

export const leaderCrashLesson: Lesson = {
  ...electionLesson,
  ...nameLesson('leader'),
  summary: 'ELECTION, OK and COORDINATOR, one rule at a time.',
  assignment: 'bully',
  parts: [
    immediately(2, (roles) => [leaderStep(roles), successorQuestion(roles, 'crashes')]),
    {
      commands: ({ leader }) => [killCommand(leader.name)],
      stepCount: 6,
      explain(context) {
        const election = explainElection(context);
        const suspicion = suspicionOf(context, election?.starter);
        if (suspicion === undefined || election === undefined) return undefined;
        const step = {
          text: `${context.leader.label} crashes without warning, and its heartbeats stop. ${suspicion.text}`,
          picture: diagramOf(context.members, crashOf(context), suspicion.layer),
        };
        return { atUs: election.atUs, steps: [step, ...election.steps] };
      },
    },
    returnPart,
  ],
};

export const bullyLesson: Lesson = {
  ...electionLesson,
  ...nameLesson('bully'),
  summary: 'The lab sheet’s exercise, with ten nodes.',
  assignment: 'bully',
  experiment: textbookCluster(10, 'bully'),
  startUs: 500_000,
  parts: [
    immediately(1, (roles) => [leaderStep(roles)]),
    {
      commands: ({ leader }) => [killCommand(leader.name), electCommand('p5')],
      stepCount: 7,
      explain(context) {
        const election = explainElection(context);
        if (election === undefined) return undefined;
        const delivered = election.episode.messages.filter(isDelivered);
        const count = {
          text: 'The election is over. These messages were delivered. The lower the initiator’s id, the more messages are needed.',
          picture: diagramOf(context.members, {
            bars: election.layers.flatMap(({ bars = [] }) => bars),
            arrows: arrowsOf(election.episode, delivered),
          }),
          working: [countMessages(delivered)],
          answer: `${delivered.length}`,
        };
        const question = {
          text: 'Each of p6 to p9 now asks the nodes above it, and each running one answers. The winner then tells all other nodes. How many messages are delivered in the whole election?',
          options: ['16', '20', '28', '45'],
        };
        // This lesson's question is about the count, not about the winner.
        const steps = election.steps.map(({ answer, ...step }) => step);
        return { atUs: election.atUs, steps: [...steps.toSpliced(2, 0, question), count] };
      },
    },
  ],
};
