/** Explains a correction of any algorithm. */

import { stepsFor } from '../../../diagrams/in-groups.ts';
import type { Mark } from '../../../diagrams/types.ts';
import type { Correction } from '../../facts/episodes.ts';
import { fineUnitUs, formatterFor } from '../../sentences/arithmetic.ts';
import { describeFact, describeFacts, type Fact } from '../../sentences/facts.ts';
import { arrowOf, factsOf, labelled } from '../arrows.ts';
import { pageOf } from '../pages.ts';
import type { OffsetPicture } from '../pictures.ts';
import { type Draft, type NodeLabels, wordDraft } from '../story.ts';
import { draftExchange } from './exchange.ts';
import { type CorrectionOf, type Explanation, type ExplanationDraft, lanesOf } from './explanation.ts';
import { draftRound } from './round.ts';

const { ms, signed } = formatterFor(fineUnitUs);

/** The messages of a node, one group in each step, and its adjustment. */
function draftMessages(
  correction: CorrectionOf<'selection' | 'program' | 'adoption'>,
  nodeLabels: NodeLabels,
): readonly Draft[] {
  const { event, messages, absences, untilUs } = correction;
  const arrows = messages.map((message) => arrowOf(message, absences, undefined, untilUs));
  const mark: Mark = {
    node: event.node,
    atUs: event.trueUs,
    kind: 'step',
    ...labelled({ kind: 'adjusts', byUs: event.by }),
  };
  const lanes = lanesOf(nodeLabels, [event.node, ...arrows.flatMap(({ from, to }) => [from, to])]);
  const diagram = { lanes, arrows, marks: [mark], bars: [] };
  const groups = stepsFor(diagram, 0, 1);
  return groups.map((group, i) => ({
    text: factsOf(group),
    picture: pageOf({ diagram, groups }, i + 1),
  }));
}

/** The last picture of the steps, with no group faint. */
function wholeOf(steps: readonly Draft[]): Draft | undefined {
  const picture = steps.at(-1)?.picture;
  return picture?.kind === 'groups'
    ? { text: [], picture: { kind: 'groups', diagram: picture.diagram, groups: picture.groups } }
    : undefined;
}

function draftSelection(correction: CorrectionOf<'selection'>, nodeLabels: NodeLabels): ExplanationDraft {
  const { node, by: byUs, truechimers } = correction.event;
  const offsets = correction.samples
    .toSorted((a, b) => a.of - b.of)
    .map(({ of, offset: us, error: boundUs }) => ({ of, us, boundUs, isLeftOut: !truechimers.includes(of) }));
  const rows = offsets.flatMap(({ of, ...row }) => {
    const text = `${signed(row.us)} ±${ms(row.boundUs)}${row.isLeftOut ? ', left out' : ''}`;
    return lanesOf(nodeLabels, [of]).map(({ label, hue }) => ({ ...row, label, hue, text }));
  });
  const readings: OffsetPicture = { kind: 'offsets', reference: `${nodeLabels.nameOf(node)}’s clock`, rows };
  const picture = { ...readings, mean: { us: byUs, text: signed(byUs) } };
  const outcome: Fact = { kind: 'selected', node, followed: truechimers.length, servers: rows.length, byUs };
  // No event records the servers’ own error bounds. The picture therefore cannot show them, and its key says so.
  const widening: Fact = { kind: 'server-errors-key', node };
  const messages = draftMessages(correction, nodeLabels);
  return {
    subject: { kind: 'selection-subject' },
    outcome,
    picture,
    messages: wholeOf(messages),
    working: offsets.map((offset) => ({ kind: 'server-offset', ...offset })),
    key: [{ kind: 'bands-key' }, widening],
    title: { kind: 'selection-title' },
    steps: [
      ...messages.filter(({ text }) => text[0]?.kind === 'sends'),
      { text: [{ kind: 'server-offsets', node }, { kind: 'bands-key' }], picture: readings },
      { text: [outcome], picture, note: [widening] },
    ],
  };
}

export function draftCorrection(correction: Correction, nodeLabels: NodeLabels): ExplanationDraft {
  if (correction.kind === 'round') return draftRound(correction, nodeLabels);
  if (correction.kind === 'exchange') return draftExchange(correction, nodeLabels);
  if (correction.kind === 'selection') return draftSelection(correction, nodeLabels);
  const { node } = correction.event;
  if (correction.kind === 'refusal') {
    const { event } = correction;
    const subject: Fact =
      event.kind === 'marzullo.refused' ? { kind: 'selection-subject' } : { kind: 'round-subject', round: event.round };
    const outcome: Fact = { kind: 'adjusted-none', node, reason: event.reason };
    return { subject, outcome, working: [], key: [], title: subject, steps: [] };
  }
  const isProgram = correction.kind === 'program';
  const steps = draftMessages(correction, nodeLabels);
  return {
    subject: { kind: isProgram ? 'program-subject' : 'adoption-subject' },
    outcome: { kind: isProgram ? 'program-moved' : 'adopted', node, byUs: correction.event.by },
    messages: wholeOf(steps),
    working: [],
    key: [{ kind: 'last-messages-key', node }],
    title: { kind: isProgram ? 'program-title' : 'adoption-title', node },
    steps,
  };
}

export function explainCorrection(correction: Correction, nodeLabels: NodeLabels): Explanation {
  const { subject, outcome, messages, working, key, title, steps, ...picture } = draftCorrection(
    correction,
    nodeLabels,
  );
  const describe = (fact: Fact): string => describeFact(fact, nodeLabels.nameOf);
  return {
    ...picture,
    subject: describe(subject),
    outcome: describe(outcome),
    messages: messages && wordDraft(messages, nodeLabels.nameOf),
    working: working.map(describe),
    key: describeFacts(key, nodeLabels.nameOf),
    story: { title: describe(title), steps: steps.map((step) => wordDraft(step, nodeLabels.nameOf)) },
  };
}
