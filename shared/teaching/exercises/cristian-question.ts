/**
 * Cristian's algorithm with the times of a textbook question: one exchange, or a table of exchanges from which the
 * client chooses.
 *
 * The links get the delays that give the question's round trips. The client sends each request as soon as it has the
 * last reply, whereas a question leaves pauses between them. No clock drifts, so the pauses change nothing: each
 * exchange is only shown with the question's times.
 */

import { nodeId } from '../../core/protocol.ts';
import { formatAll } from '../../core/text/plural.ts';
import { formatTable } from '../../core/text/table.ts';
import { type ClockTime, type Duration, half, microseconds, minus, none, ppm, seconds, sum } from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import type { EventOf } from '../../runtime/history.ts';
import { formatCristianSheet } from '../../simulation/scenario/catalog/lab-sheet.ts';
import type { Run, Scenario, ScenarioNode } from '../../simulation/scenario/scenario.ts';
import { baseScenario, eventsOf, limitOffset, messageEventsOf, never } from './cluster.ts';
import { parseQuestion, type Question } from './exchange-input.ts';
import { countDecimals, dayUs, describeOffset, formatClock, formatTwelveHourClock } from './format.ts';
import { halfDay, maxRealOffset } from './input.ts';
import type { Answer, Flag, Input, Task } from './types.ts';

const server: ScenarioNode = { id: nodeId(1), name: 'server', role: 'member', offset: none, drift: ppm(0) };
const client: ScenarioNode = { id: nodeId(101), name: 'client', role: 'device', offset: none, drift: ppm(0) };

const labels: readonly (readonly [Flag, string])[] = [
  ['t0', 'Request sent (T0)'],
  ['t1', 'Reply received (T1)'],
  ['round-trip', 'Round trip (RTT)'],
  ['server-time', 'Server time (Ts)'],
  ['min-delay', 'Minimum delay (Tmin)'],
];

export function prepareQuestion(input: Input, title: string, isRealTime: boolean): Task {
  const question = parseQuestion(input, seconds(isRealTime ? 60 : 1_800));
  return {
    input: question.input,
    given: labels.flatMap(([flag, label]) => {
      const text = question.input[flag];
      return text === undefined ? [] : [[label, text.replaceAll(',', ', ')] as const];
    }),
    scenario: scenarioOf(question, title, isRealTime),
    programError: `your program chooses when it asks the server, so it cannot be given a question's times: use --clients`,
    answer: (run) => answerOf(question, run),
  };
}

/**
 * The algorithm knows one minimum delay. Two different ones give the accuracy of their mean, and move the estimate by
 * half their difference.
 */
function splitMinDelays({ minDelays: [request, reply] = [none, none] }: Question) {
  const mean = microseconds(Math.floor((request + reply) / 2));
  return { mean, shift: minus(mean, request) };
}

function scenarioOf(question: Question, title: string, isRealTime: boolean): Scenario {
  const { exchanges } = question;
  const { mean: minDelay, shift } = splitMinDelays(question);
  const requestDelayOf = (roundTrip: Duration): Duration => microseconds(Math.min(roundTrip, half(roundTrip) - shift));
  const roundTrips = exchanges.map(({ roundTrip }) => roundTrip);
  // The messages from which the client learns who the server is take the minimum delay too.
  const span = sum(...roundTrips, minDelay, minDelay, seconds(isRealTime ? 4 : 1));
  const best = exchanges.reduce((a, b) => (b.roundTrip < a.roundTrip ? b : a));
  const offset = best.sentUs === undefined ? 0 : best.sentUs + half(best.roundTrip) - best.serverUs;
  const link = (from: ScenarioNode, to: ScenarioNode, message: string, delays: readonly Duration[]) =>
    ({
      verb: 'delay',
      links: { from: [from.name], to: [to.name] },
      message,
      delay: { distribution: 'trace', delays },
    }) as const;
  return {
    ...baseScenario('cristian', title),
    nodes: [server, { ...client, offset: limitOffset(offset, isRealTime ? maxRealOffset : halfDay) }],
    clock: 'cristian',
    // Without drift, the estimate is exactly the textbook's.
    tuning: {
      cristian: {
        discipline: 'offset',
        estimator: 'min-rtt',
        rho: ppm(0),
        leastDelay: minDelay,
        samples: exchanges.length,
        attempts: exchanges.length,
        period: never,
        answerWithin: span,
        acceptWithin: span,
      },
    },
    delay: constantDelay(minDelay),
    links: [
      link(client, server, 'cristian.request', roundTrips.map(requestDelayOf)),
      link(
        server,
        client,
        'cristian.reply',
        roundTrips.map((roundTrip) => minus(roundTrip, requestDelayOf(roundTrip))),
      ),
    ],
    span,
  };
}

