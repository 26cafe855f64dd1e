/**
 * Cristian's algorithm: each client asks a time server once, and sets its clock to the server's time plus half the
 * round trip. Here the simulated network chooses the times; `cristian-question.ts` takes them from the student.
 */

import { type NodeId, nodeId } from '../../core/protocol.ts';
import { formatAll } from '../../core/text/plural.ts';
import { type Duration, half, milliseconds, none, ppm, seconds } from '../../core/time.ts';
import { uniformDelay } from '../../runtime/faults/delay.ts';
import type { EventOf } from '../../runtime/history.ts';
import { formatCristianSheet } from '../../scenarios/catalog/lab-sheet.ts';
import type { Run, ScenarioNode } from '../../scenarios/scenario.ts';
import { baseScenario, eventsOf, messageEventsOf, never } from './cluster.ts';
import { prepareQuestion } from './cristian-question.ts';
import {
  describeOffset,
  formatClock,
  formatLength,
  formatSigned,
  toTable,
  toWorking,
  type WorkingLine,
} from './format.ts';
import { inBothWordings } from './lines.ts';
import { readCristian } from './reader/cristian.ts';
import { readQuestion } from './reader/index.ts';
import { restateOffsets } from './sentences/readings.ts';
import type { Answer, Exercise } from './types.ts';

const title = "Cristian's algorithm";
const server: ScenarioNode = { id: nodeId(1), name: 'server', role: 'member', offset: none, drift: ppm(0) };

interface Client {
  readonly id: NodeId;
  readonly name: string;
  readonly offset: Duration;
}

const describeStart = (offset: Duration): string =>
  `starts ${describeOffset(offset, "the server's clock")} (offset ${formatSigned(offset)})`;

export const cristian: Exercise = {
  name: 'cristian',
  title,
  example: { t0: '5:08:15.100', t1: '5:08:15.900', 'server-time': '5:09:25.300' },
  difference: 'The client adds half the round trip, unless it knows that request and reply have different delays.',
  assignment: 'cristian',
  prepare(typed, isRealTime) {
    const { question, input, remarks } = readQuestion(readCristian, typed, isRealTime);
    if (question.form === 'times') return prepareQuestion({ question, input, remarks }, title, isRealTime);
    const clients = question.clients.map((client, i) => ({ ...client, id: nodeId(101 + i) }));
    const timeout = seconds(2);
    return {
      input,
      remarks,
      readings: restateOffsets(question),
      given: [
        ...clients.map(({ name, offset }) => [name, describeStart(offset)] as const),
        ['Network', 'a message takes 5 to 25 ms'],
      ],
      scenario: {
        ...baseScenario('cristian', title),
        nodes: [
          server,
          ...clients.map(
            ({ id, name, offset }) =>
              ({ id, name: name.toLowerCase(), role: 'device', offset, drift: ppm(0) }) as const,
          ),
        ],
        clock: 'cristian',
        // Without drift, the estimate is exactly the textbook's.
        tuning: {
          cristian: {
            discipline: 'offset',
            rho: ppm(0),
            samples: 1,
            period: never,
            answerWithin: timeout,
            acceptWithin: timeout,
          },
        },
        delay: uniformDelay(milliseconds(5), milliseconds(25)),
        span: seconds(isRealTime ? 6 : 1),
      },
      answer: (run) => answerOf(clients, run),
    };
  },
};

interface Exchange extends Client {
  readonly sample: EventOf<'cristian.sampled'>;
  readonly read: EventOf<'cristian.read'>;
}

function answerOf(clients: readonly Client[], run: Run): Answer | undefined {
  const { history, epoch } = run;
  const exchanges = clients.flatMap((client): readonly Exchange[] => {
    const own = history.filter(({ node }) => node === client.id);
    const [sample] = eventsOf(own, 'cristian.sampled');
    const [read] = eventsOf(own, 'cristian.read');
    return sample === undefined || read === undefined ? [] : [{ ...client, sample, read }];
  });
  if (exchanges.length < clients.length) return undefined;
  return {
    summary: [
      `${formatAll(exchanges.map(({ name, read }, i) => `${name} ${i === 0 ? 'adjusts its clock ' : ''}by ${formatSigned(read.by)}`))}.`,
      ...exchanges.map(
        ({ name, sample }) =>
          `The new time of ${name} is ${formatClock(epoch + sample.server + half(sample.roundTrip), 6)}.`,
      ),
    ],
    ...inBothWordings((wording) => formatCristianSheet(run, wording).slice(0, -1)),
    ...toWorking(exchanges.flatMap((exchange, i) => [...(i === 0 ? [] : ['']), ...workingOf(exchange, epoch)])),
    result: {
      clients: exchanges.map(({ name, offset, sample, read }) => ({
        name,
        offsetUs: offset,
        roundTripUs: sample.roundTrip,
        adjustmentUs: read.by,
      })),
    },
    diagram: {
      kind: 'run',
      lanes: [{ id: server.id, name: 'SERVER' }, ...clients],
      events: messageEventsOf(history, ['cristian.request', 'cristian.reply']),
      labelOf: (message) =>
        message.kind === 'cristian.reply' ? `Ts = ${formatClock(epoch + message.clock, 6)}` : undefined,
      marks: exchanges.flatMap(({ id, sample, read }) => [
        { node: id, text: 'T0', fromUs: sample.trueUs - sample.roundTrip },
        { node: id, text: `T1: adjusts by ${formatSigned(read.by)}`, fromUs: sample.trueUs },
      ]),
    },
  };
}

function workingOf(
  { name, offset, sample: { server: serverUs, roundTrip, clockUs }, read }: Exchange,
  epoch: number,
): readonly WorkingLine[] {
  const time = (us: number): string => formatClock(epoch + us, 6);
  const rows = [
    ['request sent', `T0 = ${time(clockUs - roundTrip)} on the client's clock`],
    ['server time', `Ts = ${time(serverUs)}`],
    ['reply received', `T1 = ${time(clockUs)} on the client's clock`],
    ['round trip', `T1 - T0 = ${formatLength(roundTrip)}`],
    ['new time', `Ts + ${formatLength(roundTrip)} / 2 = ${time(serverUs + half(roundTrip))}`],
    ['adjustment', `new time - T1 = ${formatSigned(read.by)}`],
    [
      'remaining error',
      `${formatSigned(offset + read.by)}; it is at most half the round trip, ${formatLength(half(roundTrip))}`,
    ],
    ['error before', `T1 - new time = ${formatSigned(-read.by)}; this is the output's "Synchronization error"`],
  ];
  return [`${name} ${describeStart(offset)}.`, ...toTable(rows, 2, '  ')];
}
