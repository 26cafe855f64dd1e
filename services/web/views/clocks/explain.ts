/** Turns a correction into a title, a picture and its arithmetic, in the form of the lessons. */

import { toOffset } from '../../../../shared/core/offset.ts';
import { describeDuration } from '../../../../shared/core/text/duration.ts';
import { formatAll, pluralise } from '../../../../shared/core/text/plural.ts';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { ConsoleEventOf, NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import { frozenPpm } from '../../../../shared/runtime/clock-agreement.ts';
import { isFar } from '../../../../shared/runtime/sentences/sync-status.ts';
import { markAt, type OffsetRow, type OffsetScale, type Picture } from '../../lessons/pictures.ts';
import { averageNameOf, formatterFor } from '../../text/arithmetic.ts';
import { type Correction, isLarge, type Sample } from './corrections.ts';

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
const maxRoundingUs = 20;
/** A round that moves a clock this far is computed in seconds. */
const minSecondsUs = 10e6;

/** A sum needs one unit, but the user has given a large jump in minutes. */
const noteMinutes = (us: number): string => (Math.abs(us) < 120e6 ? '' : ` (${describeDuration(us)})`);

const rowOf = ({ name, hue }: Clock, us: number, text: string): OffsetRow => ({ label: name, hue, us, text });

const leftOutKey = 'An outlier or a newly started clock can be left out.';
const signKey = 'A clock that is ahead has a positive offset.';
const frozenKey = 'The offset of a frozen clock counts its earlier adjustments as done.';

const isFrozen = ({ clock }: Clock): boolean => clock.driftPpm === frozenPpm;
const listMembers = (names: readonly string[]): string =>
  names.length > 3 ? `${names.length} members` : formatAll(names);

function explainRound(
  correction: Extract<Correction, { kind: 'round' }>,
  leader: Clock,
  clocks: readonly Clock[],
  leaderErrorUs: number | undefined,
): Explanation {
  const { event } = correction;
  const { round, number, operand, signed, average, roundAverage } =
    correction.sizeUs >= minSecondsUs ? formatterFor(10_000, 's') : formatterFor(isLarge(correction) ? 1_000 : 10);
  const read = correction.clocks.flatMap(({ id, us, isLeftOut }) =>
    clocks.filter((clock) => clock.id === id).map((clock) => ({ clock, us: round(us), isLeftOut })),
  );
  const { counted = [], agreeing } = event;
  const rule = averageNameOf(event.rule);
  const terms = counted.map(({ offset }) => round(offset));
  const averageUs = roundAverage(rule, terms, event.average);
  const voteUs = round(counted.find(({ of }) => of === leader.id)?.offset ?? 0);
  const isOwn = counted.length === 1 && counted[0]?.of === leader.id && voteUs === 0;
  // Beside one large adjustment, the picture does not show the small ones.
  const far = read.filter(({ us }) => isFar(averageUs - us));
  const only = far.length === 1 ? far[0] : undefined;
  const moved =
    only === undefined
      ? `the ${isOwn ? 'other ' : ''}clocks`
      : only.clock === leader
        ? 'its own clock'
        : only.clock.name;
  const sources =
    only?.isLeftOut && agreeing === read.length - 1 && agreeing > 1
      ? `the other ${agreeing}`
      : pluralise(agreeing, 'member');
  const unread = clocks.filter((clock) => clock.role === 'member' && read.every((one) => one.clock !== clock));
  const exception =
    voteUs !== 0
      ? `${leader.name} counted the group’s time, ${signed(voteUs)}, in place of its own 0.`
      : unread.length > 0 && `No reading of ${listMembers(unread.map(({ name }) => name))}.`;
  const scaleOf = (origin: string, leaderUs: number): OffsetScale => ({
    label: `from ${origin}`,
    atZero: signed(leaderUs),
    atMean: signed(leaderUs + averageUs),
  });
  const refuses = ({ id }: Clock): boolean => correction.refusing.includes(id);
  const refusing = clocks.filter(refuses).map(({ name }) => name);
  const goal = isOwn
    ? `${refusing.length > 0 ? `the time of ${leader.name}` : 'its own time'}`
    : `the ${rule} of ${sources}`;
  const frozen = read.filter(({ clock }) => isFrozen(clock)).map(({ clock }) => clock.name);
  const describeOutcome = (): string => {
    if (refusing.length > 0) return `${listMembers(refusing)} refused to move to ${goal}`;
    if (frozen.length > 0) return `${listMembers(frozen)} cannot move to ${goal}`;
    return `${leader.name} adjusted ${moved} to ${goal}`;
  };
  const remark = exception || (frozen.length > 0 && frozenKey) || (agreeing < read.length ? leftOutKey : signKey);
  return {
    subject: `Round ${event.round}`,
    outcome: describeOutcome(),
    picture: {
      kind: 'offsets',
      reference: `the clock of ${leader.name}`,
      minRangeUs,
      mean: { us: averageUs, text: `${rule} ${signed(averageUs)}` },
      scales:
        leaderErrorUs === undefined || !isLarge(correction)
          ? undefined
          : [scaleOf(leader.name, 0), scaleOf('true time', round(leaderErrorUs))],
      rows: read.map(({ clock, us, isLeftOut }) => ({
        ...rowOf(clock, us, `${signed(us)}${noteMinutes(us)}${isLeftOut ? ', left out' : ''}`),
        ...(!refuses(clock) && !isFrozen(clock) && { toUs: averageUs }),
      })),
    },
    working: [
      average(rule, terms, averageUs),
      ...read.map(
        ({ clock, us }) =>
          `${clock.name}: ${number(averageUs)} − ${operand(us)} = ${signed(averageUs - us)}${refuses(clock) ? ', refused' : ''}`,
      ),
    ],
    key: `Adjustment = ${rule} − offset. ${remark}`,
  };
}

function explainExchange(
  event: ConsoleEventOf<'cristian.read'>,
  sample: ConsoleEventOf<'cristian.sampled'>,
  singleUs: number | undefined,
  client: Clock,
  server: Clock,
): Explanation {
  const { round, number, operand, ms, signed } = formatterFor(10);
  const roundTripUs = 2 * round(sample.roundTrip / 2);
  // Readings count from a whole second, because those of a real cluster have too many digits.
  const originUs = Math.floor(Math.min(Number(sample.clockUs) - roundTripUs, sample.server) / 1e6) * 1e6;
  const t1 = round(Number(sample.clockUs) - originUs);
  const t = round(sample.server - originUs);
  const t0 = t1 - roundTripUs;
  const estimateUs = t + roundTripUs / 2;
  const arrow = (from: Clock, to: Clock, sentUs: number, label: string) =>
    ({ from: from.id, to: to.id, sentUs, endUs: sentUs + 1, label, outcome: 'received' }) as const;
  const offsetUs = t1 - estimateUs;
  // The client adjusts its target clock, which already includes the rest of its slew.
  const slewUs = singleUs === undefined ? 0 : -offsetUs - round(singleUs);
  const isSlewing = Math.abs(slewUs) > maxRoundingUs;
  const aloneUs = isSlewing ? -offsetUs - slewUs : -offsetUs;
  const alone = isSlewing
    ? `adjustment = −offset − unfinished slew = ${number(-offsetUs)} − ${operand(slewUs)} = ${signed(aloneUs)}`
    : `adjustment = −offset = ${signed(aloneUs)}`;
  const combined = `${singleUs === undefined ? '' : 'Using its earlier exchanges too, '}${client.name} adjusted by ${signed(event.by)}`;
  return {
    subject: 'An exchange',
    outcome: `${client.name} read the clock of ${server.name}, and estimated its own offset as ${signed(offsetUs)}${noteMinutes(offsetUs)}`,
    picture: {
      kind: 'diagram',
      lanes: [server, client].map(({ id, name, hue }) => ({ id, label: name, hue })),
      arrows: [arrow(client, server, 0, 'REQUEST'), arrow(server, client, 1, 'REPLY')],
      marks: [
        markAt(client.id, 0, `T0 = ${ms(t0)}`),
        markAt(server.id, 1, `Ts = ${ms(t)}`),
        markAt(client.id, 2, `T1 = ${ms(t1)}`),
      ],
      bars: [],
    },
    working: [
      `RTT = T1 − T0 = ${number(t1)} − ${number(t0)} = ${ms(roundTripUs)}`,
      `Ts + RTT / 2 = ${number(t)} + ${number(roundTripUs)} / 2 = ${ms(estimateUs)}`,
      `offset = T1 − (Ts + RTT / 2) = ${number(t1)} − ${number(estimateUs)} = ${signed(offsetUs)}`,
      ...(Math.abs(event.by - aloneUs) <= maxRoundingUs ? [alone] : isSlewing ? [alone, combined] : [combined]),
    ],
    key: `One exchange gives the offset to within RTT / 2 = ${ms(roundTripUs / 2)}.`,
  };
}

function explainSelection(
  event: ConsoleEventOf<'marzullo.selected'>,
  samples: readonly Sample[],
  client: Clock,
  clocks: readonly Clock[],
): Explanation {
  const { ms, signed } = formatterFor(10);
  const rows = clocks.flatMap((server) => {
    const sample = samples.find(({ of }) => of === server.id);
    if (sample?.kind !== 'marzullo.sampled') return [];
    const { offset: us, error: boundUs } = sample;
    const isLeftOut = !event.truechimers.includes(server.id);
    return [
      { ...rowOf(server, us, `${signed(us)} ±${ms(boundUs)}${isLeftOut ? ', left out' : ''}`), boundUs, isLeftOut },
    ];
  });
  const byUs = event.by;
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
    key: 'Each server’s clock lies within its band.',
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
    key: 'These are the true offsets now.',
  };
}

export function explainCorrection(
  correction: Correction,
  clocks: readonly Clock[],
  leaderErrorUs?: number,
): Explanation | undefined {
  const node = clocks.find(({ id }) => id === correction.event.node);
  if (node === undefined) return undefined;
  if (correction.kind === 'round') return explainRound(correction, node, clocks, leaderErrorUs);
  if (correction.kind === 'refusal') {
    const { event } = correction;
    return explainOffsets(
      event.kind === 'marzullo.refused' ? 'A reading' : `Round ${event.round}`,
      `${node.name} moved no clock. Reason: ${event.reason}`,
      clocks,
    );
  }
  const { event, samples, singleUs } = correction;
  if (event.kind === 'marzullo.selected') return explainSelection(event, samples, node, clocks);
  const sample = samples.at(-1);
  const server = clocks.find(({ id }) => id === sample?.of);
  if (event.kind === 'cristian.read' && sample?.kind === 'cristian.sampled' && server !== undefined)
    return explainExchange(event, sample, singleUs, node, server);
  return explainOffsets(
    'An adjustment',
    `${node.name} moved its clock by ${formatterFor(10).signed(event.by)}`,
    clocks,
  );
}
