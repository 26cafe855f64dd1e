/** The exchange that counts in a reading of Cristian's algorithm: first the textbook's arithmetic, then what the node did. */

import { formatterFor, noteMinutes } from '../../sentences/arithmetic.ts';
import { arrowOf } from '../arrows.ts';
import { type DiagramPicture, markAt } from '../pictures.ts';
import type { Cast, StoryStep } from '../story.ts';
import { type CorrectionOf, type Explanation, lanesOf } from './explanation.ts';
import { describeExchanges, describeResult, drawFit } from './fit.ts';

const maxRoundingUs = 20;
/** The unfinished slew is inferred. With a fitted line, the rate correction blurs it, so a small one is left out. */
const fittedSlew = { minUs: 5_000, unitUs: 1_000, maxBlurUs: 2_500 };

export function explainExchange(correction: CorrectionOf<'exchange'>, cast: Cast): Explanation {
  const { event, sample, rank, aloneUs, later, fit, messages, absences, limits } = correction;
  const client = cast.nameOf(event.node);
  const server = cast.nameOf(sample.of);
  const { round, number, operand, ms, signed } = formatterFor(10);
  const roundTripUs = 2 * round(sample.roundTrip / 2);
  // Readings count from a whole second, because those of a real cluster have too many digits.
  const originUs = Math.floor(Math.min(Number(sample.clockUs) - roundTripUs, sample.server) / 1e6) * 1e6;
  const t1 = round(Number(sample.clockUs) - originUs);
  const t = round(sample.server - originUs);
  const t0 = t1 - roundTripUs;
  const newTimeUs = t + roundTripUs / 2;
  const textbookUs = newTimeUs - t1;

  // The paper's formula also allows for drift during the round trip. With large drifts, a client leaves that out.
  const allowanceUs = (sample.roundTrip * limits.rhoPpm) / 1e6;
  const leftOutUs = limits.drifts === 'large' ? allowanceUs : 0;
  const toleranceUs = maxRoundingUs + 2 * (allowanceUs - leftOutUs);
  // The client adjusts its target clock, which already includes the rest of its slew.
  const restUs = aloneUs === null ? 0 : textbookUs - round(aloneUs - leftOutUs);
  const blurUs = allowanceUs + (2 * limits.rhoPpm * (event.trueUs - sample.trueUs)) / 1e6;
  const isSlewing =
    fit === undefined
      ? Math.abs(restUs) > toleranceUs
      : Math.abs(restUs) > fittedSlew.minUs && blurUs <= fittedSlew.maxBlurUs;
  const slewUs = !isSlewing ? 0 : fit === undefined ? restUs : formatterFor(fittedSlew.unitUs).round(restUs);
  const resultUs = textbookUs - slewUs;
  const slewLine = `minus the unfinished slew = ${number(textbookUs)} − ${operand(slewUs)} = ${signed(resultUs)}`;
  const working = [
    `RTT = T1 − T0 = ${number(t1)} − ${number(t0)} = ${ms(roundTripUs)}`,
    `new time = Ts + RTT / 2 = ${number(t)} + ${number(roundTripUs)} / 2 = ${ms(newTimeUs)}`,
    `adjustment from this exchange = new time − T1 = ${number(newTimeUs)} − ${number(t1)} = ${signed(textbookUs)}`,
    ...(slewUs === 0 ? [] : [slewLine]),
  ];

  // A page may lack the messages. The three readings then only keep their order.
  const [request, reply] = messages.map((message) => arrowOf(message, absences));
  const sentUs = request?.sentUs ?? sample.trueUs - sample.roundTrip;
  const servedUs = reply?.sentUs ?? sample.trueUs - sample.roundTrip / 2;
  const picture: DiagramPicture = {
    kind: 'diagram',
    lanes: [sample.of, event.node].flatMap((id) => lanesOf(cast, [id])),
    arrows: request && reply ? [request, reply] : [],
    marks: [
      markAt(event.node, sentUs, `T0 = ${ms(t0)}`),
      markAt(sample.of, servedUs, `Ts = ${ms(t)}`),
      markAt(event.node, reply?.endUs ?? sample.trueUs, `T1 = ${ms(t1)}`),
    ],
    bars: [],
  };
  const subject = event.samples === 1 ? 'An exchange' : `The ${rank} of ${event.samples} exchanges`;
  const distance = `${ms(Math.abs(textbookUs))}${noteMinutes(textbookUs)}`;
  const outcome = `${client} appeared to be ${distance} ${textbookUs < 0 ? 'ahead of' : 'behind'} ${server}`;
  const key = `The accuracy of one exchange is ±RTT / 2 = ±${ms(roundTripUs / 2)}.`;

  // The result of several exchanges never stands beside the formula, which does not give it.
  const isAlone = fit === undefined && Math.abs(event.by - resultUs) <= toleranceUs;
  const adjusted = `adjusted its clock by ${signed(isAlone ? resultUs : event.by)}`;
  const method = fit ? `fits a line to ${describeExchanges(fit)}` : `combines its ${event.samples} exchanges`;
  const combines = `${client} does not rely on this result, but ${method}.`;
  const value = { name: 'adjustment', us: event.by, text: signed(event.by) };
  const last: StoryStep = fit
    ? {
        text: `${combines} ${describeResult(fit, 'its adjustment', value.text)}`,
        ...drawFit(fit, value, cast, fit.readings.length - 1 - later),
      }
    : { text: isAlone ? `${client} ${adjusted}.` : `${combines} It ${adjusted}.`, picture };
  const steps: readonly StoryStep[] = [
    {
      text: `${client} reads its clock, T0, and sends REQUEST to ${server}.`,
      picture: { ...picture, untilUs: sentUs },
    },
    {
      text: `${server} reads its clock, Ts, and sends that time in a REPLY.`,
      picture: { ...picture, untilUs: servedUs },
    },
    {
      text: `The REPLY arrives when ${client}’s clock shows T1. This gives the round-trip time, RTT.`,
      picture,
      working: working.slice(0, 1),
    },
    {
      text: `${client} assumes that the REPLY took half the round trip. ${key}`,
      picture,
      working: working.slice(1, 2),
    },
    { text: `So ${outcome}.`, picture, working: working.slice(2) },
    last,
  ];
  const story = { title: `Cristian’s algorithm: ${subject.toLowerCase()}`, steps };
  const whole = { subject, outcome, picture, story };
  return isAlone
    ? { ...whole, working: [...working, `${client} ${adjusted}`], key }
    : { ...whole, working, key: `${key} ${combines}` };
}
