/** Stories about mutual exclusion: all nodes request the lock at once, and one crash blocks a permission-based lock. */

import { describeLockCost } from '../analysis/lock-cost.ts';
import { questionByTitle } from '../analysis/questions.ts';
import { enterCommand, killCommand, restartCommand, switchCommand } from '../control/commands.ts';
import { formatTimeSpan } from '../text/format.ts';
import { findFirstEvent, resultAt, type StepContext, type Story } from './story.ts';

const entriesIn = (context: StepContext) => context.events.filter(({ kind }) => kind === 'mutex.entered');

export const contentionStory: Story = {
  name: 'crowd',
  title: 'One at a time',
  minutes: 2,
  view: 'lock',
  whyUnavailable: ({ mutex }) => (mutex === null ? 'the lock is off in this cluster' : undefined),
  steps: [
    {
      preview: () => 'All members request the lock at once.',
      question: questionByTitle('Who is inside next?'),
      commands: ({ members }) => members.map(enterCommand),
      findResult: (context) =>
        resultAt(
          entriesIn(context)[0],
          (e) => `${context.nameOf(e.node)} enters the critical section after ${formatTimeSpan(Number(e.waited))}. The others wait.`,
        ),
    },
    {
      preview: () => 'The next node enters.',
      findResult(context) {
        const [firstEntry, next] = entriesIn(context);
        const exit = context.events.find(
          ({ kind, node, trueUs }) => kind === 'mutex.exited' && node === firstEntry?.node && trueUs >= firstEntry.trueUs,
        );
        return resultAt(
          next,
          (e) =>
            `${context.nameOf(e.node)} enters${exit === undefined ? '' : `, ${formatTimeSpan(e.trueUs - exit.trueUs)} after ${context.nameOf(exit.node)} left`}.`,
        );
      },
    },
    {
      preview: () => 'Every request has been served.',
      findResult(context) {
        const [firstEntry] = entriesIn(context);
        const requesters = new Set(
          context.events.flatMap(({ kind, node, trueUs }) =>
            kind === 'mutex.requested' && firstEntry !== undefined && trueUs <= firstEntry.trueUs ? [node] : [],
          ),
        );
        const order = [...new Set(entriesIn(context).flatMap(({ node }) => (requesters.has(node) ? [node] : [])))];
        if (order.length < requesters.size) return undefined;
        const last = entriesIn(context).find(({ node }) => node === order.at(-1));
        const cost = describeLockCost(context.now);
        return resultAt(
          last,
          () =>
            `The nodes entered in this order: ${order.map(context.nameOf).join(', ')}. No two were inside at once.${cost === undefined ? '' : ` ${cost}`}`,
        );
      },
    },
  ],
};

export const permissionStory: Story = {
  name: 'permission',
  title: 'Permission from every node',
  minutes: 4,
  view: 'lock',
  whyUnavailable: ({ mutex }) => (mutex === null ? 'the lock is off in this cluster' : undefined),
  steps: [
    {
      preview: () => 'The lock switches to the Ricart-Agrawala algorithm.',
      commands: (_, now) => [switchCommand({ mutex: 'ricart-agrawala' }, now)],
      findResult: (context) =>
        context.now.mutex?.algorithm === 'ricart-agrawala'
          ? resultAt(
              entriesIn(context).at(-1),
              (e) => `There is no coordinator any more. ${context.nameOf(e.node)} asked all other members, and each gave permission.`,
            )
          : undefined,
    },
    {
      preview: ({ lowest }) => `${lowest} is killed.`,
      commands: ({ lowest }) => [killCommand(lowest)],
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'mutex.blocked', undefined, (e) => Array.isArray(e.on) && e.on.map(context.nameOf).includes(context.roles.lowest)),
          (e) =>
            `${context.nameOf(e.node)} cannot enter: it needs the permission of ${context.roles.lowest}, and no other node can give it. One crash blocks all nodes.`,
        ),
    },
    {
      preview: ({ lowest }) => `${lowest} is restarted.`,
      commands: ({ lowest }) => [restartCommand(lowest)],
      findResult: (context) => {
        const restarted = findFirstEvent(context, 'node.started', context.roles.lowest);
        return resultAt(
          entriesIn(context).find(({ trueUs }) => trueUs > (restarted?.trueUs ?? Number.POSITIVE_INFINITY)),
          (e) => `${context.roles.lowest} is back and replies. ${context.nameOf(e.node)} enters.`,
        );
      },
    },
    {
      preview: ({ setup }) => `The lock switches back to ${setup.mutex}.`,
      commands: ({ setup }, now) => [switchCommand({ mutex: setup.mutex ?? 'off' }, now)],
      findResult: ({ now, nowUs, roles }) =>
        (now.mutex?.algorithm ?? null) === roles.setup.mutex
          ? { atUs: nowUs, text: 'Ricart-Agrawala needs no coordinator and no token, but every member must be up.' }
          : undefined,
    },
  ],
};
