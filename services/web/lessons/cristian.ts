/** Lessons on Cristian's algorithm: a path that is slower in one direction, and a client without its server. */

import { decisionsIn } from '../../../shared/monitor/journal/corrections.ts';
import { arrivalOf } from '../../../shared/monitor/journal/messages.ts';
import { arrowsOf } from '../../../shared/monitor/steps/arrows.ts';
import {
  diagramOf,
  markAt,
  messageName,
  type OffsetRow,
  type Picture,
} from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { linkFaultCommand, partitionCommand } from '../data/control/commands.ts';
import type { Message } from '../data/history/messages.ts';
import { cristianCluster } from './clusters.ts';
import {
  type Context,
  figuresOf,
  findEvent,
  findState,
  formatMs,
  formatOffset,
  inMs,
  type Lesson,
  type LessonStep,
  type Part,
  type Roles,
} from './lesson.ts';

const cristianLesson = { minutes: 3, topic: 'clock', assignment: 'cristian', startUs: 0 } as const;

/**
 * One request and its reply. `t0` and `t1` are readings of the client's clock, and `t` is the server's. All values are
 * in microseconds.
 */
interface Exchange {
  readonly request: Message;
  readonly reply: Message;
  readonly t0: number;
  readonly t: number;
  readonly t1: number;
  readonly roundTrip: number;
  /** The client's correction and its error bound. */
  readonly by: number;
  readonly bound: number;
}

/** Tenths of a millisecond are enough to show the drift. */
const rounded = (us: unknown): number => Math.round(Number(us) / 100) * 100;

function findExchange(context: Context): Exchange | undefined {
  const [request, reply] = ['cristian.request', 'cristian.reply'].map((wanted) =>
    context.messages.find(({ kind }) => kind === wanted),
  );
  const sampled = findEvent(context, 'cristian.sampled');
  const read = findEvent(context, 'cristian.read');
  if (request === undefined || reply === undefined || sampled === undefined || read === undefined) return undefined;
  const t1 = rounded(sampled.clockUs);
  const roundTrip = rounded(sampled.roundTrip);
  return {
    request,
    reply,
    t0: t1 - roundTrip,
    t: rounded(sampled.server),
    t1,
    roundTrip,
    by: rounded(read.by),
    bound: rounded(read.error),
  };
}

const lanesOf = ({ leader, node }: Roles) => [
  { ...leader, label: 'server' },
  { ...node('mobile'), label: 'client' },
];

/** The figures of the first exchange: the request, the reply, the round-trip time and the new time. */
function firstFiguresOf(context: Context): ReturnType<typeof figuresOf> {
  const [decision] = decisionsIn(context.events);
  const nodes = lanesOf(context).map((lane) => ({ ...lane, name: lane.label, role: '' }));
  return decision === undefined
    ? []
    : figuresOf({ ...context, nodeLabels: { ...context.nodeLabels, nodes } }, decision);
}

const offsetsOf = (...rows: readonly OffsetRow[]): Picture => ({
  kind: 'offsets',
  reference: 'the server’s clock',
  rows,
});

/** The server's clock has advanced by the reply's true delay when the reply arrives. */
const errorOf = ({ reply, t, t1, by }: Exchange): number => t1 + by - (t + reply.delayUs);

const formula = ({ t, roundTrip, t1, by }: Exchange): string =>
  `Ts + RTT / 2 = ${inMs(t)} + ${inMs(roundTrip)} / 2 = ${formatMs(t1 + by)}`;

function boundStep(context: Context, exchange: Exchange): LessonStep {
  const { roundTrip, bound } = exchange;
  return {
    rule: 'The client’s error is at most RTT / 2. This is its error bound.',
    text: `The REPLY took between 0 and ${formatMs(roundTrip)}, and the client assumed the midpoint. So the server’s clock lies within the band.`,
    picture: offsetsOf({
      label: 'client',
      hue: context.node('mobile').hue,
      us: errorOf(exchange),
      boundUs: bound,
      text: `bound ±${formatMs(bound)}`,
    }),
    working: [`RTT / 2 = ${inMs(roundTrip)} / 2 = ${formatMs(bound)}`],
  };
}

