/** A round of Berkeley's algorithm. Amounts are already rounded to the round's `unitUs`. */

import type { NameOf } from '../../core/text/names.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import { fineUnitUs, formatterOfRound } from './arithmetic.ts';
import type { Ids, Wordings } from './wordings.ts';

/** What became of a clock's adjustment. It is `open` if the clock has recorded nothing, and no loss was recorded. */
export const moves = ['step', 'slew', 'frozen', 'refused', 'ignored', 'lost', 'open'] as const;
export type Move = (typeof moves)[number];

/** `rule` is the name of the average, such as `mean`. */
interface Average {
  readonly rule: string;
  readonly terms: readonly number[];
  readonly us: number;
  readonly unitUs: number;
}

export interface RoundOutcome {
  readonly leader: number;
  /** `told` means that the nodes have not moved, for none of the other reasons. */
  readonly result: 'refused' | 'frozen' | 'lost' | 'told' | 'adjusted';
  /** Of `adjusted`: the only clock that moved far, or none if that holds for no single clock. */
  readonly nodes: Ids;
  /** `null` if only the leader's time counted. `isOthers` is set if all clocks but the moved one counted. */
  readonly average: { readonly rule: string; readonly count: number; readonly isOthers: boolean } | null;
}

const listMembers = (ids: Ids, nameOf: NameOf, max = 3): string =>
  ids.length > max ? `${ids.length} members` : formatAll(ids.map(nameOf));

function describeOutcome({ leader, result, nodes, average }: RoundOutcome, nameOf: NameOf): string {
  const name = nameOf(leader);
  const who = listMembers(nodes, nameOf);
  const sources = average?.isOthers ? `the other ${average.count}` : pluralise(average?.count ?? 1, 'member');
  const goal = average === null ? `${name}’s time` : `the ${average.rule} of ${sources}`;
  if (result === 'refused') return `${who} refused to move to ${goal}`;
  if (result === 'frozen') return `${who} cannot move to ${goal}`;
  if (result === 'lost') return `${who} did not get the adjustment to ${goal}`;
  if (result === 'told') return `${name} told ${who} to move to ${goal}`;
  const moved = nodes[0] === leader ? 'its own clock' : who;
  return average === null
    ? `${name} adjusted ${moved || 'the other clocks'} to its own time`
    : `${name} adjusted ${moved || 'the clocks'} to ${goal}`;
}

function describeMove({ move, nodes, rule }: { move: Move; nodes: Ids; rule: string }, nameOf: NameOf): string {
  const who = listMembers(nodes, nameOf, 5);
  const [one, several] = {
    step: [`${who} jumps to the ${rule} at once (a step)`, `${who} jump to the ${rule} at once (a step)`],
    slew: [`${who} moves towards the ${rule} gradually (a slew)`, `${who} move towards the ${rule} gradually (a slew)`],
    frozen: [`${who} cannot move, because its clock is frozen`, `${who} cannot move, because they are frozen`],
    refused: [`${who} refuses so large an adjustment`, `${who} refuse so large an adjustment`],
    ignored: [`${who} ignores its ADJUST`, `${who} ignore their ADJUST`],
    lost: [
      `${who} does not move, because its ADJUST does not arrive`,
      `${who} do not move, because their ADJUST does not arrive`,
    ],
    open: [`${who} has not adjusted yet`, `${who} have not adjusted yet`],
  }[move] as [string, string];
  return nodes.length === 1 ? one : several;
}

/**
 * The textbook's formula for an offset. The leader records an offset and its round trip. If times count from the poll,
 * these two give the reported time and the leader's own. Here `us` is not rounded.
 */
function workOutOffset(
  fact: { node: number; us: number; roundTripUs: number; unitUs: number },
  nameOf: NameOf,
): string {
  const { node, us, roundTripUs, unitUs } = fact;
  const fine = formatterOfRound(fineUnitUs);
  const { round, signed, unit } = formatterOfRound(unitUs);
  const halfUs = fine.round(roundTripUs / 2);
  // Rounding twice must not give another offset than rounding once.
  const offsetUs = round(fine.round(us)) === round(us) ? fine.round(us) : fine.round(us) - Math.sign(us) * fineUnitUs;
  const roundTrip = fine.number(2 * halfUs);
  const sum = `${nameOf(node)}: ${fine.number(offsetUs + halfUs)} + ${roundTrip} / 2 − ${roundTrip}`;
  const exact = fine.signed(offsetUs);
  if (signed(us) === exact) return `${sum} = ${exact}`;
  return unit === fine.unit ? `${sum} ≈ ${signed(us)}` : `${sum} = ${exact} ≈ ${signed(us)}`;
}

