/** Lessons on mutual exclusion: all nodes request the lock at once, a lock without a coordinator, and a holder that outlasts its lease. */
import type { ConsoleEvent, StateView } from '../../console/protocol/live-frames.ts';
import { enterCommand, killCommand, restartCommand, switchCommand } from '../control/commands.ts';
import { formatShortToken } from '../text/format.ts';
import { lockCluster } from './clusters.ts';
import { deliveredOf, findEvent, findState, type Lesson, labelsOf, resultAt, type StepContext, type StepResult } from './lesson.ts';

const lockLesson = {
  minutes: 4,
  topic: 'lock',
  assignment: 'mutex',
  experiment: lockCluster,
  // A new coordinator grants nothing until every earlier lease must have expired.
  startUs: 4_000_000,
  needs: ({ mutex }: StateView) => (mutex === null ? 'a lock' : undefined),
} as const;

/** The default critical section lasts longer than this. */
const insideUs = 20_000;

const entriesIn = ({ events }: StepContext): readonly ConsoleEvent[] => events.filter(({ kind }) => kind === 'mutex.entered');

/** Returns the entries from the first one for which `count` other nodes wait. The members of a live cluster also enter by themselves before that. */
function contendedEntries(context: StepContext, count: number): readonly ConsoleEvent[] {
  const isWaiting = (id: number, atUs: number): boolean =>
    context.events.findLast(({ kind, node, trueUs }) => node === id && trueUs <= atUs && ['mutex.requested', 'mutex.entered'].includes(kind))
      ?.kind === 'mutex.requested';
  const entries = entriesIn(context);
  const first = entries.findIndex(({ trueUs }) => context.members.filter(({ id }) => isWaiting(id, trueUs + insideUs)).length >= count);
  return first === -1 ? [] : entries.slice(first);
}

const lockStateOf = ({ nodes }: StateView, name: string) => nodes.find((node) => node.name === name)?.mutex;

export const contentionLesson: Lesson = {
  ...lockLesson,
  name: 'crowd',
  title: 'One at a time',
  minutes: 2,
  keeps: 'mutex',
  steps: [
    {
      ask: ({ members, setup }) => ({
        text: `All members request the lock (${setup.mutex}) at once. Which one enters the critical section first?`,
        options: members.map(({ label }) => label),
      }),
    },
    {
      preview: () => 'All members request the lock at once.',
      commands: ({ members }) => members.map(({ name }) => enterCommand(name)),
      findResult: (context) =>
        resultAt(
          contendedEntries(context, 2)[0],
          (e) => ({
            text: `${context.node(e.node).label} enters the critical section first. The others wait.`,
            answer: context.node(e.node).label,
          }),
          insideUs,
        ),
    },
    {
      preview: () => 'The next node enters.',
      findResult(context) {
        const [first, next] = contendedEntries(context, 2);
        return resultAt(next, (e) => `${context.node(first?.node).label} has left, and ${context.node(e.node).label} enters.`, insideUs);
      },
    },
    {
      preview: () => 'Every request is served.',
      findResult(context) {
        const order = [...new Set(contendedEntries(context, 2).map(({ node }) => node))];
        if (new Set(entriesIn(context).map(({ node }) => node)).size < context.members.length) return undefined;
        const exitUs = findEvent(context, 'mutex.exited', context.node(order.at(-1)))?.trueUs ?? Number.POSITIVE_INFINITY;
        return resultAt(
          findState(context, (_, atUs) => atUs > exitUs),
          () => ({
            text: `The order was ${labelsOf(order.map(context.node))}. The solid bars never overlap: no two nodes held the lock at once.`,
            fromUs: findEvent(context, 'mutex.requested')?.trueUs,
          }),
        );
      },
    },
  ],
};

