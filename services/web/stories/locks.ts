/** Stories of the critical section: everybody wants it at once, and nobody gets it without everyone's permission. */

import { costOf } from '../analysis/lock-cost.ts';
import { named } from '../analysis/questions.ts';
import { change, enter, kill, restart } from '../control/deeds.ts';
import { span } from '../text/format.ts';
import { at, first, type Seen, type Story } from './story.ts';

const entered = (seen: Seen) => seen.told.filter(({ kind }) => kind === 'mutex.entered');

export const crowd: Story = {
  name: 'crowd',
  title: 'One at a time',
  minutes: 2,
  view: 'lock',
  unfit: ({ mutex }) => (mutex === null ? 'nobody takes the critical section here' : undefined),
  stations: [
    {
      ahead: () => 'Everybody wants to enter at once.',
      question: named('Who is inside next?'),
      deeds: ({ members }) => members.map(enter),
      reached: (seen) => at(entered(seen)[0], (e) => `${seen.nameOf(e.node)} is inside, after ${span(Number(e.waited))}. The others wait.`),
    },
    {
      ahead: () => 'The next one enters.',
      reached(seen) {
        const [one, next] = entered(seen);
        const left = seen.told.find(({ kind, node, trueUs }) => kind === 'mutex.exited' && node === one?.node && trueUs >= one.trueUs);
        return at(
          next,
          (e) =>
            `${seen.nameOf(e.node)} enters${left === undefined ? '' : `, ${span(e.trueUs - left.trueUs)} after ${seen.nameOf(left.node)} has left`}.`,
        );
      },
    },
    {
      ahead: () => 'Everybody who asked has had its turn.',
      reached(seen) {
        const [one] = entered(seen);
        const asked = new Set(
          seen.told.flatMap(({ kind, node, trueUs }) => (kind === 'mutex.requested' && one !== undefined && trueUs <= one.trueUs ? [node] : [])),
        );
        const order = [...new Set(entered(seen).flatMap(({ node }) => (asked.has(node) ? [node] : [])))];
        if (order.length < asked.size) return undefined;
        const last = entered(seen).find(({ node }) => node === order.at(-1));
        const cost = costOf(seen.now);
        return at(
          last,
          () => `In this order: ${order.map(seen.nameOf).join(', ')}. No two were inside at once.${cost === undefined ? '' : ` ${cost}`}`,
        );
      },
    },
  ],
};

export const permission: Story = {
  name: 'permission',
  title: 'Everyone’s permission',
  minutes: 4,
  view: 'lock',
  unfit: ({ mutex }) => (mutex === null ? 'nobody takes the critical section here' : undefined),
  stations: [
    {
      ahead: () => 'The lock is switched to that of Ricart and Agrawala.',
      deeds: (_, now) => [change({ mutex: 'ricart-agrawala' }, now)],
      reached: (seen) =>
        seen.now.mutex?.algorithm === 'ricart-agrawala'
          ? at(entered(seen).at(-1), (e) => `There is no coordinator any more. ${seen.nameOf(e.node)} asked all others, and each of them agreed.`)
          : undefined,
    },
    {
      ahead: ({ lowest }) => `${lowest} is killed.`,
      deeds: ({ lowest }) => [kill(lowest)],
      reached: (seen) =>
        at(
          first(seen, 'mutex.blocked', undefined, (e) => Array.isArray(e.on) && e.on.map(seen.nameOf).includes(seen.cast.lowest)),
          (e) =>
            `${seen.nameOf(e.node)} cannot enter: the word of ${seen.cast.lowest} is missing, and nobody else can give it. One death stops everybody.`,
        ),
    },
    {
      ahead: ({ lowest }) => `${lowest} is started again.`,
      deeds: ({ lowest }) => [restart(lowest)],
      reached: (seen) => {
        const back = first(seen, 'node.started', seen.cast.lowest);
        return at(
          entered(seen).find(({ trueUs }) => trueUs > (back?.trueUs ?? Number.POSITIVE_INFINITY)),
          (e) => `${seen.cast.lowest} is back, and answers. ${seen.nameOf(e.node)} enters.`,
        );
      },
    },
    {
      ahead: ({ setup }) => `The lock is ${setup.mutex} again.`,
      deeds: ({ setup }, now) => [change({ mutex: setup.mutex ?? 'off' }, now)],
      reached: ({ now, nowUs, cast }) =>
        (now.mutex?.algorithm ?? null) === cast.setup.mutex
          ? { atUs: nowUs, says: 'Permission needs no coordinator and no token, and everybody alive.' }
          : undefined,
    },
  ],
};