type Leader = { leader: number };

export const roundWordings = {
  'round-title': ({ round }: { round: number }) => `Round ${round} of the Berkeley algorithm`,
  'round-subject': ({ round }: { round: number }) => `Round ${round}`,
  'round-outcome': describeOutcome,
  'asks-for-times': ({ round }: { round: number }) => `As the leader, it asks for their times in round ${round}`,
  'one-poll-shown': () => 'A round can poll each member several times. One poll per member is shown',
  'repeats-polls'({ leader, repeats }: Leader & { repeats: readonly { of: number; polls: number }[] }, nameOf) {
    const counts = formatAll(repeats.map(({ of, polls }) => `${nameOf(of)} ${polls} times`));
    return `${nameOf(leader)} repeats a POLL if its REPORT is slow or missing, so it polls ${counts}`;
  },
  'uses-shortest': () => 'It uses the shortest round trip',
  'no-report': ({ nodes }: { nodes: Ids }, nameOf) => `It gets no usable REPORT from ${formatAll(nodes.map(nameOf))}`,
  'all-reported': () => 'Each member has reported its time',
  estimates: ({ leader }: Leader, nameOf) =>
    `From these times and the round trips, ${nameOf(leader)} estimates each clock’s offset`,
  'offset-formula': () => 'offset = reported time + RTT / 2 − own time',
  'offset-sum': workOutOffset,
  'times-from-poll': ({ leader }: Leader, nameOf) =>
    `Times count from when ${nameOf(leader)} sent the POLL, so its own time equals the RTT`,
  'own-lines': () => 'Each other member has its own line',
  'takes-average': ({ leader, rule, leftOut }: Leader & { rule: string; leftOut: Ids }, nameOf) =>
    leftOut.length === 0
      ? `${nameOf(leader)} takes the ${rule} of the offsets`
      : `${nameOf(leader)} takes the ${rule} of the offsets and leaves out ${formatAll(leftOut.map(nameOf))}`,
  'leaves-out': ({ rule, leftOut }: { rule: string; leftOut: Ids }, nameOf) =>
    `The ${rule} leaves out ${formatAll(leftOut.map(nameOf))}`,
  'new-leader': ({ leader, us, unitUs }: Leader & { us: number; unitUs: number }, nameOf) =>
    `${nameOf(leader)} is a new leader, so it counts as the group’s time, ${formatterOfRound(unitUs).signed(us)}, not as 0`,
  'no-reading': ({ nodes }: { nodes: Ids }, nameOf) => `No reading from ${listMembers(nodes, nameOf)}`,
  'own-offset-zero': () => 'Its own offset is 0',
  average: ({ rule, terms, us, unitUs }: Average) => formatterOfRound(unitUs).average(rule, terms, us),
  'group-time': ({ terms, us, unitUs }: Omit<Average, 'rule'>) =>
    `group’s time = ${formatterOfRound(unitUs).average('median', terms, us)}`,
  'adjustment-sum'(fact: { node: number; averageUs: number; us: number; unitUs: number; move: Move }, nameOf) {
    const { node, averageUs, us, unitUs, move } = fact;
    const { number, operand, signed } = formatterOfRound(unitUs);
    const remark = move === 'refused' || move === 'ignored' || move === 'lost' ? `, ${move}` : '';
    return `${nameOf(node)}: ${number(averageUs)} − ${operand(us)} = ${signed(averageUs - us)}${remark}`;
  },
  'adjustment-rule': ({ rule }: { rule: string }) => `Each adjustment is the ${rule} minus that clock’s offset`,
  'adjustment-key': ({ rule }: { rule: string }) => `Adjustment = ${rule} − offset`,
  moves: describeMove,
  'left-out-key': () => 'An outlier or a newly started clock may be left out',
  'still-adjusted': () => 'It still gets an adjustment',
  'sign-key': () => 'A clock that is ahead has a positive offset',
  'frozen-key': () => 'A frozen clock’s offset includes its pending adjustments',
  'before-key': () => 'The numbers are the offsets before the adjustment',
  'names-key': ({ leader }: Leader, nameOf) => `Each name has its offset from ${nameOf(leader)}`,
} satisfies Wordings;
