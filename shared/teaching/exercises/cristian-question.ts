/**
 * Cristian's algorithm with the times of a textbook question: one exchange, a table of exchanges from which the
 * client chooses, or one exchange for each of several clients.
 *
 * The links get the delays that give the question's round trips. The client sends each request as soon as it has the
 * last reply, whereas a question leaves pauses between them. No clock drifts, so the pauses change nothing: each
 * exchange is only shown with the question's times.
 */

import { type NodeId, nodeId } from '../../core/protocol.ts';
import { formatAll } from '../../core/text/plural.ts';
import {
  type ClockTime,
  type Duration,
  half,
  longest,
  microseconds,
  minus,
  none,
  ppm,
  seconds,
  sum,
} from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import type { EventOf } from '../../runtime/history.ts';
import { formatCristianSheet } from '../../scenarios/catalog/lab-sheet.ts';
import type { SheetWording } from '../../scenarios/catalog/sheet-wording.ts';
import type { Run, Scenario, ScenarioNode } from '../../scenarios/scenario.ts';
import { baseScenario, eventsOf, limitOffset, maxRealOffset, messageEventsOf, never } from './cluster.ts';
import type { Flag } from './fields.ts';
import {
  countDecimals,
  dayUs,
  describeOffset,
  formatClock,
  formatTwelveHourClock,
  halfDay,
  toTable,
  toWorking,
  type WorkingLine,
} from './format.ts';
import { inBothWordings, withTypedDate } from './lines.ts';
import { splitMinDelays } from './min-delays.ts';
import type { Exchange, GivenTimes } from './reader/cristian.ts';
import type { Reading } from './reader/form.ts';
import { restateTimes } from './sentences/readings.ts';
import type { Answer, Task } from './types.ts';
import { unitsOf } from './units.ts';

const server: ScenarioNode = { id: nodeId(1), name: 'server', role: 'member', offset: none, drift: ppm(0) };

interface Client {
  readonly id: NodeId;
  readonly name: string;
  readonly exchanges: readonly Exchange[];
}

const clientsOf = ({ names, exchanges }: GivenTimes): readonly Client[] =>
  names?.map((name, i) => ({ id: nodeId(101 + i), name, exchanges: exchanges.slice(i, i + 1) })) ?? [
    { id: nodeId(101), name: 'CLIENT', exchanges },
  ];

const labels: readonly (readonly [Flag, string])[] = [
  ['clients', 'Clients'],
  ['t0', 'Request sent (T0)'],
  ['t1', 'Reply received (T1)'],
  ['round-trip', 'Round trip (RTT)'],
  ['server-time', 'Server time (Ts)'],
  ['min-delay', 'Minimum delay (Tmin)'],
];

export function prepareQuestion(
  { question, input, remarks }: Reading<GivenTimes>,
  title: string,
  isRealTime: boolean,
): Task {
  return {
    input,
    remarks,
    readings: restateTimes(question),
    given: labels.flatMap(([flag, label]) => {
      const text = input[flag];
      return text === undefined ? [] : [[label, text.replaceAll(/, ?/g, ', ')] as const];
    }),
    scenario: scenarioOf(question, title, isRealTime),
    answer: (run) => answerOf(question, run),
  };
}

