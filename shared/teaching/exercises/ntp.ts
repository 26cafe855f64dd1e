/**
 * The calculation of NTP (RFC 5905, section 8): the offset and the delay from the four times of an exchange. Of several
 * exchanges, the one with the least delay counts.
 *
 * NTP's offset is the server's clock minus the client's. That is the adjustment of the client, and the opposite of what
 * Lockstep calls the client's offset.
 */

import { formatAll } from '../../core/text/plural.ts';
import type { StepDiagram } from '../../diagrams/types.ts';
import {
  formatClock,
  formatLength,
  formatOperand,
  formatTwelveHourClock,
  toTable,
  toWorking,
  type WorkingLine,
} from './format.ts';
import { InputError } from './reader/form.ts';
import { readQuestion } from './reader/index.ts';
import { type NtpQuestion, readNtp, type Times } from './reader/ntp.ts';
import { ntpOrder } from './sentences/questions.ts';
import { restateNtp } from './sentences/readings.ts';
import type { Calculation } from './types.ts';

interface Estimate {
  readonly times: Times;
  /** T2 - T1. */
  readonly there: bigint;
  /** T3 - T4. */
  readonly back: bigint;
  readonly delay: bigint;
  /** NTP's offset. Like `accuracy`, it is rounded up to the unit of the times. */
  readonly adjustment: bigint;
  readonly accuracy: bigint;
}

function estimate(times: Times): Estimate {
  const [t1, t2, t3, t4] = times;
  const there = t2 - t1;
  const back = t3 - t4;
  const accuracy = (there - back + 1n) / 2n;
  return { times, there, back, delay: there - back, adjustment: back + accuracy, accuracy };
}

/** Formats values in the notation of the question. */
interface Format {
  /** A clock's reading. */
  time(value: bigint): string;
  /** Without a sign. */
  length(value: bigint): string;
  signed(value: bigint): string;
  operand(value: bigint): string;
}

/** `value` divided by 10 ** `decimals`, without a sign. */
function formatDecimal(value: bigint, decimals: number): string {
  const digits = `${value < 0 ? -value : value}`.padStart(decimals + 1, '0');
  return `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`.replace(/\.?0+$/, '');
}

function formatOf({ notation, decimals }: NtpQuestion, shown: readonly bigint[]): Format {
  const length = (value: bigint): string =>
    notation === 'number' ? formatDecimal(value, decimals) : formatLength(Number(value));
  const signed = (value: bigint): string => `${value === 0n ? '' : value < 0 ? '-' : '+'}${length(value)}`;
  const operand =
    notation === 'number'
      ? (value: bigint) => (value < 0 ? `(${signed(value)})` : length(value))
      : (us: bigint) => formatOperand(Number(us));
  const areMultiples = (unitUs: bigint): boolean => shown.every((us) => us % unitUs === 0n);
  const clockDecimals = areMultiples(1_000_000n) ? 0 : areMultiples(1_000n) ? 3 : 6;
  const clock = notation === '12-hour' ? formatTwelveHourClock : formatClock;
  const time = notation.endsWith('hour') ? (us: bigint) => clock(Number(us), clockDecimals) : operand;
  return { time, length, signed, operand };
}

const withoutBrackets = (text: string): string => text.replaceAll(/[()]/g, '');
const labels = ['Request sent (T1)', 'Request received (T2)', 'Reply sent (T3)', 'Reply received (T4)'];

export const ntp: Calculation = {
  name: 'ntp',
  title: 'NTP',
  example: { times: '1100,800,850,1200' },
  difference:
    "NTP's offset is the server's clock minus the client's, so the client adds it. Some courses use the opposite sign, or give the delay of one message, which is half.",
  solve(typed) {
    const { question, input, remarks } = readQuestion(readNtp, typed);
    const { exchanges, texts, hasLabels, isSymmetric } = question;
    const estimates = exchanges.map(estimate);
    const best = estimates.reduce((a, b) => (b.delay < a.delay ? b : a));
    const { delay, adjustment, accuracy } = best;
    const corrected = best.times[3] + adjustment;
    const format = formatOf(question, [...exchanges.flat(), corrected]);
    const { length, signed } = format;
    if (delay < 0)
      throw new InputError('times', {
        kind: 'negative-delay',
        times: texts[estimates.indexOf(best)] ?? [],
        delay: signed(delay),
      });
    if (isSymmetric && !hasLabels) throw new InputError('times', { kind: 'ntp-order', meanings: [input] });
    const newTime = withoutBrackets(format.time(corrected));
    const combined = combine(estimates, best);
    const isTable = exchanges.length > 1;
    const warnings = isSymmetric
      ? [
          'A reply is earlier than its request.',
          `That is possible only in symmetric mode, so check the order: ${ntpOrder}.`,
        ]
      : [];
    const onClient = `The client's clock is ${describeClient(adjustment, format)}.`;
    return {
      input,
      remarks,
      readings: restateNtp(question, (value) => withoutBrackets(format.time(value))),
      given: isTable
        ? texts.map((row, i) => [`Exchange ${i + 1}`, row.join(', ')])
        : labels.map((label, i) => [label, texts[0]?.[i] ?? '']),
      summary: [...warnings, `The offset is ${signed(adjustment)}, and the delay is ${length(delay)}.`, onClient],
      lines: [
        ...warnings,
        `Offset: ${signed(adjustment)}`,
        `Delay: ${length(delay)}`,
        `Accuracy: ±${length(accuracy)}`,
        onClient,
      ],
      ...toWorking([
        ...(isTable ? formatChoice(estimates, best, format) : []),
        ...formatArithmetic(best, format),
        '',
        `The client adds the offset, so at T4 it sets its clock to ${newTime}.`,
        `The true offset is between ${signed(best.back)} and ${signed(best.there)}.`,
        "This is NTP's offset: the server's clock minus the client's.",
        ...(combined === undefined
          ? []
          : [
              `If no clock drifts, request ${combined.request} with reply ${combined.reply} is more accurate: the offset is ${signed(combined.adjustment)} ±${length(combined.accuracy)}.`,
            ]),
      ]),
      result: {
        exchange: estimates.indexOf(best) + 1,
        ...toJson(best, question),
        newTime:
          question.notation === '12-hour'
            ? formatOf({ ...question, notation: '24-hour' }, [corrected]).time(corrected)
            : newTime,
        exchanges: estimates.map((each) => toJson(each, question)),
        combined:
          combined === undefined
            ? null
            : { request: combined.request, reply: combined.reply, ...toJson(combined, question) },
      },
      diagram: { kind: 'steps', ...diagramOf(best, format) },
    };
  },
};

