/** The lesson on the ring election with a list. */

import { arrivalOf } from '../../../shared/monitor/journal/messages.ts';
import { arrowsOf } from '../../../shared/monitor/steps/arrows.ts';
import type { LessonNode, RingPicture } from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { electCommand, killCommand } from '../data/control/commands.ts';
import type { Message } from '../data/history/messages.ts';
import { textbookCluster } from './clusters.ts';
import { countMessages, electionLesson, findWin } from './elections.ts';
import { immediately, isDelivered, type Lesson, labelsOf, messagesOf, type Roles } from './lesson.ts';

const crashed = ['p6', 'p7', 'p8'];
/** It does not win, because many students expect that it must. */
const initiator = 'p2';

const ringOf = (
  { members }: Roles,
  down: readonly string[],
  leader: LessonNode | undefined,
  arrows: RingPicture['arrows'],
): RingPicture => ({
  kind: 'ring',
  nodes: members.map((node) => ({
    ...node,
    state: down.includes(node.name) ? 'down' : node.id === leader?.id ? 'leader' : undefined,
  })),
  arrows,
});

export const ringLesson: Lesson = {
  ...electionLesson,
  ...nameLesson('ring'),
  summary: 'A list of ids goes around the ring.',
  assignment: 'ring',
  experiment: textbookCluster(8, 'ring'),
  startUs: 500_000,
  parts: [
    immediately(2, (roles) => {
      const { members, leader, lowest, node } = roles;
      const links = members.map(
        ({ id }, i) => ({ from: id, to: (members[i + 1] ?? lowest).id, label: '', outcome: 'received' }) as const,
      );
      return [
        {
          rule: 'In the Ring algorithm, the nodes form a ring. Each node sends only to the next one, its successor.',
          text: `The nodes p1 to p${members.length} have ids 1 to ${members.length}. The running node with the highest id must lead: here ${leader.label}.`,
          picture: ringOf(roles, [], leader, links),
        },
        {
          text: `Suppose that ${labelsOf(crashed.map(node))} crash, and only ${initiator} notices. Which node becomes the leader?`,
          options: ['p1', initiator, 'p5', 'p8'],
          picture: ringOf(roles, crashed, undefined, []),
        },
      ];
    }),
    {
      commands: () => [...crashed.map(killCommand), electCommand(initiator)],
      stepCount: 7,
      explain(context) {
        const { node } = context;
        const elections = messagesOf(context, 'ring', 'request');
        const lap = elections.filter(isDelivered);
        const announcements = messagesOf(context, 'ring', 'announcement').filter(isDelivered);
        const win = findWin(context);
        const first = lap[0];
        const last = announcements.at(-1);
        if (win === undefined || first === undefined || last === undefined) return undefined;
        const starter = node(first.from);
        const winner = node(win.node);
        /** Each node that has passed the message on has added its id. */
        const listIn = (message: Pick<Message, 'sentUs'>): string =>
          [...new Set(elections.filter(({ sentUs }) => sentUs <= message.sentUs).map(({ from }) => from))].join(', ');
        const lost = elections.filter((message) => !isDelivered(message));
        const beforeGap = lap.filter(({ sentUs }) => sentUs < Number(lost[0]?.sentUs));
        const overGap = lap[beforeGap.length] ?? first;
        const lists = (messages: readonly Message[]) =>
          arrowsOf(messages, (message) => `[${listIn(message)}]`).map((arrow, i) => ({
            ...arrow,
            // The arrow across the ring has no space for the name.
            label: messages[i] === overGap ? arrow.label : `ELECTION ${arrow.label}`,
            shortLabel: arrow.label,
          }));
        const faint = (arrows: RingPicture['arrows']) => arrows.map((arrow) => ({ ...arrow, isFaint: true }));
        const list = listIn(lap.at(-1) ?? first);
        const steps = [
          {
            rule: 'A node that notices that the leader is down sends ELECTION to its successor. The message holds a list with its own id.',
            text: `${starter.label} starts the election with the list [${listIn(first)}].`,
            picture: ringOf(context, crashed, undefined, lists(elections.slice(0, 1))),
          },
          {
            rule: 'Each node adds its own id to the list and passes ELECTION on.',
            text: `The list grows by one id at each node. It reaches ${node(overGap.from).label} as [${listIn(beforeGap.at(-1) ?? first)}].`,
            picture: ringOf(context, crashed, undefined, [...faint(lists([first])), ...lists(beforeGap.slice(1))]),
          },
          {
            rule: 'If the successor is down, the sender skips it and tries the next node.',
            text: `${labelsOf(lost.map(({ to }) => node(to)))} do not answer, so the message goes to ${node(overGap.to).label}.`,
            picture: ringOf(context, crashed, undefined, [
              ...faint(lists(beforeGap)),
              ...arrowsOf(lost, () => ''),
              ...lists([overGap]),
            ]),
          },
          {
            rule: 'When ELECTION returns to the node that started it, the highest id in the list wins.',
            text: `${starter.label} finds its own id in the list, so the list has every running node. The winner need not be the initiator.`,
            picture: ringOf(context, crashed, winner, [...faint(lists(lap.slice(0, -1))), ...lists(lap.slice(-1))]),
            working: [`max(${list}) = ${winner.id}`],
            answer: winner.label,
          },
          {
            rule: 'The initiator sends COORDINATOR, with the winner’s id, once around the ring.',
            text: 'How many messages are delivered in the whole election?',
            options: ['5', '9', '10', '16'],
          },
          {
            text: `Each node notes that ${winner.label} is the leader and passes the message on. It stops when it is back at ${node(last.to).label}.`,
            picture: ringOf(
              context,
              crashed,
              winner,
              arrowsOf(announcements, () => `COORDINATOR ${winner.id}`),
            ),
          },
          {
            text: `The election is over. It took two laps: two messages for each of the ${lap.length} running nodes.`,
            working: [countMessages([...lap, ...announcements])],
            answer: `${lap.length + announcements.length}`,
          },
        ];
        return { atUs: arrivalOf(last), steps };
      },
    },
  ],
};
