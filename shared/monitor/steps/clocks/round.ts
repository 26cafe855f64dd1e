/** A round of Berkeley's algorithm. */

import { median } from '../../../core/maths.ts';
import type { DiagramStep } from '../../../diagrams/in-groups.ts';
import { isLargeAdjustment } from '../../journal/corrections.ts';
import { averageNameOf, fineUnitUs, formatterOfRound, noteMinutes } from '../../sentences/arithmetic.ts';
import type { Fact } from '../../sentences/facts.ts';
import { type Move, moves, type RoundOutcome } from '../../sentences/round.ts';
import { arrowOf, factsOf, failuresOf } from '../arrows.ts';
import { type GroupPicture, markAt, type OffsetPicture } from '../pictures.ts';
import type { Draft, NodeLabels } from '../story.ts';
import { type CorrectionOf, type ExplanationDraft, lanesOf } from './explanation.ts';
import { draftFit } from './fit.ts';

type Round = CorrectionOf<'round'>;

/** Clocks that are microseconds apart must look as if they agree. */
export const minRangeUs = 5_000;
/** A round that moves a clock further than this is computed in whole milliseconds, and from the second amount in seconds. */
const maxFineUs = 10_000;
const minSecondsUs = 10e6;

const onlyIf = (holds: boolean, ...facts: readonly Fact[]): readonly Fact[] => (holds ? facts : []);
const idsOf = (some: readonly { readonly id: number }[]): readonly number[] => some.map(({ id }) => id);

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

