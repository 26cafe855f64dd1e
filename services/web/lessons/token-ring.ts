/** The lesson on the token ring: two nodes want to enter, and the later one is nearer to the token. */

import { arrivalOf } from '../../../shared/monitor/journal/messages.ts';
import { arrowsOf } from '../../../shared/monitor/steps/arrows.ts';
import type { RingPicture } from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { enterCommand, killCommand } from '../data/control/commands.ts';
import type { Message } from '../data/history/messages.ts';
import { tokenRingCluster } from './clusters.ts';
import { type Context, findEvent, isDelivered, type Lesson, messagesOf, type Roles } from './lesson.ts';
import { lockLesson } from './locks.ts';

const early = 'p5';
const late = 'p3';
const victim = 'p1';

const passesIn = (context: Context): readonly Message[] => messagesOf(context, 'token-ring').filter(isDelivered);

const ringOf = (
  { members }: Roles,
  arrows: RingPicture['arrows'],
  states: Readonly<Record<string, RingPicture['nodes'][number]['state']>>,
): RingPicture => ({
  kind: 'ring',
  nodes: members.map((node) => ({ ...node, state: states[node.name] })),
  arrows,
  tokenAt: members.find(({ name }) => states[name] === 'token' || states[name] === 'inside')?.id,
});

export const tokenRingLesson: Lesson = {
  ...lockLesson,
  ...nameLesson('token'),
  summary: 'One token circulates; its holder may enter.',
  minutes: 3,
  assignment: 'token-ring',
  experiment: tokenRingCluster,
  startUs: 500_000,
  parts: [
    {
      stepCount: 2,
      explain(context) {
        const pass = passesIn(context).find(({ to }) => to === context.lowest.id);
        if (pass === undefined) return undefined;
        const from = context.node(pass.from).name;
        const to = context.node(pass.to).name;
        const steps = [
          {
            rule: 'Only the node that has the token may enter the critical section.',
            text: `The nodes form a ring, and there is one token. No node grants the lock. ${from} has the token now.`,
            picture: ringOf(context, [], { [from]: 'token' }),
          },
          {
            rule: 'A node that does not want to enter passes the token to its successor.',
            text: `${from} passes it to ${to}. The token keeps circulating even if no node wants it.`,
            picture: ringOf(context, arrowsOf([pass]), { [to]: 'token' }),
          },
        ];
        return { atUs: arrivalOf(pass), steps };
      },
    },
    {
      commands: () => [enterCommand(early)],
      stepCount: 0,
      explain: ({ sinceUs }) => ({ atUs: sinceUs, steps: [] }),
    },
    {
      commands: () => [enterCommand(late)],
      stepCount: 4,
      explain(context) {
        const [first, second] = context.events.filter(({ kind }) => kind === 'mutex.entered');
        const passes = passesIn(context).filter((pass) => arrivalOf(pass) <= Number(second?.trueUs));
        if (first === undefined || second === undefined || passes[0] === undefined) return undefined;
        const nameOf = (id: number): string => context.node(id).name;
        const holder = nameOf(passes[0].from);
        const winner = nameOf(first.node);
        const next = nameOf(second.node);
        const count = passes.filter((pass) => arrivalOf(pass) <= first.trueUs).length;
        const steps = [
          {
            text: `${holder} has the token. ${early} wants to enter, and a moment later so does ${late}. Which of them enters first?`,
            options: [late, early],
            picture: ringOf(context, [], { [holder]: 'token', [early]: 'waits', [late]: 'waits' }),
          },
          {
            rule: 'A node that wants to enter keeps the token, enters once, and passes the token on when it leaves.',
            text: `No node sends a request. The token reaches ${winner} first, so the ring order decides.`,
            picture: ringOf(context, arrowsOf(passes.slice(0, count)), { [winner]: 'inside', [next]: 'waits' }),
            answer: winner,
          },
          {
            text: `${winner} leaves, and the token moves on. Now ${next} enters.`,
            picture: ringOf(context, arrowsOf(passes.slice(count)), { [next]: 'inside' }),
          },
          {
            text: `The token reaches every node within one lap. So with n nodes, a node waits for 0 to n passes.`,
            picture: ringOf(context, arrowsOf(passes), {}),
            working: [`${winner}: ${count} passes`, `${next}: ${passes.length} passes`],
          },
        ];
        return { atUs: second.trueUs, steps };
      },
    },
    {
      stepCount: 1,
      explain(context) {
        const pass = passesIn(context).find(({ to }) => to === context.node(victim).id);
        const step = {
          text: `Suppose that ${victim} crashes while it has the token, and that ${late} wants to enter again. Can it enter under the rules so far?`,
          options: ['yes', 'no'],
          picture: ringOf(context, [], { [victim]: 'token', [late]: 'waits' }),
        };
        return pass && { atUs: arrivalOf(pass), steps: [step] };
      },
    },
    {
      commands: () => [killCommand(victim), enterCommand(late)],
      stepCount: 2,
      explain(context) {
        const [created, entered] = (['mutex.regenerated', 'mutex.entered'] as const).map((kind) =>
          findEvent(context, kind),
        );
        if (created === undefined || entered === undefined) return undefined;
        const passes = passesIn(context).filter((pass) => arrivalOf(pass) <= entered.trueUs);
        const steps = [
          {
            text: `The token is lost with ${victim}, so no node can enter. ${late} cannot tell a lost token from a slow one.`,
            picture: ringOf(context, [], { [victim]: 'down', [late]: 'waits' }),
            answer: entered.trueUs < created.trueUs ? 'yes' : 'no',
          },
          {
            rule: 'After a crash, an elected leader asks all nodes for the token. If none has it, the leader creates a new one.',
            text: `Only the leader, ${context.node(created.node).name}, may do this, because two tokens would let two nodes enter. The new token skips ${victim}, and ${late} enters.`,
            picture: ringOf(
              context,
              arrowsOf(passes, (pass) => (pass === passes.at(-1) ? 'TOKEN' : '')),
              { [victim]: 'down', [late]: 'inside' },
            ),
          },
        ];
        return { atUs: entered.trueUs, steps };
      },
    },
  ],
};