/** Creates a part about the next exchange. */
const exchangePart = (
  stepCount: number,
  describe: (context: Context, exchange: Exchange) => readonly LessonStep[],
): Part => ({
  stepCount,
  explain(context) {
    const exchange = findExchange(context);
    return exchange && { atUs: arrivalOf(exchange.reply), steps: describe(context, exchange) };
  },
});

const extraDelayMs = 20;

export const asymmetryLesson: Lesson = {
  ...cristianLesson,
  ...nameLesson('asymmetry'),
  summary: 'Set a clock from a time server and bound its error.',
  experiment: cristianCluster(0, 0, 7),
  parts: [
    exchangePart(6, (context, exchange) => {
      const { t0, t, t1, by, reply } = exchange;
      const [asks, replies, arrives, sets] = firstFiguresOf(context);
      return [
        {
          rule: 'In Cristian’s algorithm, a client sends a REQUEST to a time server and notes the time T0 on its own clock.',
          text: `The client’s clock is wrong and shows ${formatMs(t0)}. Time runs from left to right.`,
          ...asks,
        },
        {
          rule: 'The server sends a REPLY with the time Ts on its clock.',
          text: `The server’s clock shows ${formatMs(t)}. That time is already out of date when the REPLY arrives.`,
          ...replies,
        },
        {
          rule: 'The client notes the time T1 when the REPLY arrives. The round-trip time is RTT = T1 − T0.',
          text: 'T0 and T1 come from the same clock, so it does not matter that this clock is wrong.',
          ...arrives,
        },
        {
          rule: 'The client sets its clock to Ts + RTT / 2. It assumes that the REPLY took half the round trip.',
          text: `The client’s clock moves from ${formatMs(t1)} to ${formatMs(t1 + by)}. The server’s clock now shows ${formatMs(t + reply.delayUs)}.`,
          ...sets,
        },
        boundStep(context, exchange),
        {
          text: `Suppose that each REPLY takes ${extraDelayMs} ms longer than the REQUEST. How much of that becomes clock error?`,
          options: ['none of it', 'about half of it', 'all of it'],
          picture: diagramOf(lanesOf(context), { arrows: arrowsOf([exchange.request, reply]) }),
        },
      ];
    }),
    {
      ...exchangePart(2, (context, exchange) => {
        const { request, reply, t, t1, by, roundTrip, bound } = exchange;
        const error = errorOf(exchange);
        const share = -error / (reply.delayUs - request.delayUs);
        const arrows = arrowsOf(
          [request, reply],
          (message) => `${messageName(message)} takes ${formatMs(message.delayUs)}`,
        );
        return [
          {
            rule: 'The client can measure only the whole round trip, not each direction.',
            text: `It measures RTT = ${formatMs(roundTrip)} and adds ${formatMs(roundTrip / 2)} for the REPLY. The REPLY really took ${formatMs(reply.delayUs)}.`,
            picture: diagramOf(lanesOf(context), {
              arrows,
              marks: [
                markAt(reply.from, reply.sentUs, `Ts = ${formatMs(t)}`),
                markAt(reply.to, request.sentUs + roundTrip / 2, 'half of RTT', 'wait'),
              ],
            }),
            working: [formula(exchange)],
          },
          {
            rule: 'If one direction is slower, the clock is off by half the difference.',
            text: `The client shows ${formatMs(t1 + by)} when the server shows ${formatMs(t + reply.delayUs)}. More requests do not help, but the error is within the bound.`,
            picture: offsetsOf({
              label: 'client',
              hue: context.node('mobile').hue,
              us: error,
              boundUs: bound,
              text: `error ${formatOffset(error)}, bound ±${formatMs(bound)}`,
            }),
            working: [`(${inMs(request.delayUs)} − ${inMs(reply.delayUs)}) / 2 = ${formatOffset(error)}`],
            answer: share < 0.25 ? 'none of it' : share < 0.75 ? 'about half of it' : 'all of it',
          },
        ];
      }),
      // The fault replaces the link's usual delay of 10 ms, so it must include that delay.
      commands: ({ leader }) => [linkFaultCommand('delay', `${leader.name}:mobile`, 10 + extraDelayMs, '10min')],
    },
  ],
};