/** An exchange of the run, with the question's times. The round trip is the measured one. */
interface Row {
  readonly sample: EventOf<'cristian.sampled'>;
  readonly serverUs: number;
  readonly midnightUs: number | undefined;
  readonly roundTrip: Duration;
  readonly client: { readonly sentUs: number; readonly receivedUs: number } | undefined;
}

interface Outcome {
  readonly rows: readonly Row[];
  readonly chosen: Row;
  /** The client's corrected clock at the moment when the chosen reply arrived. */
  readonly newUs: number;
  readonly accuracy: number;
}

/** The algorithm adds this to every error bound, to allow for rounding. */
const roundingUs = 1;

function outcomeOf(question: Question, { history }: Run): Outcome | undefined {
  const { exchanges } = question;
  const samples = eventsOf(history, 'cristian.sampled');
  const [[read], [compared]] = [eventsOf(history, 'cristian.read'), eventsOf(history, 'cristian.compared')];
  const rows = exchanges.flatMap(({ sentUs, serverUs, midnightUs }, i): readonly Row[] => {
    const sample = samples[i];
    if (sample === undefined) return [];
    const { roundTrip } = sample;
    const client = sentUs === undefined ? undefined : { sentUs, receivedUs: sentUs + roundTrip };
    return [{ sample, serverUs, midnightUs, roundTrip, client }];
  });
  const chosen = rows.find(({ roundTrip }) => roundTrip === read?.roundTrip);
  if (read === undefined || compared === undefined || chosen === undefined || rows.length < exchanges.length)
    return undefined;
  const { sample, serverUs } = chosen;
  const newUs = sample.clockUs + read.by + (serverUs - sample.server) + splitMinDelays(question).shift;
  return { rows, chosen, newUs, accuracy: compared.minRttError - roundingUs };
}

/** Formats the times of an outcome, all with the same number of decimals: 0, 3 or 6. */
function timeFormatOf({ notation, units }: Question, { rows, newUs, accuracy }: Outcome): (us: number) => string {
  if (notation === 'duration') return units.operand;
  const times = [newUs, accuracy, ...rows.flatMap((row) => [row.serverUs, ...Object.values(row.client ?? {})])];
  const decimals = countDecimals(times);
  return (us) => (notation === '12-hour' ? formatTwelveHourClock : formatClock)(us, decimals);
}

function answerOf(question: Question, run: Run): Answer | undefined {
  const outcome = outcomeOf(question, run);
  if (outcome === undefined) return undefined;
  const { rows, chosen, newUs, accuracy } = outcome;
  const time = timeFormatOf(question, outcome);
  const isMeasured = rows.some(({ roundTrip }, i) => roundTrip !== question.exchanges[i]?.roundTrip);
  const { units, hasServerTime } = question;
  const adjustment = hasServerTime && chosen.client !== undefined ? newUs - chosen.client.receivedUs : null;
  const bound = `The accuracy is ±${units.operand(accuracy)}.`;
  const summary = hasServerTime
    ? [
        `The client sets its clock to ${time(newUs)}.`,
        adjustment === null ? bound : `The adjustment is ${units.signed(adjustment)}. ${bound}`,
      ]
    : [bound, "The new time is not known without the server's time."];
  // The lab sheet's lines have dates and seconds, and always add half the round trip.
  const fitsSheet = hasServerTime && !units.isPlain && splitMinDelays(question).shift === 0;
  const jsonTime = question.notation === '12-hour' ? timeFormatOf({ ...question, notation: '24-hour' }, outcome) : time;
  return {
    summary,
    lines: fitsSheet ? linesOf(chosen, run) : summary,
    working: [
      ...question.remarks,
      ...(isMeasured ? ['The client measures each round trip, so it is a little longer than in the input.'] : []),
      ...(rows.length > 1 ? formatChoice(outcome, question, time) : []),
      ...formatArithmetic(outcome, question, time),
    ],
    result: {
      exchange: rows.indexOf(chosen) + 1,
      roundTripUs: chosen.roundTrip,
      newTime: hasServerTime ? jsonTime(newUs).replaceAll(/[()]/g, '') : null,
      adjustmentUs: adjustment,
      accuracyUs: accuracy,
    },
    diagram: {
      lanes: [server, client].map(({ id, name }) => ({ id, name: name.toUpperCase() })),
      events: messageEventsOf(run.history, ['cristian.request', 'cristian.reply']),
      hidesTimeAxis: units.isPlain,
      labelOf(message) {
        if (message.kind === 'cristian.request' && rows.length > 1) return `${message.attempt}`;
        const row = message.kind === 'cristian.reply' && hasServerTime ? rows[message.attempt - 1] : undefined;
        return row && `Ts = ${time(row.serverUs)}`;
      },
      marks: [
        { node: client.id, text: 'T0', fromUs: chosen.sample.trueUs - chosen.roundTrip },
        { node: client.id, text: hasServerTime ? `T1: new time ${time(newUs)}` : 'T1', fromUs: chosen.sample.trueUs },
      ],
    },
  };
}