export const permissionLesson: Lesson = {
  ...lockLesson,
  name: 'permission',
  title: 'Permission from every node',
  assignment: 'ricart-agrawala',
  steps: [
    {
      preview: () => 'The lock switches to the algorithm of Ricart and Agrawala.',
      commands: (roles) => [switchCommand({ mutex: 'ricart-agrawala' }, roles)],
      findResult: (context) =>
        resultAt(
          findState(context, ({ setup }) => setup?.mutex === 'ricart-agrawala'),
          () =>
            'The lock is ricart-agrawala. The leader has no special role in it: to enter the critical section, a node needs the permission of all other members.',
        ),
    },
    {
      ask: ({ lowest, members: { length: n } }) => ({
        text: `There are ${n} members. How many messages does one entry of ${lowest.label} take?`,
        options: [...new Set([3, n - 1, 2 * (n - 1), n * (n - 1)])].sort((a, b) => a - b).map(String),
      }),
    },
    {
      preview: ({ lowest }) => `${lowest.label} requests the lock.`,
      commands: ({ lowest }) => [enterCommand(lowest.name)],
      findResult(context) {
        const { lowest } = context;
        const fromUs = findEvent(context, 'mutex.requested', lowest)?.trueUs ?? Number.POSITIVE_INFINITY;
        // A live console may report the messages a little later than the entry.
        const reportedUs = (context.states.at(-1)?.atUs ?? 0) - 500_000;
        return resultAt(
          findEvent(context, 'mutex.entered', lowest, ({ trueUs }) => trueUs >= fromUs && trueUs < reportedUs),
          ({ trueUs }) => {
            const during = (purpose: 'request' | 'reply') =>
              deliveredOf(context, 'ricart-agrawala', purpose).filter(({ sentUs }) => sentUs >= fromUs && sentUs < trueUs);
            const requests = during('request').filter(({ from }) => from === lowest.id).length;
            const replies = during('reply').filter(({ to }) => to === lowest.id).length;
            const text = `${lowest.label} sends ${requests} requests, gets ${replies} replies and enters: ${requests + replies} messages.`;
            return { text, fromUs, answer: `${requests + replies}` };
          },
        );
      },
    },
    {
      preview: ({ lowest, second }) => `${labelsOf([lowest, second])} request the lock at once.`,
      commands: ({ lowest, second }) => [enterCommand(lowest.name), enterCommand(second.name)],
      findResult: (context) =>
        resultAt(contendedEntries(context, 1)[0], (e) => ({
          text: `More than one node wants the lock. ${context.node(e.node).label} has the request with the smallest Lamport time, so it gets all replies and enters. It defers its own replies.`,
          fromUs: e.trueUs - Number(e.waited),
        })),
    },
    {
      preview: () => 'The next node enters.',
      findResult(context) {
        const [first, next] = contendedEntries(context, 1);
        const holder = context.node(first?.node);
        return resultAt(next, (e) => ({
          text: `${holder.label} leaves and sends every reply that it has deferred. ${context.node(e.node).label} enters.`,
          fromUs: findEvent(context, 'mutex.exited', holder, ({ trueUs }) => trueUs > Number(first?.trueUs))?.trueUs,
        }));
      },
    },
    {
      preview: ({ lowest, second }) => `${lowest.label} is killed, and ${second.label} requests the lock.`,
      commands: ({ lowest, second }) => [killCommand(lowest.name), enterCommand(second.name)],
      findResult: (context) =>
        resultAt(
          findEvent(context, 'mutex.blocked', undefined, (e) => Array.isArray(e.on) && e.on.includes(context.lowest.id)),
          (e) =>
            `${context.lowest.label} has crashed. ${context.node(e.node).label} cannot enter without its permission, and no other node can give it. One crash blocks all nodes.`,
        ),
    },
    {
      preview: ({ lowest }) => `${lowest.label} is restarted.`,
      commands: ({ lowest }) => [restartCommand(lowest.name)],
      findResult(context) {
        const fromUs = findEvent(context, 'node.started', context.lowest)?.trueUs ?? Number.POSITIVE_INFINITY;
        return resultAt(
          entriesIn(context).find(({ trueUs }) => trueUs > fromUs),
          (e) => ({ text: `${context.lowest.label} is back and replies. ${context.node(e.node).label} enters.`, fromUs }),
        );
      },
    },
    {
      preview: ({ setup }) => `The lock switches back to ${setup.mutex}.`,
      commands: (roles) => [switchCommand({ mutex: roles.setup.mutex ?? 'off' }, roles)],
      findResult: (context) =>
        resultAt(
          findState(context, ({ setup }) => setup?.mutex === context.setup.mutex),
          () => `The lock is ${context.setup.mutex} again. Ricart and Agrawala need no coordinator and no token, but every member must be up.`,
        ),
    },
  ],
};