const rhoPpm = 50;

export const holdoverLesson: Lesson = {
  ...cristianLesson,
  ...nameLesson('holdover'),
  summary: 'What drift does to a clock and to its error bound.',
  experiment: cristianCluster(45, rhoPpm, 72),
  parts: [
    exchangePart(3, (context, exchange) => [
      {
        rule: 'In Cristian’s algorithm, a client asks a server for its time Ts and sets its own clock to Ts\u00a0+\u00a0RTT\u00a0/\u00a02.',
        text: `RTT is the round-trip time, which the client measures on its own clock: T1 − T0 = ${formatMs(exchange.roundTrip)}.`,
        ...firstFiguresOf(context)[3],
      },
      boundStep(context, exchange),
      {
        text: 'Suppose that the client is cut off from its server. Both clocks drift, and the client does not know by how much. What error bound must it report a minute later?',
        options: ['a narrower bound', 'the same bound', 'a wider bound'],
      },
    ]),
    {
      commands: ({ leader }) => [partitionCommand([[leader.name], ['mobile']], '10min', false)],
      stepCount: 3,
      explain(context) {
        const { id, hue } = context.node('mobile');
        const rows = [0, 20, 40, 60, 70].flatMap((s) => {
          const clock = findState(context, (_, atUs) => atUs >= context.sinceUs + s * 1e6)?.state.nodes.find(
            (node) => node.id === id,
          )?.clock;
          const boundUs = clock?.boundUs == null ? undefined : rounded(clock.boundUs);
          return clock === undefined ? [] : [{ label: `after ${s} s`, hue, us: rounded(clock.errorUs), boundUs }];
        });
        const [first, , , minute, last] = rows;
        if (first === undefined || minute === undefined || last === undefined) return undefined;
        const bounds = rows.map((row) => ({
          ...row,
          text: row.boundUs === undefined ? 'no bound' : `bound ±${formatMs(row.boundUs)}`,
        }));
        const steps = [
          {
            rule: 'Every clock drifts: it runs a little too fast or too slow. Without corrections, its error grows.',
            text: `After a minute without its server, the client’s error is ${formatOffset(minute.us)}. The client cannot see this error.`,
            picture: offsetsOf(
              ...rows.slice(0, -1).map(({ boundUs, ...row }) => ({ ...row, text: `error ${formatOffset(row.us)}` })),
            ),
          },
          {
            rule: 'The client assumes the worst drift, ρ, for both clocks. So its bound grows by 2 × ρ × time.',
            text: `Here ρ is ${rhoPpm} ppm, which is ${formatMs(rhoPpm)} per second. The server’s clock stays within the band.`,
            picture: offsetsOf(...bounds.slice(0, -1)),
            working: [
              `${inMs(Number(first.boundUs))} + 2 × ${inMs(rhoPpm)} × 60 = ${formatMs(Number(minute.boundUs))}`,
            ],
            answer: Number(minute.boundUs) > Number(first.boundUs) ? 'a wider bound' : 'the same bound',
          },
          {
            rule: 'If its last correction is too old, the client withdraws its bound.',
            text: 'In this lesson the limit is about a minute. The clock still runs, but with no guarantee.',
            picture: offsetsOf(...bounds),
          },
        ];
        return { atUs: context.sinceUs + 70e6, steps };
      },
    },
  ],
};
