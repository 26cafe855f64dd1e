/** Lessons on mutual exclusion: all nodes request the lock at once, and a holder outlasts its lease. */

import type { Bar } from '../../../shared/diagrams/types.ts';
import type { ConsoleEvent, ConsoleEventOf } from '../../../shared/monitor/frames/live-frames.ts';
import { arrivalOf } from '../../../shared/monitor/journal/messages.ts';
import { purposeOf } from '../../../shared/monitor/sentences/algorithms.ts';
import { formatTimeSpan } from '../../../shared/monitor/sentences/format.ts';
import { arrowsOf } from '../../../shared/monitor/steps/arrows.ts';
import {
  barOf,
  diagramOf,
  type Layer,
  markAt,
  messageName,
  type RingPicture,
  startingWith,
  withoutIds,
} from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { enterCommand } from '../data/control/commands.ts';
import type { Message } from '../data/history/messages.ts';
import { lockCluster } from './clusters.ts';
import {
  type Context,
  findEvent,
  formatMs,
  immediately,
  isDelivered,
  type Lesson,
  labelsOf,
  messagesOf,
  type Roles,
} from './lesson.ts';

export const lockLesson = {
  minutes: 4,
  topic: 'lock',
  assignment: 'mutex',
  experiment: lockCluster,
  // A new coordinator grants nothing until every earlier lease must have expired.
  startUs: 4_000_000,
} as const;

/** One finished use of the lock. `timestamp` is the Lamport time of its request. */
export interface LockUse {
  readonly node: number;
  readonly timestamp: number;
  readonly requestedUs: number;
  readonly enteredUs: number;
  readonly exitedUs: number;
}

/** Returns the entries in the order in which they began. */
export function entriesOf(context: Context): readonly LockUse[] {
  const requests = context.events.filter((event) => event.kind === 'mutex.requested');
  const entries = requests.flatMap(({ node, seq, trueUs, request, timestamp }): readonly LockUse[] => {
    const next = (wanted: 'mutex.entered' | 'mutex.exited') =>
      findEvent(context, wanted, context.node(node), (e) => e.seq > seq && e.request === request);
    const entered = next('mutex.entered');
    const exited = next('mutex.exited');
    if (entered === undefined || exited === undefined) return [];
    return [{ node, timestamp, requestedUs: trueUs, enteredUs: entered.trueUs, exitedUs: exited.trueUs }];
  });
  return entries.toSorted((a, b) => a.enteredUs - b.enteredUs);
}

export const insideBar = ({ node, enteredUs }: LockUse, untilUs?: number): Bar =>
  barOf('inside', node, 'enters', enteredUs, untilUs);

/** The members around the coordinator's queue, with the holder of `entry` inside. */
function queuePicture(
  { members, leader, node }: Roles,
  entry: LockUse,
  queued: readonly LockUse[],
  messages: readonly Message[],
): RingPicture {
  const nodes = members.map((member): RingPicture['nodes'][number] => {
    const waits = queued.some((other) => other.node === member.id) ? 'waits' : undefined;
    const state = member.id === entry.node ? 'inside' : waits;
    const caption = state ? `${member.name}: ${state}` : member.name;
    return { ...member, name: `${member.id}`, state, caption, detail: member.id === leader.id ? 'coordinator' : '' };
  });
  return {
    kind: 'ring',
    nodes: startingWith(nodes, leader.id),
    arrows: arrowsOf(messages),
    isUnlinked: true,
    queue: { title: `queue at ${leader.name}`, nodes: queued.map((other) => node(other.node)) },
  };
}

const durations = ['the longest hold time', 'at least the total hold time'] as const;

