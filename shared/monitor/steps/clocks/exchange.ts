/** The exchange that counts in a reading of Cristian's algorithm: first the textbook's arithmetic, then what the node did. */

import { fineUnitUs, formatterFor } from '../../sentences/arithmetic.ts';
import type { Fact } from '../../sentences/facts.ts';
import { arrowOf } from '../arrows.ts';
import { type DiagramPicture, markAt } from '../pictures.ts';
import type { Draft, NodeLabels } from '../story.ts';
import { type CorrectionOf, type ExplanationDraft, lanesOf } from './explanation.ts';
import { draftFit } from './fit.ts';

const maxRoundingUs = 20;
/** The unfinished slew is inferred. With a fitted line, the rate correction blurs it, so a small one is left out. */
const fittedSlew = { minUs: 5_000, unitUs: 1_000, maxBlurUs: 2_500 };

export function draftExchange(correction: CorrectionOf<'exchange'>, nodeLabels: NodeLabels): ExplanationDraft {
  const { event, sample, rank, aloneUs, later, fit, messages, absences, limits } = correction;
  const { node, samples: exchanges } = event;
  const server = sample.of;
  const { round, ms } = formatterFor(fineUnitUs);
  const roundTripUs = 2 * round(sample.roundTrip / 2);
  // Readings count from a whole second, because those of a real cluster have too many digits.
  const originUs = Math.floor(Math.min(Number(sample.clockUs) - roundTripUs, sample.server) / 1e6) * 1e6;
  const t1 = round(Number(sample.clockUs) - originUs);
  const ts = round(sample.server - originUs);
  const t0 = t1 - roundTripUs;
  const newTimeUs = ts + roundTripUs / 2;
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
  const working: readonly Fact[] = [
    { kind: 'round-trip-sum', t0, t1 },
    { kind: 'new-time-sum', ts, roundTripUs },
    { kind: 'exchange-sum', newTimeUs, t1 },
    ...(slewUs === 0 ? [] : [{ kind: 'slew-sum', byUs: textbookUs, slewUs } as const]),
  ];

  // A page may lack the messages. The three readings then only keep their order.
  const [request, reply] = messages.map((message) => arrowOf(message, absences));
  const sentUs = request?.sentUs ?? sample.trueUs - sample.roundTrip;
  const servedUs = reply?.sentUs ?? sample.trueUs - sample.roundTrip / 2;
  const picture: DiagramPicture = {
    kind: 'diagram',
    lanes: [sample.of, event.node].flatMap((id) => lanesOf(nodeLabels, [id])),
    arrows: request && reply ? [request, reply] : [],
    marks: [
      markAt(event.node, sentUs, `T0 = ${ms(t0)}`),
      markAt(sample.of, servedUs, `Ts = ${ms(ts)}`),
      markAt(event.node, reply?.endUs ?? sample.trueUs, `T1 = ${ms(t1)}`),
    ],
    bars: [],
  };
  const distance = { node, server, byUs: textbookUs };
  const accuracy: Fact = { kind: 'accuracy', roundTripUs };

  // The result of several exchanges never stands beside the formula, which does not give it.
  const isAlone = fit === undefined && Math.abs(event.by - resultUs) <= toleranceUs;
  const adjusted: Fact = { kind: 'adjusted', node, byUs: resultUs };
  const instead: Fact = fit
    ? { kind: 'fits-instead', node, exchanges: fit.exchanges }
    : { kind: 'combines-instead', node, exchanges };
  const last: Draft = fit
    ? draftFit(instead, fit, { us: event.by, unitUs: fineUnitUs }, nodeLabels, fit.readings.length - 1 - later)
    : { text: isAlone ? [adjusted] : [instead, { kind: 'combined-adjustment', byUs: event.by }], picture };
  return {
    subject: { kind: 'exchange-subject', rank, exchanges },
    outcome: { kind: 'distance', ...distance },
    picture,
    working: isAlone ? [...working, adjusted] : working,
    key: isAlone ? [accuracy] : [accuracy, instead],
    title: { kind: 'exchange-title', rank, exchanges },
    steps: [
      { text: [{ kind: 'reads-t0', node, server }], picture: { ...picture, untilUs: sentUs } },
      { text: [{ kind: 'reads-ts', server }], picture: { ...picture, untilUs: servedUs } },
      { text: [{ kind: 'reads-t1', node }], picture, working: working.slice(0, 1) },
      { text: [{ kind: 'assumes-half', node }, accuracy], picture, working: working.slice(1, 2) },
      { text: [{ kind: 'distance-follows', ...distance }], picture, working: working.slice(2) },
      last,
    ],
  };
}