export function draftRound(correction: Round, nodeLabels: NodeLabels): ExplanationDraft {
  const { event, sizeUs, fit, repeats, limits, absences, untilUs } = correction;
  const { counted = [], agreeing } = event;
  const unitUs = sizeUs >= minSecondsUs ? 10_000 : sizeUs > maxFineUs ? 1_000 : fineUnitUs;
  const { round, signed, roundAverage } = formatterOfRound(unitUs);
  const leader = event.node;
  const rule = averageNameOf(event.rule);
  const ownUs = counted.find(({ of }) => of === event.node)?.offset ?? 0;
  const group = round(ownUs) === 0 ? [] : findGroup(correction, ownUs).map(({ us }) => round(us));
  const voteUs = group.length === 0 ? round(ownUs) : roundAverage('median', group, ownUs);
  const terms = counted.map(({ of, offset }) => (of === event.node ? voteUs : round(offset)));
  const averageUs = roundAverage(rule, terms, event.average);
  const read = correction.clocks.flatMap(({ id, us, isLeftOut }) =>
    lanesOf(nodeLabels, [id]).map((lane) => ({ ...lane, us: round(us), isLeftOut, move: moveOf(correction, id) })),
  );
  const withMove = (move: Move) => idsOf(read.filter((clock) => clock.move === move));
  const leftOut = idsOf(read.filter(({ isLeftOut }) => isLeftOut));
  const unread = nodeLabels.nodes.filter(({ id, role }) => role === 'member' && read.every((clock) => clock.id !== id));
  const [exception] = [
    ...onlyIf(voteUs !== 0, { kind: 'new-leader', leader, us: voteUs, unitUs }),
    ...onlyIf(unread.length > 0, { kind: 'no-reading', nodes: idsOf(unread) }),
  ];

  function findOutcome(): RoundOutcome {
    const isOwn = counted.length === 1 && counted[0]?.of === event.node && voteUs === 0;
    // Beside one large adjustment, the picture does not show the small ones.
    const far = read.filter(({ us }) => isLargeAdjustment(averageUs - us, limits));
    const only = far.length === 1 ? far[0] : undefined;
    const isOthers = only?.isLeftOut === true && agreeing === read.length - 1 && agreeing > 1;
    const average = isOwn ? null : { rule, count: agreeing, isOthers };
    const result = (['refused', 'frozen', 'lost'] as const).find((move) => withMove(move).length > 0);
    if (result !== undefined) return { leader, average, result, nodes: withMove(result) };
    const unmoved = [...withMove('ignored'), ...idsOf(far.filter(({ move }) => move === 'open'))];
    if (unmoved.length > 0) return { leader, average, result: 'told', nodes: unmoved };
    return { leader, average, result: 'adjusted', nodes: only ? [only.id] : [] };
  }

  const before: OffsetPicture = {
    kind: 'offsets',
    reference: `${nodeLabels.nameOf(leader)}’s clock`,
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
  const sum: Fact = { kind: 'average', rule, terms, us: averageUs, unitUs };
  const vote = onlyIf(voteUs !== 0 && group.length > 0, { kind: 'group-time', terms: group, us: voteUs, unitUs });
  const differences = read.map(
    ({ id, us, move }): Fact => ({ kind: 'adjustment-sum', node: id, averageUs, us, unitUs, move }),
  );

  const [polls, reports, adjusts] = ['POLL', 'REPORT', 'ADJUST'].map((label): DiagramStep => {
    const sent = correction.messages.filter(({ sentUs }) => sentUs <= untilUs);
    const arrows = sent.map((message) => arrowOf(message, absences, undefined, untilUs));
    return { kind: 'send', label, arrows: arrows.filter((arrow) => arrow.label === label), marks: [] };
  }) as [DiagramStep, DiagramStep, DiagramStep];
  const marks = read.flatMap(({ id, us, move }) => {
    const answer = correction.answers.find(({ node }) => node === id);
    const isMade = answer !== undefined && (move === 'step' || move === 'slew');
    return isMade ? { ...markAt(id, answer.trueUs, 'adjustment'), effect: signed(averageUs - us) } : [];
  });
  const groups = [polls, reports, adjusts, { kind: 'step' as const, label: 'adjustment', arrows: [], marks }].filter(
    (group) => group.arrows.length + group.marks.length > 0,
  );
  const lanes = lanesOf(nodeLabels, idsOf([...read, ...unread]));
  const measured = lanes.map((lane) => {
    const us = read.find(({ id }) => id === lane.id)?.us;
    return us === undefined ? lane : { ...lane, label: `${lane.name} ${signed(us)}` };
  });
  const arrows = groups.flatMap((group) => group.arrows);
  const whole: GroupPicture = { kind: 'groups', diagram: { lanes: measured, arrows, marks, bars: [] }, groups };
  /** A page may lack the messages of a round. */
  function draftGroup(group: DiagramStep, more: Fact, rest?: Partial<Draft>): readonly Draft[] {
    if (!groups.includes(group)) return [];
    const diagram = group === polls || (group === reports && fit) ? { ...whole.diagram, lanes } : whole.diagram;
    const picture = { ...whole, diagram, count: groups.indexOf(group) + 1 };
    return [{ text: [...factsOf(group), more], picture, ...rest }];
  }

  /** One clock stands for all. */
  function draftFits(): readonly Draft[] {
    const clock = correction.clocks.find(({ id }) => id === fit?.of);
    if (fit === undefined || clock === undefined) return [];
    const { of, exchanges } = fit;
    const draft = draftFit(
      { kind: 'fits', node: leader, of, exchanges },
      fit,
      { of, us: clock.us, unitUs },
      nodeLabels,
    );
    return [{ ...draft, text: [...draft.text, ...onlyIf(read.length > 2, { kind: 'own-lines' })] }];
  }

  /** If each offset comes from one exchange, the step has the textbook's formula for it. */
  function draftReports(): readonly Draft[] {
    const estimates: Fact = { kind: 'estimates', leader };
    if (repeats === undefined || read.length < 2) return draftGroup(reports, estimates);
    const sums = correction.clocks
      .filter(({ id }) => id !== leader)
      .map(({ id, us, roundTripUs }): Fact => ({ kind: 'offset-sum', node: id, us, roundTripUs, unitUs }));
    const calculation = {
      working: [{ kind: 'offset-formula' }, ...sums],
      note: [{ kind: 'times-from-poll', leader }],
    } as const;
    if (groups.includes(reports)) return draftGroup(reports, estimates, calculation);
    const picture = { kind: 'offsets', reference: before.reference, minRangeUs, rows: before.rows } as const;
    return [{ text: [{ kind: 'all-reported' }, estimates], picture, ...calculation }];
  }

  const pollNote = onlyIf(repeats?.length !== 0, { kind: 'one-poll-shown' });

  function draftPolls(): readonly Draft[] {
    const steps = draftGroup(polls, { kind: 'asks-for-times', round: event.round }, { note: pollNote });
    if (repeats === undefined || repeats.length === 0) return steps;
    const silent = repeats.map(({ of }) => of).filter((id) => !idsOf(read).includes(id));
    const text: readonly Fact[] = [
      { kind: 'repeats-polls', leader, repeats },
      ...onlyIf(silent.length < repeats.length, { kind: 'uses-shortest' }),
      ...onlyIf(silent.length > 0, { kind: 'no-report', nodes: silent }),
      ...failuresOf(polls.arrows),
    ];
    return steps.flatMap((step) => [step, { ...step, text }]);
  }

  const key = withMove('frozen').length > 0 ? 'frozen-key' : leftOut.length > 0 ? 'left-out-key' : 'sign-key';
  return {
    subject: { kind: 'round-subject', round: event.round },
    outcome: { kind: 'round-outcome', ...findOutcome() },
    picture: { ...before, heading: `offset from ${nodeLabels.nameOf(leader)}`, rows: after },
    messages: {
      text: [],
      picture: whole,
      working: [...vote, sum, ...differences],
      note: [
        { kind: 'names-key', leader },
        ...onlyIf(leftOut.length > 0, { kind: 'leaves-out', rule, leftOut }),
        ...pollNote,
        ...failuresOf(adjusts.arrows),
      ],
    },
    working: [sum, ...differences],
    key: [{ kind: 'adjustment-key', rule }, exception ?? { kind: key }],
    title: { kind: 'round-title', round: event.round },
    steps: [
      ...draftPolls(),
      ...draftReports(),
      ...draftFits(),
      {
        text: [{ kind: 'takes-average', leader, rule, leftOut }, exception ?? { kind: 'own-offset-zero' }],
        picture: before,
        working: [...vote, sum],
        ...(leftOut.length > 0 && { note: [{ kind: 'left-out-key' }, { kind: 'still-adjusted' }] }),
      },
      ...draftGroup(adjusts, { kind: 'adjustment-rule', rule }, { working: differences }),
      {
        text: moves.flatMap((move) =>
          onlyIf(withMove(move).length > 0, { kind: 'moves', move, nodes: withMove(move), rule }),
        ),
        picture: { ...before, rows: after },
        ...(!groups.includes(adjusts) && { working: differences }),
        note: [{ kind: 'before-key' }],
      },
    ],
  };
}
