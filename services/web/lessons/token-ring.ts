/** The lesson on the token ring: two nodes want to enter, and the later one is nearer to the token. */
import { enterCommand } from '../control/commands.ts';
import type { Message } from '../history/messages.ts';
import { tokenRingCluster } from './clusters.ts';
import { type Context, isDelivered, type Lesson, messagesOf, type Roles } from './lesson.ts';
import { lockLesson } from './locks.ts';
import { arrivalOf, arrowsOf, type RingPicture } from './pictures.ts';

const [early, late] = ['p5', 'p3'] as const;

const passesIn = (context: Context): readonly Message[] => messagesOf(context, 'token-ring').filter(isDelivered);

const ringOf = (
  { members }: Roles,
  arrows: RingPicture['arrows'],
  states: Readonly<Record<string, RingPicture['nodes'][number]['state']>>,
): RingPicture => ({ kind: 'ring', nodes: members.map((node) => ({ ...node, state: states[node.name] })), arrows });

export const tokenRingLesson: Lesson = {
  ...lockLesson,
  name: 'token',
  title: 'Token ring: waiting for the token',
  summary: 'One message goes round, and its holder may enter.',
  minutes: 2,
  experiment: tokenRingCluster,
  startUs: 500_000,
  needs: () => 'a token ring with a slow token',
  parts: [
    {
      preview: () => 'The token starts to travel.',
      stepCount: 2,
      explain(context) {
        const pass = passesIn(context).find(({ to }) => to === context.lowest.id);
        if (pass === undefined) return undefined;
        const [from, to] = [context.node(pass.from).name, context.node(pass.to).name];
        const steps = [
          {
            rule: 'Only the node that has the token may enter the critical section.',
            text: `The nodes form a ring, and there is one token. There is no coordinator. ${from} has the token now.`,
            picture: ringOf(context, [], { [from]: 'token' }),
          },
          {
            rule: 'A node that does not want to enter passes the token to its successor.',
            text: `${from} passes it to ${to}. The token keeps travelling, even if no node wants it.`,
            picture: ringOf(context, arrowsOf([pass]), { [to]: 'token' }),
          },
        ];
        return { atUs: arrivalOf(pass), steps };
      },
    },
    {
      preview: () => `${early} wants to enter.`,
      commands: () => [enterCommand(early)],
      stepCount: 0,
      explain: ({ sinceUs }) => ({ atUs: sinceUs, steps: [] }),
    },
    {
      preview: () => `${late} wants to enter.`,
      commands: () => [enterCommand(late)],
      stepCount: 4,
      explain(context) {
        const [first, second] = context.events.filter(({ kind }) => kind === 'mutex.entered');
        const passes = passesIn(context).filter((pass) => arrivalOf(pass) <= Number(second?.trueUs));
        if (first === undefined || second === undefined || passes[0] === undefined) return undefined;
        const nameOf = (id: number): string => context.node(id).name;
        const [holder, winner, next] = [nameOf(passes[0].from), nameOf(first.node), nameOf(second.node)];
        const count = passes.filter((pass) => arrivalOf(pass) <= first.trueUs).length;
        const steps = [
          {
            text: `${holder} has the token. ${early} wants to enter, and a moment later so does ${late}. Which of them enters first?`,
            options: [late, early],
            picture: ringOf(context, [], { [holder]: 'token', [early]: 'waits', [late]: 'waits' }),
          },
          {
            rule: 'A node that wants to enter keeps the token, enters once, and passes the token on when it leaves.',
            text: `No node sends a request. The token reaches ${winner} first, so the order of the ring decides.`,
            picture: ringOf(context, arrowsOf(passes.slice(0, count)), { [winner]: 'inside', [next]: 'waits' }),
            answer: winner,
          },
          {
            text: `${winner} leaves, and the token travels on. Now ${next} enters.`,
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
  ],
};
