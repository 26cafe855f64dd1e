/** A round of Berkeley's algorithm. */

import { median } from '../../../core/maths.ts';
import { formatAll, pluralise } from '../../../core/text/plural.ts';
import type { Step } from '../../../simulation/diagram/in-groups.ts';
import { isLargeAdjustment } from '../../journal/corrections.ts';
import { averageNameOf, formatterFor, noteMinutes } from '../../sentences/arithmetic.ts';
import { arrowOf, describeOutcomes, describeStep } from '../arrows.ts';
import { type GroupPicture, markAt, type OffsetPicture } from '../pictures.ts';
import type { Cast, StoryStep } from '../story.ts';
import { type CorrectionOf, type Explanation, lanesOf } from './explanation.ts';
import { describeExchanges, describeResult, drawFit } from './fit.ts';
import { describeRepeats, workOutOffsets } from './polls.ts';

type Round = CorrectionOf<'round'>;
/** What became of a clock's adjustment. It is `open` if the clock has recorded nothing, and no loss was recorded. */
type Move = 'step' | 'slew' | 'frozen' | 'refused' | 'ignored' | 'lost' | 'open';

/** Clocks that are microseconds apart must look as if they agree. */
export const minRangeUs = 5_000;
/** A round that moves a clock further than this is computed in whole milliseconds, and from the second amount in seconds. */
const maxFineUs = 10_000;
const minSecondsUs = 10e6;
const maxNames = 5;

const leftOutKey = 'An outlier or a newly started clock may be left out.';
const signKey = 'A clock that is ahead has a positive offset.';
const frozenKey = 'A frozen clock’s offset includes its pending adjustments.';

const predicatesOf = (goal: string): Readonly<Record<Move, readonly [one: string, several: string]>> => ({
  step: [`jumps to ${goal} at once (a step)`, `jump to ${goal} at once (a step)`],
  slew: [`moves towards ${goal} gradually (a slew)`, `move towards ${goal} gradually (a slew)`],
  frozen: ['cannot move, because its clock is frozen', 'cannot move, because they are frozen'],
  refused: ['refuses so large an adjustment', 'refuse so large an adjustment'],
  ignored: ['ignores its ADJUST', 'ignore their ADJUST'],
  lost: ['does not move, because its ADJUST does not arrive', 'do not move, because their ADJUST does not arrive'],
  open: ['has not adjusted yet', 'have not adjusted yet'],
});

const listMembers = (clocks: readonly { readonly name: string }[], max = 3): string =>
  clocks.length > max ? `${clocks.length} members` : formatAll(clocks.map(({ name }) => name));

function moveOf({ answers, frozen, messages, absences, untilUs }: Round, id: number): Move {
  const answer = answers.find(({ node, trueUs }) => node === id && trueUs <= untilUs);
  if (answer?.kind === 'berkeley.adjusted') return frozen.includes(id) ? 'frozen' : answer.how;
  if (answer !== undefined) return answer.reason === 'panic' ? 'refused' : 'ignored';
  const adjust = messages.find(({ kind, to }) => kind === 'berkeley.adjust' && to === id);
  return adjust && arrowOf(adjust, absences, '', untilUs).outcome === 'lost' ? 'lost' : 'open';
}

/** A new leader counts as the median of the clocks that have a vote, of which it may then exclude some. */
function findGroup({ event, clocks }: Round, voteUs: number): Round['clocks'] {
  const others = clocks.filter(({ id }) => id !== event.node);
  const voters = others.filter(({ id }) => event.averaged.includes(id));
  const givesVote = (group: Round['clocks']): boolean => Math.abs(median(group.map(({ us }) => us)) - voteUs) < 1;
  return [voters, others].find((group) => group.length > 0 && givesVote(group)) ?? [];
}

