/** The lesson on Ricart and Agrawala's lock: one request, two requests at once, and a crash. */

import { arrivalOf } from '../../../shared/monitor/journal/messages.ts';
import { arrowsOf } from '../../../shared/monitor/steps/arrows.ts';
import { barOf, diagramOf, type Layer, markAt, withoutNames } from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { enterCommand, killCommand } from '../data/control/commands.ts';
import type { Message } from '../data/history/messages.ts';
import {
  type Context,
  findEvent,
  immediately,
  isDelivered,
  type Lesson,
  type LessonStep,
  labelsOf,
  messagesOf,
} from './lesson.ts';
import { entriesOf, insideBar, type LockUse, lockLesson } from './locks.ts';

const algorithm = 'ricart-agrawala';

type Request = Pick<LockUse, 'node' | 'timestamp' | 'requestedUs'>;

const stampOf = ({ timestamp, node }: Request): string => `(${timestamp},\u00a0${node})`;

/** The first REQUEST of an entry to each other member, and their replies. */
function exchangeOf(
  context: Context,
  { node, requestedUs }: Request,
): { readonly requests: readonly Message[]; readonly replies: readonly Message[] } {
  const requests = context.members.flatMap(
    ({ id }) =>
      messagesOf(context, algorithm, 'request').find(
        (m) => m.from === node && m.to === id && m.sentUs >= requestedUs,
      ) ?? [],
  );
  const delivered = messagesOf(context, algorithm, 'reply').filter(isDelivered);
  const replies = requests.flatMap(
    ({ to, sentUs }) => delivered.find((m) => m.from === to && m.to === node && m.sentUs > sentUs) ?? [],
  );
  return { requests, replies };
}

const requestArrows = (context: Context, request: Request) =>
  arrowsOf(exchangeOf(context, request).requests, () => `REQUEST ${stampOf(request)}`);

function describeEntry(context: Context, entry: LockUse): readonly LessonStep[] {
  const { members, node } = context;
  const { requests, replies } = exchangeOf(context, entry);
  const { label } = node(entry.node);
  const asks = { arrows: requestArrows(context, entry) };
  const answers = { arrows: arrowsOf(replies) };
  return [
    {
      rule: 'A node that wants to enter sends REQUEST (timestamp, id) to every other node.',
      text: `The timestamp is the node’s Lamport clock, a counter that grows with every event. For ${label} it is ${entry.timestamp}.`,
      picture: diagramOf(members, asks),
    },
    {
      rule: 'A node that does not want to enter sends REPLY at once.',
      text: `REPLY means “you have my permission”. All ${replies.length} other nodes give it at once.`,
      picture: diagramOf(members, withoutNames(asks), answers),
    },
    {
      rule: 'A node enters the critical section when it has a REPLY from every other node.',
      text: `${label} has ${replies.length} of ${requests.length} replies and enters. With n nodes, an entry takes 2 × (n − 1) messages.`,
      picture: diagramOf(members, withoutNames(asks), { ...answers, bars: [insideBar(entry)] }),
      working: [`${requests.length} REQUEST + ${replies.length} REPLY = ${requests.length + replies.length} messages`],
      answer: `${requests.length + replies.length}`,
    },
  ];
}