function toJson({ adjustment, delay, accuracy }: Estimate, { decimals }: NtpQuestion) {
  const toUs = (value: bigint): number => Number(`${value}e${6 - decimals}`);
  return {
    offsetUs: toUs(-adjustment),
    adjustmentUs: toUs(adjustment),
    delayUs: toUs(delay),
    accuracyUs: toUs(accuracy),
  };
}

function describeClient(adjustment: bigint, { length }: Format): string {
  if (adjustment === 0n) return "equal to the server's";
  return `${length(adjustment)} ${adjustment < 0 ? 'ahead of' : 'behind'} the server's`;
}

/**
 * Each message limits the offset from one side, so the best request and the best reply may belong to different
 * exchanges. Returns `undefined` if they are no better than `best`, or if they contradict each other, which shows drift.
 */
function combine(estimates: readonly Estimate[], best: Estimate) {
  const request = estimates.reduce((a, b) => (b.there < a.there ? b : a));
  const reply = estimates.reduce((a, b) => (b.back > a.back ? b : a));
  const pair = estimate([request.times[0], request.times[1], reply.times[2], reply.times[3]]);
  if (pair.delay < 0 || pair.delay >= best.delay) return undefined;
  return { ...pair, request: estimates.indexOf(request) + 1, reply: estimates.indexOf(reply) + 1 };
}

function formatChoice(estimates: readonly Estimate[], best: Estimate, format: Format): readonly WorkingLine[] {
  const { time, length, signed } = format;
  const rows = estimates.map(({ times, delay, adjustment }, i) => [
    `${i + 1}`,
    ...times.map((value) => withoutBrackets(time(value))),
    length(delay),
    signed(adjustment),
  ]);
  const least = estimates.flatMap(({ delay }, i) => (delay === best.delay ? [i + 1] : []));
  return [
    ...toTable([['Exchange', 'T1', 'T2', 'T3', 'T4', 'Delay', 'Offset'], ...rows], 7),
    '',
    least.length === 1
      ? `The client uses exchange ${least[0]}, because the least delay gives the best accuracy.`
      : `Exchanges ${formatAll(least)} have the least delay, so they are equally accurate. The client uses the first.`,
  ];
}

function formatArithmetic(
  { times: [t1, t2, t3, t4], there, back, delay, adjustment, accuracy }: Estimate,
  { time, length, signed, operand }: Format,
): readonly WorkingLine[] {
  const rows = [
    ['request', `T2 - T1 = ${time(t2)} - ${time(t1)} = ${signed(there)}`],
    ['reply', `T3 - T4 = ${time(t3)} - ${time(t4)} = ${signed(back)}`],
    ['offset', `((T2 - T1) + (T3 - T4)) / 2 = (${operand(there)} + ${operand(back)}) / 2 = ${signed(adjustment)}`],
    ['delay', `(T4 - T1) - (T3 - T2) = ${operand(t4 - t1)} - ${operand(t3 - t2)} = ${length(delay)}`],
    ['accuracy', `±delay / 2 = ±${operand(delay)} / 2 = ±${operand(accuracy)}`],
  ];
  return toTable(rows, 2);
}

/** The steps are evenly spaced. A reply that left before its request arrived is drawn so. */
function diagramOf({ times }: Estimate, { time }: Format): StepDiagram {
  const client = 1;
  const server = 2;
  const [t1, t2, t3, t4] = times;
  const steps: readonly [number, number, number, number] =
    t4 < t1 ? [2, 3, 0, 1] : t3 < t2 ? [0, 2, 1, 3] : [0, 1, 2, 3];
  return {
    lanes: [
      { id: server, label: 'SERVER', hue: 1 },
      { id: client, label: 'CLIENT', hue: 2 },
    ],
    arrows: [
      { from: client, to: server, sentUs: steps[0], endUs: steps[1], label: 'REQUEST', outcome: 'received' },
      { from: server, to: client, sentUs: steps[2], endUs: steps[3], label: 'REPLY', outcome: 'received' },
    ],
    marks: [client, server, server, client].map((node, i) => ({
      node,
      atUs: steps[i] ?? 0,
      text: `T${i + 1} = ${withoutBrackets(time(times[i] ?? 0n))}`,
      kind: 'step',
    })),
    bars: [],
  };
}
