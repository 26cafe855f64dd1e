/** Turns a correction into a title, a picture and its arithmetic, in the form of the lessons. */

import { toOffset } from '../../../../shared/core/offset.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { type FinishedRound, isLeftOut } from '../../../../shared/runtime/sentences/round.ts';
import { maxInSyncUs } from '../../../../shared/runtime/sentences/sync-status.ts';
import { leadersOf } from '../../../console/protocol/leaders.ts';
import type { ConsoleEvent, NodeView } from '../../../console/protocol/live-frames.ts';
import { markAt, type OffsetRow, type Picture } from '../../lessons/pictures.ts';
import { averageNameOf, formatterFor } from '../../text/arithmetic.ts';
import { type Correction, isLarge, isRefusal } from './corrections.ts';

export interface Explanation {
  /** The subject, such as `Round 7`, and what happened. */
  readonly subject: string;
  readonly outcome: string;
  readonly picture: Picture;
  readonly working: readonly string[];
  readonly key: string;
}

export type Clock = NodeView & { readonly hue: number };

/** Clocks that are microseconds apart must look as if they agree. */
const minRangeUs = 5_000;
/** An unfinished adjustment below this is lost in the error of one exchange. */
const minUnfinishedUs = 1_000;

const maxRoundingUs = 20;

const rowOf = ({ name, hue }: Clock, us: number, text: string): OffsetRow => ({ label: name, hue, us, text });
const includes = (ids: unknown, id: unknown): boolean => Array.isArray(ids) && ids.includes(id);

/** Says why the chart does not show a slew of the leader that begins with the round. */
function describeOwnMove({ adjusted }: Correction): string {
  if (adjusted?.how === 'step') return ' A node that has just started may step its clock, even backwards.';
  return Math.abs(Number(adjusted?.by)) > maxInSyncUs
    ? ' A leader tells the others before it slews fast, so its own clock may start to move only in the next round.'
    : '';
}

function explainRound(correction: Correction, master: Clock, clocks: readonly Clock[]): Explanation {
  const { event, samples } = correction;
  const { round, number, operand, signed, average, meanOf } = formatterFor(isLarge(correction) ? 1_000 : 10);
  const members = clocks.filter(({ role }) => role === 'member');
  const read = members.flatMap((clock) => {
    const offset = clock === master ? 0 : samples.find(({ of }) => of === clock.id)?.offset;
    return offset === undefined ? [] : [{ id: clock.id, clock, us: round(offset) }];
  });
  const finished = event as ConsoleEvent & FinishedRound;
  const { counted = [], agreeing } = finished;
  const rule = averageNameOf(event.rule);
  const terms = counted.map(({ offset }) => round(offset));
  const voteUs = round(counted.find(({ of }) => of === master.id)?.offset ?? 0);
  const vote =
    voteUs === 0
      ? ''
      : ` ${master.name} missed rounds of an earlier leader, and does not trust its own clock yet. So the sum has its estimate of the group’s time, ${signed(voteUs)}, in place of 0.`;
  const averageUs = rule === 'mean' ? meanOf(terms, Number(event.average)) : round(event.average);
  const isOwn = counted.length === 1 && counted[0]?.of === master.id;
  const leftOut =
    agreeing < read.length
      ? ' A clock can be left out if it is far from most others, or has had no correction since its start.'
      : '';
  const target = agreeing < read.length ? `the ${rule} of ${agreeing} of them` : `their ${rule}`;
  const errorUs = Math.max(0, ...samples.map(({ error }) => Number(error)));
  const accuracy = errorUs > 0 ? ` (±${Math.ceil(errorUs / 1_000)}\u00a0ms)` : '';
  const unread = members.filter((clock) => read.every((one) => one.clock !== clock)).map(({ name }) => name);
  return {
    subject: `Round ${event.round}`,
    outcome: isOwn
      ? `${master.name} adjusted the other clocks to its own`
      : `${master.name} adjusted ${read.length} clocks to ${target}`,
    picture: {
      kind: 'offsets',
      reference: `the clock of ${master.name}`,
      minRangeUs,
      mean: { us: averageUs, text: `${rule} ${signed(averageUs)}` },
      rows: read.map((one) => ({
        ...rowOf(one.clock, one.us, `${signed(one.us)}${isLeftOut(finished, one.id) ? ', left out' : ''}`),
        toUs: averageUs,
      })),
    },
    working: [
      isOwn
        ? `Only the clock of ${master.name} counts, so the ${rule} is ${signed(averageUs)}`
        : average(rule, terms, averageUs, { showsSum: true }),
      ...read.map(
        ({ clock, us }) => `${clock.name}: ${number(averageUs)} − ${operand(us)} = ${signed(averageUs - us)}`,
      ),
    ],
    key: `Adjustment = ${rule} − offset. Here an offset is an estimate${accuracy}, is positive for a clock that is ahead, and counts an unfinished slew as done.${vote}${leftOut}${describeOwnMove(correction)}${unread.length === 0 ? '' : ` ${formatAll(unread)} did not answer.`}`,
  };
}