/** `first` has the earlier request, and defers its reply to `next`. */
function describeConflict(context: Context, first: LockUse, next: LockUse): readonly LessonStep[] | undefined {
  const winner = context.node(first.node);
  const loser = context.node(next.node);
  const between = (entry: LockUse, other: LockUse): readonly (Message | undefined)[] => {
    const { requests, replies } = exchangeOf(context, entry);
    return [requests.find(({ to }) => to === other.node), replies.find(({ from }) => from === other.node)];
  };
  const [winning, prompt] = between(first, next);
  const [losing, deferred] = between(next, first);
  if (!winning || !prompt || !losing || !deferred) return undefined;
  const lanes = context.members.filter(({ id }) => id === winner.id || id === loser.id);
  // The two arrows cross, so their names are at the senders.
  const asks = {
    arrows: arrowsOf([winning, losing], () => ''),
    marks: [
      markAt(winner.id, winning.sentUs, `REQUEST ${stampOf(first)}`),
      markAt(loser.id, losing.sentUs, `REQUEST ${stampOf(next)}`),
    ],
  };
  const yields: Layer = { arrows: arrowsOf([prompt]) };
  const defers = { marks: [markAt(winner.id, arrivalOf(losing), 'defers')] };
  const working = [`${stampOf(first)} < ${stampOf(next)}`];
  return [
    {
      rule: 'A node that also wants to enter sends REPLY at once if the other request is earlier: it has the smaller timestamp or, on a tie, the smaller id.',
      text: `${labelsOf(lanes)} both want to enter. The other nodes reply at once and are not shown. Which of the two enters first?`,
      options: lanes.map(({ label }) => label),
      picture: diagramOf(lanes, asks),
    },
    {
      text: `${loser.label} compares the request ${stampOf(first)} with its own, ${stampOf(next)}. Its own is later, so it replies.`,
      picture: diagramOf(lanes, asks, yields),
      working,
      answer: winner.label,
    },
    {
      rule: 'A node defers its REPLY if its own request is earlier, or if it is in the critical section.',
      text: `${winner.label} keeps the request ${stampOf(next)} in a queue and enters. ${loser.label} is missing one REPLY, so it waits.`,
      picture: diagramOf(lanes, asks, yields, { ...defers, bars: [insideBar(first)] }),
      working,
    },
    {
      rule: 'A node that leaves the critical section sends every REPLY that it has deferred.',
      text: `${winner.label} leaves. ${loser.label} gets the missing REPLY and can enter.`,
      picture: diagramOf(lanes, asks, yields, defers, {
        arrows: arrowsOf([deferred], () => 'deferred REPLY'),
        bars: [{ ...insideBar(first, first.exitedUs), text: 'leaves' }, insideBar(next)],
      }),
    },
  ];
}

export const permissionLesson: Lesson = {
  ...lockLesson,
  ...nameLesson('permission'),
  summary: 'A lock without a coordinator, ordered by timestamps.',
  assignment: 'ricart-agrawala',
  experiment: { ...lockLesson.experiment, instead: { mutex: algorithm } },
  // With this start, the node with the higher id gets the smaller timestamp. That shows that the timestamp decides.
  startUs: 800_000,
  parts: [
    immediately(2, ({ members, lowest }) => {
      const n = members.length;
      return [
        {
          rule: 'In Ricart and Agrawala’s algorithm, a node needs permission from all other nodes to enter the critical section.',
          text: 'There is no coordinator and no token. Each line is one node, and time runs from left to right.',
          picture: diagramOf(members, {
            marks: members.map(({ id }) => markAt(id, 0, id === lowest.id ? 'wants to enter' : 'must agree')),
          }),
        },
        {
          text: `There are ${n} nodes. Asking a node takes one message, and so does its permission. Leaving takes no extra messages. How many messages does one entry by ${lowest.label} take?`,
          options: [...new Set([3, n - 1, 2 * (n - 1), n * (n - 1)])].sort((a, b) => a - b).map(String),
        },
      ];
    }),
    {
      commands: ({ lowest }) => [enterCommand(lowest.name)],
      stepCount: 3,
      explain(context) {
        const entry = entriesOf(context).find(({ node }) => node === context.lowest.id);
        return entry && { atUs: entry.exitedUs, steps: describeEntry(context, entry) };
      },
    },
    {
      commands: ({ lowest, second }) => [enterCommand(lowest.name), enterCommand(second.name)],
      stepCount: 4,
      explain(context) {
        const [first, next] = entriesOf(context);
        const steps = first && next && describeConflict(context, first, next);
        return next && steps && { atUs: next.exitedUs, steps };
      },
    },
    {
      commands: ({ lowest, second }) => [killCommand(lowest.name), enterCommand(second.name)],
      stepCount: 1,
      explain(context) {
        const { lowest, members, node } = context;
        const requested = findEvent(context, 'mutex.requested');
        const blocked = findEvent(context, 'mutex.blocked');
        if (requested === undefined || blocked === undefined) return undefined;
        const request = { node: requested.node, timestamp: requested.timestamp, requestedUs: requested.trueUs };
        const { replies } = exchangeOf(context, request);
        const step = {
          rule: 'A node that has crashed sends no REPLY. So one crash blocks all other nodes.',
          text: `${node(request.node).label} has ${replies.length} of ${members.length - 1} replies. It cannot enter until ${lowest.label} is back.`,
          picture: diagramOf(members, {
            arrows: [...requestArrows(context, request), ...arrowsOf(replies)],
            marks: [
              markAt(
                request.node,
                Math.max(blocked.trueUs, ...replies.map(arrivalOf)) + 1,
                `waiting for ${lowest.name}`,
                'wait',
              ),
            ],
            bars: [barOf('down', lowest.id, 'crashed', 0)],
          }),
        };
        return { atUs: blocked.trueUs, steps: [step] };
      },
    },
  ],
};
