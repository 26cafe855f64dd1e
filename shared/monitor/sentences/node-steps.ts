/** What nodes do in one step of a diagram, and what becomes of their messages. */

import type { NameOf } from '../../core/text/names.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import type { Arrow } from '../../diagrams/types.ts';
import { formatterFor } from './arithmetic.ts';
import { formatTimeSpan } from './format.ts';
import type { Ids, Wordings } from './wordings.ts';

/** What a node does at a mark of a diagram. */
export type NodeStep =
  | { readonly kind: 'goes-down' | 'is-paused' | 'becomes-unreachable' | 'responds-again' | 'starts-up' }
  | { readonly kind: 'misses-heartbeat' | 'cannot-connect' | 'has-no-leader' | 'starts-election' }
  | { readonly kind: 'gets-late-message' | 'steps-down' | 'switches' | 'opens-lock' }
  | { readonly kind: 'asks' | 'enters' | 'enters-at-once' | 'leaves' }
  | { readonly kind: 'has-higher-id' | 'suspects' | 'follows'; readonly peer: number }
  | { readonly kind: 'wins'; readonly term: number }
  | { readonly kind: 'adjusts'; readonly byUs: number }
  /** `request` is the name of the message with which the wait began. */
  | { readonly kind: 'waits'; readonly us: number; readonly request?: string }
  /** A reply is late if it was sent during the wait, and received after it. */
  | {
      readonly kind: 'gets-no-reply' | 'gets-late-reply';
      readonly us: number;
      readonly request: string;
      readonly reply: string;
    };

type Link = Pick<Arrow, 'from' | 'to'>;

/** `receivers` has one id for each message. */
type Failure = { reason: NonNullable<Arrow['reason']> | 'lost' | 'late'; receivers: Ids; hasOneSender: boolean };

const maxNamedLinks = 6;
const { signed } = formatterFor(10);

const namesOf = (ids: Ids, nameOf: NameOf): readonly string[] =>
  [...new Set(ids.toSorted((a, b) => a - b))].map(nameOf);

/** The label of a step's mark, and its sentence about one node and about several. */
function wordNodeStep(
  step: NodeStep,
  who: string,
  nameOf: NameOf,
): readonly [label: string, one: string, several: string] {
  switch (step.kind) {
    case 'goes-down':
      return ['down', `${who} goes down`, `${who} go down`];
    case 'is-paused':
      return ['paused', `${who} is paused`, `${who} are paused`];
    case 'becomes-unreachable':
      return ['unreachable', `${who} becomes unreachable`, `${who} become unreachable`];
    case 'responds-again':
      return ['resumes', `${who} responds again`, `${who} respond again`];
    case 'starts-up':
      return ['starts up', `${who} starts up`, `${who} start up`];
    case 'misses-heartbeat':
      return ['no heartbeat', `${who} gets no heartbeat from the leader`, `${who} get no heartbeat from the leader`];
    case 'cannot-connect':
      return ['no connection', `${who} cannot connect to the leader`, `${who} cannot connect to the leader`];
    case 'has-no-leader':
      return ['has no leader', `${who} has no leader`, `${who} have no leader`];
    case 'starts-election':
      return ['calls election', `${who} starts an election`, `${who} start an election`];
    case 'gets-late-message':
      return [
        'late message',
        `${who} gets a message from an earlier election`,
        `${who} get a message from an earlier election`,
      ];
    case 'steps-down':
      return ['steps down', `${who} steps down`, `${who} step down`];
    case 'switches':
      return ['switches', `${who} switches`, `${who} switch`];
    case 'opens-lock':
      return ['opens the lock', `${who} opens the new lock`, `${who} open the new lock`];
    case 'asks':
      return ['wants lock', `${who} asks for the lock`, `${who} ask for the lock`];
    case 'enters':
      return ['enters', `${who} enters the critical section`, `${who} enter the critical section`];
    case 'enters-at-once':
      return ['enters', `${who} enters as soon as it asks`, `${who} enter as soon as they ask`];
    case 'leaves':
      return ['leaves', `${who} leaves the critical section`, `${who} leave the critical section`];
    case 'has-higher-id': {
      const peer = nameOf(step.peer);
      return [`higher id than ${peer}`, `${who} has a higher id than ${peer}`, `${who} have a higher id than ${peer}`];
    }
    case 'suspects': {
      const peer = nameOf(step.peer);
      return [`suspects ${peer}`, `${who} suspects ${peer}`, `${who} suspect ${peer}`];
    }
    case 'follows': {
      const peer = nameOf(step.peer);
      return [`follows ${peer}`, `${who} follows ${peer}`, `${who} follow ${peer}`];
    }
    case 'wins': {
      const term = `term ${step.term}`;
      return [`wins ${term}`, `${who} becomes the leader (${term})`, `${who} become the leader (${term})`];
    }
    case 'adjusts': {
      const by = signed(step.byUs);
      return [by, `${who} adjusts its clock by ${by}`, `${who} adjust their clocks by ${by}`];
    }
    case 'waits': {
      const time = formatTimeSpan(step.us);
      const wait = step.request === undefined ? time : `${time} since sending ${step.request}`;
      return [`waited ${time}`, `${who} has waited ${wait}`, `${who} have waited ${wait}`];
    }
    case 'gets-no-reply': {
      const { request, reply } = step;
      const time = formatTimeSpan(step.us);
      return [
        `waited ${time}: no ${reply}`,
        `${who} has waited ${time} since sending ${request}: no ${reply}`,
        `${who} have waited ${time} since sending ${request}: no ${reply}`,
      ];
    }
    case 'gets-late-reply': {
      const { request, reply } = step;
      const time = formatTimeSpan(step.us);
      return [
        `waited ${time}: ${reply} too late`,
        `${who} has waited ${time} since sending ${request}, and receives ${reply} only after that`,
        `${who} have waited ${time} since sending ${request}, and receive ${reply} only after that`,
      ];
    }
  }
}