function scenarioOf(question: GivenTimes, title: string, isRealTime: boolean): Scenario {
  const clients = clientsOf(question);
  const { mean: minDelay, shift } = splitMinDelays(question.minDelays);
  const requestDelayOf = ({ roundTrip }: Exchange): Duration =>
    microseconds(Math.min(roundTrip, half(roundTrip) - shift));
  const replyDelayOf = (exchange: Exchange): Duration => minus(exchange.roundTrip, requestDelayOf(exchange));
  const busy = longest(...clients.map(({ exchanges }) => sum(...exchanges.map(({ roundTrip }) => roundTrip))));
  // The messages from which the client learns who the server is take the minimum delay too.
  const span = sum(busy, minDelay, minDelay, seconds(isRealTime ? 4 : 1));
  const samples = question.exchanges.length / clients.length;
  const nodeOf = ({ id, name, exchanges }: Client): ScenarioNode => {
    const best = exchanges.reduce((a, b) => (b.roundTrip < a.roundTrip ? b : a));
    const ahead = best.sentUs === undefined ? (best.offset ?? 0) : best.sentUs + half(best.roundTrip) - best.serverUs;
    const offset = limitOffset(ahead, isRealTime ? maxRealOffset : halfDay);
    return { id, name: name.toLowerCase(), role: 'device', offset, drift: ppm(0) };
  };
  const link = (from: string, to: string, message: string, delays: readonly Duration[]) =>
    ({ verb: 'delay', links: { from: [from], to: [to] }, message, delay: { distribution: 'trace', delays } }) as const;
  return {
    ...baseScenario('cristian', title),
    nodes: [server, ...clients.map(nodeOf)],
    clock: 'cristian',
    // Without drift, the estimate is exactly the textbook's.
    tuning: {
      cristian: {
        discipline: 'offset',
        estimator: 'min-rtt',
        rho: ppm(0),
        leastDelay: minDelay,
        samples,
        attempts: samples,
        period: never,
        answerWithin: span,
        acceptWithin: span,
      },
    },
    delay: constantDelay(minDelay),
    links: clients.flatMap(({ name, exchanges }) => [
      link(name.toLowerCase(), server.name, 'cristian.request', exchanges.map(requestDelayOf)),
      link(server.name, name.toLowerCase(), 'cristian.reply', exchanges.map(replyDelayOf)),
    ]),
    span,
  };
}

/** An exchange of the run, with the question's times. The round trip is the measured one. */
interface Row {
  readonly sample: EventOf<'cristian.sampled'>;
  readonly serverUs: number;
  readonly midnightUs: number | undefined;
  readonly offset: number | undefined;
  readonly roundTrip: Duration;
  readonly client: { readonly sentUs: number; readonly receivedUs: number } | undefined;
}

interface Outcome extends Client {
  readonly rows: readonly Row[];
  readonly chosen: Row;
  /** The client's corrected clock at the moment when the chosen reply arrived. */
  readonly newUs: number;
  readonly accuracy: number;
}

/** The algorithm adds this to every error bound, to allow for rounding. */
const roundingUs = 1;

function outcomeOf(question: GivenTimes, { id, name, exchanges }: Client, run: Run): Outcome | undefined {
  const history = run.history.filter(({ node }) => node === id);
  const samples = eventsOf(history, 'cristian.sampled');
  const [read] = eventsOf(history, 'cristian.read');
  const [compared] = eventsOf(history, 'cristian.compared');
  const rows = exchanges.flatMap(({ sentUs, offset, serverUs, midnightUs }, i): readonly Row[] => {
    const sample = samples[i];
    if (sample === undefined) return [];
    const { roundTrip } = sample;
    const client = sentUs === undefined ? undefined : { sentUs, receivedUs: sentUs + roundTrip };
    return [{ sample, serverUs, midnightUs, offset, roundTrip, client }];
  });
  const chosen = rows.find(({ roundTrip }) => roundTrip === read?.roundTrip);
  if (read === undefined || compared === undefined || chosen === undefined || rows.length < exchanges.length)
    return undefined;
  const { sample, serverUs } = chosen;
  const newUs = sample.clockUs + read.by + (serverUs - sample.server) + splitMinDelays(question.minDelays).shift;
  return { id, name, exchanges, rows, chosen, newUs, accuracy: compared.minRttError - roundingUs };
}

/** Formats the times of an outcome, all with the same number of decimals: 0, 3 or 6. */
function timeFormatOf({ notation, isPlain }: GivenTimes, { rows, newUs, accuracy }: Outcome): (us: number) => string {
  if (notation === 'duration') return unitsOf({ isPlain }).operand;
  const times = [newUs, accuracy, ...rows.flatMap((row) => [row.serverUs, ...Object.values(row.client ?? {})])];
  const decimals = countDecimals(times);
  return (us) => (notation === '12-hour' ? formatTwelveHourClock : formatClock)(us, decimals);
}