function explainExchange(
  { event, compared }: Correction,
  sample: ConsoleEvent,
  client: Clock,
  server: Clock,
): Explanation {
  const { round, number, operand, ms, signed } = formatterFor(10);
  const roundTripUs = 2 * round(Number(sample.roundTrip) / 2);
  // Readings count from a whole second, because those of a real cluster have too many digits.
  const originUs = Math.floor(Math.min(Number(sample.clockUs) - roundTripUs, Number(sample.server)) / 1e6) * 1e6;
  const [t1, t] = [round(Number(sample.clockUs) - originUs), round(Number(sample.server) - originUs)];
  const [t0, estimateUs] = [t1 - roundTripUs, t + roundTripUs / 2];
  const arrow = (from: Clock, to: Clock, sentUs: number, label: string) =>
    ({ from: from.id, to: to.id, sentUs, endUs: sentUs + 1, label, outcome: 'received' }) as const;
  const offsetUs = t1 - estimateUs;
  // The client compares the server's clock with the time that its own is slewing to. It does not use a slow exchange.
  const isUsed = Math.abs(Number(compared?.singleError) - roundTripUs / 2) < minUnfinishedUs;
  const unfinishedUs = isUsed ? round(-offsetUs - Number(compared?.single)) : 0;
  const isSlewing = Math.abs(unfinishedUs) >= minUnfinishedUs;
  const aloneUs = -offsetUs - (isSlewing ? unfinishedUs : 0);
  const isCombined = Number(event.samples) > 1 || Math.abs(Number(event.by) - aloneUs) > maxRoundingUs;
  return {
    subject: 'An exchange',
    outcome: `${client.name} read the clock of ${server.name}, and estimated its own offset as ${signed(offsetUs)}`,
    picture: {
      kind: 'diagram',
      lanes: [server, client].map(({ id, name, hue }) => ({ id, label: name, hue })),
      arrows: [arrow(client, server, 0, 'REQUEST'), arrow(server, client, 1, 'REPLY')],
      marks: [
        markAt(client.id, 0, `T0 = ${ms(t0)}`),
        markAt(server.id, 1, `T = ${ms(t)}`),
        markAt(client.id, 2, `T1 = ${ms(t1)}`),
      ],
      bars: [],
    },
    working: [
      `RTT = T1 − T0 = ${number(t1)} − ${number(t0)} = ${ms(roundTripUs)}`,
      `T + RTT / 2 = ${number(t)} + ${number(roundTripUs)} / 2 = ${ms(estimateUs)}`,
      `offset = T1 − (T + RTT / 2) = ${number(t1)} − ${number(estimateUs)} = ${signed(offsetUs)}`,
      isSlewing
        ? `adjustment = −offset − unfinished slew = ${number(-offsetUs)} − ${operand(unfinishedUs)} = ${signed(aloneUs)}`
        : `adjustment from this exchange = −offset = ${signed(aloneUs)}`,
      ...(isCombined
        ? [`Combined with its earlier exchanges, ${client.name} adjusted by ${signed(Number(event.by))}`]
        : []),
    ],
    key: `A clock that is ahead has a positive offset. If the server is slewing, T is the time that it is slewing to. One exchange can be wrong by up to RTT / 2 = ${ms(roundTripUs / 2)}${isCombined ? ', so the combined adjustment can differ, even in its sign' : ''}.`,
  };
}

function explainSelection({ event, samples }: Correction, client: Clock, clocks: readonly Clock[]): Explanation {
  const { ms, signed } = formatterFor(10);
  const rows = clocks.flatMap((server) => {
    const sample = samples.find(({ of }) => of === server.id);
    if (sample === undefined) return [];
    const [us, boundUs, isLeftOut] = [
      Number(sample.offset),
      Number(sample.error),
      !includes(event.truechimers, server.id),
    ];
    return [
      { ...rowOf(server, us, `${signed(us)} ±${ms(boundUs)}${isLeftOut ? ', left out' : ''}`), boundUs, isLeftOut },
    ];
  });
  const byUs = Number(event.by);
  return {
    subject: 'A reading',
    outcome: `${client.name} followed ${rows.filter(({ isLeftOut }) => !isLeftOut).length} of ${rows.length} servers, and adjusted its clock by ${signed(byUs)}`,
    picture: {
      kind: 'offsets',
      reference: `the clock of ${client.name}`,
      rows,
      mean: { us: byUs, text: signed(byUs) },
    },
    working: [],
    key: 'Each server’s clock lies within its band. A clock that is ahead has a positive offset.',
  };
}

/** The clocks as they are, for a correction that has no readings to draw. */
export function explainOffsets(subject: string, outcome: string, clocks: readonly Clock[]): Explanation {
  const { signed } = formatterFor(10);
  const rows = clocks.flatMap((clock) => {
    const us = clock.up ? toOffset(clock.clock.trueOffsetUs) : null;
    return us === null ? [] : [rowOf(clock, us, signed(us))];
  });
  return {
    subject,
    outcome,
    picture: {
      kind: 'offsets',
      reference: leadersOf({ nodes: clocks }).length > 1 ? 'the clock of each node’s own leader' : 'the leader’s clock',
      rows,
      minRangeUs,
    },
    working: [],
    key: 'These are the true offsets now. A clock that is ahead has a positive offset.',
  };
}

export function explainCorrection(correction: Correction, clocks: readonly Clock[]): Explanation | undefined {
  const { event, samples } = correction;
  const [node, server] = [event.node, event.of].map((wanted) => clocks.find(({ id }) => id === wanted));
  if (node === undefined) return undefined;
  if (isRefusal(correction))
    return explainOffsets(
      event.round === undefined ? 'A reading' : `Round ${event.round}`,
      `${node.name} moved no clock. Reason: ${event.reason}`,
      clocks,
    );
  if (event.kind === 'berkeley.round-finished') return explainRound(correction, node, clocks);
  if (event.kind === 'marzullo.selected') return explainSelection(correction, node, clocks);
  const sample = samples.at(-1);
  if (sample !== undefined && server !== undefined) return explainExchange(correction, sample, node, server);
  return explainOffsets(
    'An adjustment',
    `${node.name} moved its clock by ${formatterFor(10).signed(Number(event.by))}`,
    clocks,
  );
}