export const labelNodeStep = (step: NodeStep, nameOf: NameOf): string => wordNodeStep(step, '', nameOf)[0];

function describeNodeStep(step: NodeStep, nodes: Ids, nameOf: NameOf): string {
  const names = namesOf(nodes, nameOf);
  const [, one, several] = wordNodeStep(step, formatAll(names), nameOf);
  return names.length === 1 ? one : several;
}

export const stepWordings = {
  'node-step': ({ step, nodes }: { step: NodeStep; nodes: Ids }, nameOf) => describeNodeStep(step, nodes, nameOf),

  /** `after` is what the senders do in the same step. */
  sends({ name, links, after }: { name: string; links: readonly Link[]; after?: NodeStep }, nameOf) {
    const bySender = Map.groupBy(links, ({ from }) => from);
    const senders = [...bySender.keys()];
    const receiversOf = (some: readonly Link[]) =>
      namesOf(
        some.map(({ to }) => to),
        nameOf,
      );
    const who = after ? `${describeNodeStep(after, senders, nameOf)} and` : formatAll(namesOf(senders, nameOf));
    const receivers = receiversOf(links);
    if (senders.length === 1) return `${who} sends ${name} to ${formatAll(receivers)}`;
    // One list of receivers would claim messages that were not sent, unless every sender has the same receivers.
    const isUniform = [...bySender.values()].every((own) => receiversOf(own).length === receivers.length);
    if (isUniform) return `${who} send ${name} to ${formatAll(receivers)}`;
    if (links.length > maxNamedLinks) return `${who} send ${links.length} ${name} messages`;
    const each = [...bySender].map(([from, own], i) => {
      const to = formatAll(receiversOf(own));
      return i === 0 ? `${nameOf(from)} sends ${name} to ${to}` : `${nameOf(from)} to ${to}`;
    });
    return after ? `${describeNodeStep(after, senders, nameOf)}. ${each.join('; ')}` : each.join('; ');
  },

  'not-arrived'({ reason, receivers, hasOneSender }: Failure, nameOf) {
    const names = namesOf(receivers, nameOf);
    const isOne = receivers.length === 1;
    const counted = hasOneSender ? (isOne ? 'The message' : 'The messages') : pluralise(receivers.length, 'message');
    const it = `${counted} to ${formatAll(names)}`;
    const theyAre = names.length === 1 ? `${names[0]} is` : 'they are';
    const [one, several] = {
      lost: [`${it} is lost`, `${it} are lost`],
      late: [`${it} is still on its way`, `${it} are still on their way`],
      cut: [`${it} is blocked by the partition`, `${it} are blocked by the partition`],
      undelivered: [`${it} cannot be delivered`, `${it} cannot be delivered`],
      paused: [`${it} waits, because ${theyAre} paused`, `${it} wait, because ${theyAre} paused`],
      'receiver-down': [
        `${it} does not arrive, because ${theyAre} down`,
        `${it} do not arrive, because ${theyAre} down`,
      ],
      'sender-down': [`${it} is lost, because its sender goes down`, `${it} are lost, because their sender goes down`],
    }[reason] as [string, string];
    return isOne ? one : several;
  },

  'not-switched': ({ nodes }: { nodes: Ids }, nameOf) => `${formatAll(nodes.map(nameOf))} did not switch at that time`,
} satisfies Wordings;