function adjustmentOf({ hasServerTime }: GivenTimes, { chosen: { client, offset }, newUs }: Outcome): number | null {
  if (offset !== undefined) return 0 - offset;
  return hasServerTime && client !== undefined ? newUs - client.receivedUs : null;
}

function summaryOf(question: GivenTimes, outcome: Outcome): readonly string[] {
  const units = unitsOf(question);
  const adjustment = adjustmentOf(question, outcome);
  const bound = `The accuracy is ±${units.operand(outcome.accuracy)}.`;
  const details = adjustment === null ? bound : `The adjustment is ${units.signed(adjustment)}. ${bound}`;
  if (!question.hasServerTime) return [details, "The new time is not known without the server's time."];
  return [`The client sets its clock to ${timeFormatOf(question, outcome)(outcome.newUs)}.`, details];
}

function summaryOfClients(question: GivenTimes, outcomes: readonly Outcome[]): readonly string[] {
  const details = outcomes.map((each) => `${each.name}: ${summaryOf(question, each)[Number(question.hasServerTime)]}`);
  if (!question.hasServerTime) return details;
  const times = outcomes.map(
    (each, i) => `${each.name} ${i === 0 ? 'sets its clock ' : ''}to ${timeFormatOf(question, each)(each.newUs)}`,
  );
  return [`${formatAll(times)}.`, ...details];
}

function resultOf(question: GivenTimes, outcome: Outcome) {
  const time = timeFormatOf(question.notation === '12-hour' ? { ...question, notation: '24-hour' } : question, outcome);
  return {
    roundTripUs: outcome.chosen.roundTrip,
    newTime: question.hasServerTime ? time(outcome.newUs).replaceAll(/[()]/g, '') : null,
    adjustmentUs: adjustmentOf(question, outcome),
    accuracyUs: outcome.accuracy,
  };
}

/** The lab sheet's lines have dates and seconds, and always add half the round trip. */
const fitsSheet = ({ hasServerTime, isPlain, minDelays }: GivenTimes): boolean =>
  hasServerTime && !isPlain && splitMinDelays(minDelays).shift === 0;

const onSheetError = [
  'The output\'s "Synchronization error" is the error before the adjustment.',
  'The error that remains after it is at most the accuracy.',
];

function workingOf(question: GivenTimes, outcome: Outcome): readonly WorkingLine[] {
  const { rows, exchanges } = outcome;
  const time = timeFormatOf(question, outcome);
  const isMeasured = rows.some(({ roundTrip }, i) => roundTrip !== exchanges[i]?.roundTrip);
  return [
    ...(isMeasured ? ['The client measures each round trip, so it is a little longer than in the input.'] : []),
    ...(rows.length > 1 ? formatChoice(outcome, question, time) : []),
    ...formatArithmetic(outcome, question, time),
    ...(fitsSheet(question) && outcome.chosen.client !== undefined ? onSheetError : []),
  ];
}