export function explainRound(correction: Round, cast: Cast): Explanation {
  const { event, sizeUs, fit, repeats, limits, absences, untilUs } = correction;
  const { counted = [], agreeing } = event;
  const formatter = sizeUs >= minSecondsUs ? formatterFor(10_000, 's') : formatterFor(sizeUs > maxFineUs ? 1_000 : 10);
  const { round, number, operand, signed, average, roundAverage } = formatter;
  const leader = cast.nameOf(event.node);
  const rule = averageNameOf(event.rule);
  const ownUs = counted.find(({ of }) => of === event.node)?.offset ?? 0;
  const group = round(ownUs) === 0 ? [] : findGroup(correction, ownUs).map(({ us }) => round(us));
  const voteUs = group.length === 0 ? round(ownUs) : roundAverage('median', group, ownUs);
  const terms = counted.map(({ of, offset }) => (of === event.node ? voteUs : round(offset)));
  const averageUs = roundAverage(rule, terms, event.average);
  const read = correction.clocks.flatMap(({ id, us, isLeftOut }) =>
    lanesOf(cast, [id]).map((lane) => ({ ...lane, us: round(us), isLeftOut, move: moveOf(correction, id) })),
  );
  const withMove = (move: Move) => read.filter((clock) => clock.move === move);
  const unread = cast.nodes.filter(({ id, role }) => role === 'member' && read.every((clock) => clock.id !== id));
  const exception =
    voteUs !== 0
      ? `${leader} is a new leader, so it counts as the group’s time, ${signed(voteUs)}, not as 0.`
      : unread.length > 0 && `No reading from ${listMembers(unread)}.`;

  function describeOutcome(): string {
    const isOwn = counted.length === 1 && counted[0]?.of === event.node && voteUs === 0;
    // Beside one large adjustment, the picture does not show the small ones.
    const far = read.filter(({ us }) => isLargeAdjustment(averageUs - us, limits));
    const only = far.length === 1 ? far[0] : undefined;
    const isOthers = only?.isLeftOut && agreeing === read.length - 1 && agreeing > 1;
    const sources = isOthers ? `the other ${agreeing}` : pluralise(agreeing, 'member');
    const goal = isOwn ? `${leader}’s time` : `the ${rule} of ${sources}`;
    if (withMove('refused').length > 0) return `${listMembers(withMove('refused'))} refused to move to ${goal}`;
    if (withMove('frozen').length > 0) return `${listMembers(withMove('frozen'))} cannot move to ${goal}`;
    if (withMove('lost').length > 0) return `${listMembers(withMove('lost'))} did not get the adjustment to ${goal}`;
    const unmoved = [...withMove('ignored'), ...far.filter(({ move }) => move === 'open')];
    if (unmoved.length > 0) return `${leader} told ${listMembers(unmoved)} to move to ${goal}`;
    const moved = only?.id === event.node ? 'its own clock' : (only?.name ?? `the ${isOwn ? 'other ' : ''}clocks`);
    return `${leader} adjusted ${moved} to ${isOwn ? 'its own time' : goal}`;
  }

  const before: OffsetPicture = {
    kind: 'offsets',
    reference: `${leader}’s clock`,
    minRangeUs,
    mean: { us: averageUs, text: `${rule} ${signed(averageUs)}` },
    rows: read.map(({ id, label, hue, us, isLeftOut }) => {
      const vote = id === event.node && voteUs !== 0 ? `, counts as ${signed(voteUs)}` : '';
      return { label, hue, us, text: `${signed(us)}${noteMinutes(us)}${isLeftOut ? ', left out' : vote}` };
    }),
  };
  const after = before.rows.map((row, i) => {
    const move = read[i]?.move;
    return move === 'step' || move === 'slew' ? { ...row, toUs: averageUs, isUnderWay: move === 'slew' } : row;
  });
  const sum = average(rule, terms, averageUs);
  const vote = voteUs === 0 || group.length === 0 ? [] : [`group’s time = ${average('median', group, voteUs)}`];
  const differences = read.map(({ name, us, move }) => {
    const remark = move === 'refused' || move === 'ignored' || move === 'lost' ? `, ${move}` : '';
    return `${name}: ${number(averageUs)} − ${operand(us)} = ${signed(averageUs - us)}${remark}`;
  });

  const [polls, reports, adjusts] = ['POLL', 'REPORT', 'ADJUST'].map((label): Step => {
    const sent = correction.messages.filter(({ sentUs }) => sentUs <= untilUs);
    const arrows = sent.map((message) => arrowOf(message, absences, undefined, untilUs));
    return { kind: 'send', label, arrows: arrows.filter((arrow) => arrow.label === label), marks: [] };
  }) as [Step, Step, Step];
  const marks = read.flatMap(({ id, us, move }) => {
    const answer = correction.answers.find(({ node }) => node === id);
    const isMade = answer !== undefined && (move === 'step' || move === 'slew');
    return isMade ? { ...markAt(id, answer.trueUs, 'adjustment'), effect: signed(averageUs - us) } : [];
  });
  const groups = [polls, reports, adjusts, { kind: 'step' as const, label: 'adjustment', arrows: [], marks }].filter(
    (group) => group.arrows.length + group.marks.length > 0,
  );
  const lanes = lanesOf(
    cast,
    [...read, ...unread].map(({ id }) => id),
  );
  const measured = lanes.map((lane) => {
    const us = read.find(({ id }) => id === lane.id)?.us;
    return us === undefined ? lane : { ...lane, label: `${lane.name} ${signed(us)}` };
  });
  const arrows = groups.flatMap((group) => group.arrows);
  const whole: GroupPicture = { kind: 'groups', diagram: { lanes: measured, arrows, marks, bars: [] }, groups };
  /** A page may lack the messages of a round. */
  function tellGroup(group: Step, more: string, rest?: Partial<StoryStep>): readonly StoryStep[] {
    if (!groups.includes(group)) return [];
    const diagram = group === polls || (group === reports && fit) ? { ...whole.diagram, lanes } : whole.diagram;
    const picture = { ...whole, diagram, count: groups.indexOf(group) + 1 };
    return [{ text: `${describeStep(group, cast.nameOf)} ${more}`, picture, ...rest }];
  }

  /** One clock stands for all. */
  function tellFit(): readonly StoryStep[] {
    const clock = correction.clocks.find(({ id }) => id === fit?.of);
    if (fit === undefined || clock === undefined) return [];
    const name = cast.nameOf(clock.id);
    const value = { name: `${name}’s offset`, us: clock.us, text: signed(clock.us) };
    const fits = `${leader} fits a line to ${describeExchanges(fit)} with ${name}. ${describeResult(fit, value.name, value.text)}`;
    const others = read.length > 2 ? ' Each other member has its own line.' : '';
    return [{ text: `${fits}${others}`, ...drawFit(fit, value, cast) }];
  }

  function tellReports(): readonly StoryStep[] {
    const estimates = `From these times and the round trips, ${leader} estimates each clock’s offset.`;
    if (repeats === undefined || read.length < 2) return tellGroup(reports, estimates);
    const calculation = workOutOffsets(correction, formatter, cast);
    if (groups.includes(reports)) return tellGroup(reports, estimates, calculation);
    const picture = { kind: 'offsets', reference: before.reference, minRangeUs, rows: before.rows } as const;
    return [{ text: `Each member has reported its time. ${estimates}`, picture, ...calculation }];
  }

  const pollNote =
    repeats?.length === 0 ? '' : 'A round can poll each member several times. One poll per member is shown.';
  const pollSteps = tellGroup(polls, `As the leader, it asks for their times in round ${event.round}.`, {
    note: pollNote,
  });
  const repeated = describeRepeats(correction, cast);
  const leftOut = read.filter(({ isLeftOut }) => isLeftOut).map(({ name }) => name);
  const results = Object.entries(predicatesOf(`the ${rule}`)).flatMap(([move, [one, several]]) => {
    const clocks = withMove(move as Move);
    return clocks.length === 0 ? [] : `${listMembers(clocks, maxNames)} ${clocks.length === 1 ? one : several}.`;
  });
  const steps: readonly StoryStep[] = [
    ...pollSteps,
    ...(repeated === ''
      ? []
      : pollSteps.map((step) => ({
          ...step,
          text: [repeated, ...describeOutcomes(polls.arrows, cast.nameOf)].join(' '),
        }))),
    ...tellReports(),
    ...tellFit(),
    {
      text: `${leader} takes the ${rule} of the offsets${leftOut.length === 0 ? '' : ` and leaves out ${formatAll(leftOut)}`}. ${exception || 'Its own offset is 0.'}`,
      picture: before,
      working: [...vote, sum],
      ...(leftOut.length > 0 && { note: `${leftOutKey} It still gets an adjustment.` }),
    },
    ...tellGroup(adjusts, `Each adjustment is the ${rule} minus that clock’s offset.`, { working: differences }),
    {
      text: results.join(' '),
      picture: { ...before, rows: after },
      ...(!groups.includes(adjusts) && { working: differences }),
      note: 'The numbers are the offsets before the adjustment.',
    },
  ];
  const remark =
    exception || (withMove('frozen').length > 0 && frozenKey) || (leftOut.length > 0 ? leftOutKey : signKey);
  const leftOutNote = leftOut.length === 0 ? '' : `The ${rule} leaves out ${formatAll(leftOut)}.`;
  const losses = describeOutcomes(adjusts.arrows, cast.nameOf);
  return {
    subject: `Round ${event.round}`,
    outcome: describeOutcome(),
    picture: { ...before, heading: `offset from ${leader}`, rows: after },
    messages: {
      picture: whole,
      working: [...vote, sum, ...differences],
      note: [`Each name has its offset from ${leader}.`, leftOutNote, pollNote, ...losses].filter(Boolean).join(' '),
    },
    working: [sum, ...differences],
    key: `Adjustment = ${rule} − offset. ${remark}`,
    story: { title: `Round ${event.round} of the Berkeley algorithm`, steps },
  };
}