export const contentionLesson: Lesson = {
  ...lockLesson,
  ...nameLesson('crowd'),
  summary: 'All nodes ask at once and wait in a queue.',
  minutes: 2,
  parts: [
    immediately(2, ({ members, leader }) => [
      {
        rule: 'At most one node may be in the critical section at a time. A node must get the lock before it enters.',
        text: `${leader.label} is the leader. Each line is one node, and time runs from left to right.`,
        picture: diagramOf(members, { marks: members.map(({ id }) => markAt(id, 0, 'wants the lock')) }),
      },
      {
        text: 'Suppose that all nodes request the lock at once, and each holds it for a while. How long does it take until the last one has left?',
        options: durations,
      },
    ]),
    {
      commands: ({ members }) => members.map(({ name }) => enterCommand(name)),
      stepCount: 4,
      explain(context) {
        const { members, node, setup } = context;
        const served = entriesOf(context);
        // The leader enters first. It needs no message to release the lock, so the step about leaving follows the next node.
        const [first, leaver, next] = served;
        const last = served.at(-1);
        if (!first || !leaver || !next || !last) return undefined;
        const fromUs = Math.min(...served.map(({ requestedUs }) => requestedUs));
        const sentIn = (sinceUs: number, untilUs: number): readonly Message[] =>
          messagesOf(context, setup.mutex).filter((m) => isDelivered(m) && m.sentUs >= sinceUs && m.sentUs <= untilUs);
        const isRequest = ({ kind }: Message): boolean => purposeOf(kind) === 'request';
        const requests = { arrows: arrowsOf(sentIn(fromUs, first.exitedUs - 1).filter(isRequest)) };
        const handOver = sentIn(leaver.exitedUs, next.enteredUs).filter((message) => !isRequest(message));
        const queuedBehind = ({ enteredUs, exitedUs }: LockUse): readonly LockUse[] =>
          served.filter((other) => other.enteredUs > enteredUs && other.requestedUs < exitedUs);
        const staysMs = served.map(({ enteredUs, exitedUs }) => Math.floor((exitedUs - enteredUs) / 1_000));
        const sumMs = staysMs.reduce((a, b) => a + b);
        const totalMs = Math.floor((last.exitedUs - fromUs) / 1_000);
        const steps = [
          {
            rule: 'A node that wants the lock sends REQUEST to the coordinator, which is the leader.',
            text: `${served.length} nodes want the lock. A node does not send messages to itself.`,
            picture: diagramOf(members, requests),
          },
          {
            rule: 'The coordinator grants the first request. It queues the others in order of arrival.',
            text: `${node(first.node).label} enters first. ${labelsOf(queuedBehind(first).map((entry) => node(entry.node)))} must wait.`,
            picture: queuePicture(context, first, queuedBehind(first), []),
          },
          {
            rule: 'A node that leaves sends RELEASE. The coordinator then sends GRANT to the next node in the queue.',
            text: `${node(leaver.node).label} leaves, and ${node(next.node).label} enters.`,
            picture: queuePicture(context, next, queuedBehind(next), handOver),
          },
          {
            rule: 'Every request is eventually granted.',
            text: 'The bars do not overlap: no two nodes were in the critical section at once.',
            picture: diagramOf(members, {
              marks: served.map((entry, i) => markAt(entry.node, entry.enteredUs, `entry ${i + 1}`)),
              bars: served.map((entry) => ({ ...insideBar(entry, entry.exitedUs), text: '' })),
            }),
            working: [
              `hold times: ${staysMs.join(' + ')} = ${formatMs(sumMs * 1_000)}`,
              `elapsed: ${formatMs(totalMs * 1_000)}`,
            ],
            answer: durations[totalMs >= sumMs ? 1 : 0],
          },
        ];
        return { atUs: last.exitedUs, steps };
      },
    },
  ],
};

/** All grants in this lesson come from one coordinator, so the count identifies a fencing token. */
const countOf = (token: unknown): number => (token as { readonly count: number }).count;