function answerOf(question: GivenTimes, run: Run): Answer | undefined {
  const clients = clientsOf(question);
  const outcomes = clients.flatMap((client) => outcomeOf(question, client, run) ?? []);
  const [first] = outcomes;
  if (first === undefined || outcomes.length < clients.length) return undefined;
  const { names, hasServerTime, isPlain } = question;
  const summary = names === undefined ? summaryOf(question, first) : summaryOfClients(question, outcomes);
  const listEach = <Line>(heading: (name: string) => string, write: (outcome: Outcome) => readonly Line[]) =>
    outcomes.length === 1
      ? write(first)
      : outcomes.flatMap((each) => ['', heading(each.name), ...write(each)]).slice(1);
  const resultOfClient = (outcome: Outcome) => {
    const result = resultOf(question, outcome);
    return { name: outcome.name, offsetUs: result.adjustmentUs === null ? null : 0 - result.adjustmentUs, ...result };
  };
  return {
    summary,
    ...inBothWordings((wording) =>
      fitsSheet(question)
        ? listEach(
            (name) => `Synchronising ${name}`,
            (each) => linesOf(each, run, wording),
          )
        : summary,
    ),
    ...toWorking(
      listEach(
        (name) => `${name}:`,
        (each) => workingOf(question, each),
      ),
    ),
    result:
      names === undefined
        ? { exchange: first.rows.indexOf(first.chosen) + 1, ...resultOf(question, first) }
        : { clients: outcomes.map(resultOfClient) },
    diagram: {
      kind: 'run',
      lanes: [{ id: server.id, name: 'SERVER' }, ...clients.map(({ id, name }) => ({ id, name }))],
      events: messageEventsOf(run.history, ['cristian.request', 'cristian.reply']),
      hidesTimeAxis: isPlain,
      labelOf(message, _, to) {
        if (message.kind === 'cristian.request' && first.rows.length > 1) return `${message.attempt}`;
        const outcome = outcomes.find(({ id }) => id === to);
        const row = message.kind === 'cristian.reply' && hasServerTime ? outcome?.rows[message.attempt - 1] : undefined;
        return outcome && row && `Ts = ${timeFormatOf(question, outcome)(row.serverUs)}`;
      },
      marks: outcomes.flatMap((outcome) => {
        const { id: node, chosen, newUs } = outcome;
        const text = hasServerTime ? `T1: new time ${timeFormatOf(question, outcome)(newUs)}` : 'T1';
        return [
          { node, text: 'T0', fromUs: chosen.sample.trueUs - chosen.roundTrip },
          { node, text, fromUs: chosen.sample.trueUs },
        ];
      }),
    },
  };
}

/** The lines on the client's own clock are left out if the question does not give that clock. */
function linesOf(
  { id, chosen: { sample, serverUs, midnightUs, client } }: Outcome,
  run: Run,
  wording: SheetWording,
): readonly string[] {
  const shown = { ...sample, server: serverUs as ClockTime, clockUs: (client?.receivedUs ?? 0) as ClockTime };
  const history = [shown, ...eventsOf(run.history, 'cristian.read')];
  const [returned = '', latency = '', actual = '', synchronised = '', error = ''] = formatCristianSheet(
    {
      ...run,
      scenario: { ...run.scenario, nodes: run.scenario.nodes.filter((node) => node.id === id) },
      history,
      epoch: midnightUs ?? run.epoch - (run.epoch % dayUs),
    },
    withTypedDate(wording, midnightUs),
  );
  return client === undefined ? [returned, latency, synchronised] : [returned, latency, actual, synchronised, error];
}

function formatChoice(
  { rows, chosen }: Outcome,
  { isPlain, hasServerTime }: GivenTimes,
  time: (us: number) => string,
): readonly WorkingLine[] {
  const units = unitsOf({ isPlain });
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
    ...toTable([header, ...cells], header.length),
    '',
    shortest.length === 1
      ? `The client uses request ${shortest[0]}, because the shortest round trip gives the best accuracy.`
      : `Requests ${formatAll(shortest)} have the shortest round trip, so they are equally accurate. The client uses the first.`,
  ];
}

function formatArithmetic(
  outcome: Outcome,
  question: GivenTimes,
  time: (us: number) => string,
): readonly WorkingLine[] {
  const { chosen, newUs, accuracy } = outcome;
  const { client, offset, roundTrip, serverUs } = chosen;
  const { minDelays, hasServerTime } = question;
  const units = unitsOf(question);
  const adjustmentUs = adjustmentOf(question, outcome);
  const adjustment = adjustmentUs === null ? '' : units.signed(adjustmentUs);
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
      client && ['adjustment', `new time - T1 = ${time(newUs)} - ${time(client.receivedUs)} = ${adjustment}`],
    offset !== undefined && ['adjustment', `-offset = -(${units.signed(offset)}) = ${adjustment}`],
    ['accuracy', `${minDelays === undefined ? `±RTT / 2 = ±${halfTrip}` : error} = ${bound}`],
    minDelays && request === reply && ['without Tmin', `±RTT / 2 = ±${units.operand(accuracy + request)}`],
  ].filter((row) => Array.isArray(row));
  const table = toTable(rows, 2);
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