/** The lease in the scenario `holder-paused`. */
const leaseUs = 2_000_000;

/** Widens a result to the start of kmc's lease, and marks the lease. */
function withLease(context: StepContext, result: StepResult | undefined): StepResult | undefined {
  const kmc = context.node('kmc');
  const enteredUs = findEvent(context, 'mutex.entered', kmc)?.trueUs;
  if (result === undefined || enteredUs === undefined) return undefined;
  // The coordinator's clock decides when the lease ends.
  const toUs = findEvent(context, 'mutex.reclaimed')?.trueUs ?? enteredUs + leaseUs;
  const text = toUs < result.atUs ? 'the lease of kmc ends' : 'lease of kmc';
  return {
    ...result,
    fromUs: findEvent(context, 'mutex.requested', kmc)?.trueUs,
    highlights: { brackets: [{ node: kmc.id, fromUs: enteredUs, toUs, text }] },
  };
}

/** Finds the first snapshot in which the node is inside, and describes it with the node's fencing token. */
const resultInside = (context: StepContext, name: string, describe: (label: string, token: string) => string, lingerUs = insideUs) =>
  withLease(
    context,
    resultAt(
      findState(context, (state) => lockStateOf(state, name)?.state === 'held'),
      ({ state }) => describe(context.node(name).label, formatShortToken(lockStateOf(state, name)?.token ?? null)),
      lingerUs,
    ),
  );

export const leaseLesson: Lesson = {
  ...lockLesson,
  name: 'lease',
  title: 'A write after the lease',
  experiment: { scenario: 'holder-paused', edits: [] },
  startUs: 2_900_000,
  needs: () => 'a pause in the middle of a critical section',
  steps: [
    {
      preview: () => 'A node requests the lock.',
      findResult: (context) =>
        resultInside(
          context,
          'kmc',
          (kmc, token) => `${kmc} enters the critical section, with a lease of two seconds and the fencing token ${token}.`,
        ),
    },
    {
      ask: ({ node }) => ({
        text: `Suppose that ${node('kmc').label} is paused for five seconds. Then it resumes and writes to the ledger. What happens to the write?`,
        options: ['it is accepted', 'it is rejected'],
      }),
    },
    {
      preview: () => 'The holder is paused.',
      findResult: (context) =>
        withLease(
          context,
          resultAt(
            findEvent(context, 'heartbeat.suspected'),
            () =>
              `${context.node('kmc').label} is paused, which looks like a crash. Its lease is still valid, so ${context.node('mit').label} must wait for the lock.`,
          ),
        ),
    },
    {
      preview: () => 'The lease expires.',
      findResult: (context) =>
        resultInside(context, 'mit', (mit, token) => `The lease expires, and ${mit} enters with the higher token ${token}.`, 15 * insideUs),
    },
    {
      preview: () => 'The holder resumes and writes.',
      findResult: (context) =>
        resultAt(
          findState(context, ({ ledger }) => ledger !== null && ledger.refused + ledger.stale > 0),
          ({ state }) => ({
            text: `${context.node('kmc').label} resumes, believes that it holds the lock, and writes. The ledger has seen a higher token, so it rejects the write. Without that check, an update would be lost.`,
            fromUs: findEvent(context, 'heartbeat.stalled')?.trueUs,
            answer: state.ledger?.stale === 0 ? 'it is rejected' : 'it is accepted',
          }),
        ),
    },
  ],
};