export const leaseLesson: Lesson = {
  ...lockLesson,
  ...nameLesson('lease'),
  summary: 'Leases and fencing tokens, when a holder is paused.',
  experiment: { scenario: 'holder-paused', edits: [] },
  startUs: 2_900_000,
  parts: [
    {
      stepCount: 6,
      explain(context) {
        const { node, leader, messages } = context;
        const kmc = node('kmc');
        const mit = node('mit');
        const [entered, entersNext] = [kmc, mit].map((holder) => findEvent(context, 'mutex.entered', holder));
        const paused = findEvent(context, 'node.silent', kmc);
        const resumed = findEvent(context, 'heartbeat.stalled', kmc);
        const reclaimed = findEvent(context, 'mutex.reclaimed');
        const refused = findEvent(context, 'ledger.refused');
        if (!entered || !entersNext || !paused || !resumed || !reclaimed || !refused) return undefined;
        const lanes = [...withoutIds([kmc, mit]), { ...leader, label: 'coordinator' }, node('ledger')];
        const oldToken = countOf(entered.token);
        const newToken = countOf(entersNext.token);
        const [grant] = messagesOf(context, 'central-lease', 'grant');
        const acquires = ({ node: holder, trueUs, token }: ConsoleEventOf<'mutex.entered'>): Layer => ({
          arrows: arrowsOf(
            messagesOf(context, 'central-lease').filter(
              ({ from, to, sentUs }) => [from, to].includes(holder) && sentUs < trueUs,
            ),
            (m) => (m.to === holder ? `${messageName(m)} (token ${countOf(token)})` : messageName(m)),
          ),
        });
        const writes = ({ node: holder, trueUs }: ConsoleEvent, token: number, outcome: string): Layer => {
          const write = messages
            .filter(({ kind, from, sentUs }) => kind === 'ledger.write' && from === holder && sentUs >= trueUs)
            .slice(0, 1);
          return {
            arrows: arrowsOf(write, () => `WRITE (token ${token})`),
            marks: write.map((m) => markAt(m.to, arrivalOf(m), outcome)),
          };
        };
        const firstWrite = writes(entered, oldToken, `highest: ${oldToken}`);
        const nextWrite = writes(entersNext, newToken, `highest: ${newToken}`);
        const pause = (untilUs?: number): Layer => ({
          bars: [barOf('down', kmc.id, 'paused', paused.trueUs, untilUs)],
        });
        const heldUs = reclaimed.trueUs - (grant?.sentUs ?? entered.trueUs);
        const expiry = {
          ...acquires(entersNext),
          marks: [markAt(leader.id, reclaimed.trueUs, `no renewal for ${formatTimeSpan(heldUs)}`, 'wait')],
        };
        const steps = [
          {
            rule: 'The coordinator grants the lock as a lease, for a limited time. Each GRANT has a higher fencing token than the last.',
            text: `kmc gets the lock with token ${oldToken}. Each line is one node, and time runs from left to right.`,
            picture: diagramOf(lanes, acquires(entered)),
          },
          {
            rule: 'Every WRITE carries the writer’s fencing token. The ledger remembers the highest it has seen.',
            text: 'The ledger is the shared resource that the lock protects.',
            picture: diagramOf(lanes, acquires(entered), firstWrite),
          },
          {
            rule: 'If a lease is not renewed in time, the coordinator grants the lock to the next node.',
            text: `kmc is paused, so it cannot renew. mit gets the lock with token ${newToken}, while kmc still believes it is the holder.`,
            picture: diagramOf(lanes, pause(), firstWrite, expiry),
          },
          {
            rule: 'The ledger accepts a WRITE only if its fencing token is at least the highest so far.',
            text: 'mit’s write is accepted.',
            picture: diagramOf(lanes, pause(), firstWrite, expiry, nextWrite),
            working: [`token ${newToken} ≥ highest ${oldToken}`],
          },
          {
            text: 'Suppose that kmc resumes after five seconds and writes to the ledger again. What happens to that write?',
            options: ['it is accepted', 'it is rejected'],
          },
          {
            rule: 'The ledger rejects a WRITE with a lower fencing token.',
            text: 'kmc resumes and writes, although its lease has ended. Without this check, it would overwrite mit’s update.',
            picture: diagramOf(
              lanes,
              pause(resumed.trueUs),
              firstWrite,
              nextWrite,
              writes(resumed, countOf(refused.token), 'rejected'),
            ),
            working: [`token ${countOf(refused.token)} < highest ${countOf(refused.highest)}`],
            answer: 'it is rejected',
          },
        ];
        return { atUs: refused.trueUs, steps };
      },
    },
  ],
};