/** The lines on the client's own clock are left out if the question does not give that clock. */
function linesOf({ sample, serverUs, midnightUs, client }: Row, run: Run): readonly string[] {
  const shown = { ...sample, server: serverUs as ClockTime, clockUs: (client?.receivedUs ?? 0) as ClockTime };
  const history = [shown, ...eventsOf(run.history, 'cristian.read')];
  const [returned = '', latency = '', actual = '', synchronised = '', error = ''] = formatCristianSheet({
    ...run,
    history,
    epoch: midnightUs ?? run.epoch - (run.epoch % dayUs),
  });
  return client === undefined ? [returned, latency, synchronised] : [returned, latency, actual, synchronised, error];
}

function formatChoice(
  { rows, chosen }: Outcome,
  { units, hasServerTime }: Question,
  time: (us: number) => string,
): readonly string[] {
  const header = [
    'Request',
    ...(chosen.client === undefined ? [] : ['T0', 'T1']),
    'Round trip',
    ...(hasServerTime ? ['Server time'] : []),
  ];
  const cells = rows.map(({ client, roundTrip, serverUs }, i) => [
    `${i + 1}`,
    ...(client === undefined ? [] : [time(client.sentUs), time(client.receivedUs)]),
    units.length(roundTrip),
    ...(hasServerTime ? [time(serverUs)] : []),
  ]);
  const shortest = rows.flatMap(({ roundTrip }, i) => (roundTrip === chosen.roundTrip ? [i + 1] : []));
  return [
    ...formatTable([header, ...cells], { leftColumns: header.length }),
    '',
    shortest.length === 1
      ? `The client uses request ${shortest[0]}, because the shortest round trip gives the best accuracy.`
      : `Requests ${formatAll(shortest)} have the shortest round trip, so they are equally accurate. The client uses the first.`,
  ];
}

function formatArithmetic(
  { chosen: { client, roundTrip, serverUs }, newUs, accuracy }: Outcome,
  { minDelays, units, hasServerTime }: Question,
  time: (us: number) => string,
): readonly string[] {
  const halfTrip = `${units.operand(roundTrip)} / 2`;
  const bound = `±${units.operand(accuracy)}`;
  const difference = client && `T1 - T0 = ${time(client.receivedUs)} - ${time(client.sentUs)} = `;
  const [request, reply] = minDelays ?? [none, none];
  const [trip, there, back] = [roundTrip, request, reply].map(units.operand);
  const [estimate, error] =
    request === reply
      ? [`Ts + RTT / 2 = ${time(serverUs)} + ${halfTrip}`, `±(RTT / 2 - Tmin) = ±(${halfTrip} - ${there})`]
      : [
          `Ts + (RTT - Treq + Trep) / 2 = ${time(serverUs)} + (${trip} - ${there} + ${back}) / 2`,
          `±(RTT - Treq - Trep) / 2 = ±(${trip} - ${there} - ${back}) / 2`,
        ];
  const rows = [
    ['round trip', `RTT = ${difference ?? ''}${units.length(roundTrip)}`],
    request !== reply && ['minimum', `Treq = ${there} for the request, Trep = ${back} for the reply`],
    hasServerTime && ['new time', `${estimate} = ${time(newUs)}`],
    hasServerTime &&
      client && [
        'adjustment',
        `new time - T1 = ${time(newUs)} - ${time(client.receivedUs)} = ${units.signed(newUs - client.receivedUs)}`,
      ],
    ['accuracy', `${minDelays === undefined ? `±RTT / 2 = ±${halfTrip}` : error} = ${bound}`],
    minDelays && request === reply && ['without Tmin', `±RTT / 2 = ±${units.operand(accuracy + request)}`],
  ].filter((row) => Array.isArray(row));
  const table = formatTable(rows, { leftColumns: 2 });
  if (!hasServerTime) return table;
  return [
    ...table,
    '',
    ...(client === undefined
      ? []
      : [
          `By this estimate, the client's clock is ${describeOffset(client.receivedUs - newUs, "the server's", units.length)}.`,
        ]),
    `The client sets its clock to ${time(newUs)}, with an accuracy of ${bound}.`,
    `The server's clock is then between ${time(newUs - accuracy)} and ${time(newUs + accuracy)}.`,
  ];
}
