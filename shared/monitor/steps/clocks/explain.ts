/** Explains a correction of any algorithm. */

import { stepsFor } from '../../../simulation/diagram/in-groups.ts';
import type { Mark } from '../../../simulation/diagram/types.ts';
import type { Correction } from '../../journal/episodes.ts';
import { formatterFor } from '../../sentences/arithmetic.ts';
import { arrowOf, describeStep } from '../arrows.ts';
import { pageOf } from '../pages.ts';
import { markAt, type OffsetPicture } from '../pictures.ts';
import type { Cast, StoryStep } from '../story.ts';
import { explainExchange } from './exchange.ts';
import { type CorrectionOf, type Explanation, lanesOf } from './explanation.ts';
import { explainRound } from './round.ts';

const { ms, signed } = formatterFor(10);

/** The messages of a node, one group in each step, and its adjustment. */
function tellMessages(
  correction: CorrectionOf<'selection' | 'program' | 'adoption'>,
  cast: Cast,
): readonly StoryStep[] {
  const { event, messages, absences, untilUs } = correction;
  const arrows = messages.map((message) => arrowOf(message, absences, undefined, untilUs));
  const predicate = `adjusts its clock by ${signed(event.by)}`;
  const mark: Mark = { ...markAt(event.node, event.trueUs, signed(event.by)), predicates: [predicate, predicate] };
  const lanes = lanesOf(cast, [event.node, ...arrows.flatMap(({ from, to }) => [from, to])]);
  const diagram = { lanes, arrows, marks: [mark], bars: [] };
  const groups = stepsFor(diagram, 0, 1);
  return groups.map((group, i) => ({
    text: describeStep(group, cast.nameOf),
    picture: pageOf({ diagram, groups }, i + 1),
  }));
}

/** The last picture of the steps, with no group faint. */
function wholeOf(steps: readonly StoryStep[]): Explanation['messages'] {
  const picture = steps.at(-1)?.picture;
  return picture?.kind === 'groups'
    ? { picture: { kind: 'groups', diagram: picture.diagram, groups: picture.groups } }
    : undefined;
}

function explainSelection(correction: CorrectionOf<'selection'>, cast: Cast): Explanation {
  const { event, samples } = correction;
  const client = cast.nameOf(event.node);
  const rows = samples
    .toSorted((a, b) => a.of - b.of)
    .flatMap(({ of, offset: us, error: boundUs }) => {
      const isLeftOut = !event.truechimers.includes(of);
      const text = `${signed(us)} ±${ms(boundUs)}${isLeftOut ? ', left out' : ''}`;
      return lanesOf(cast, [of]).map(({ label, hue }) => ({ label, hue, us, text, boundUs, isLeftOut }));
    });
  const readings: OffsetPicture = { kind: 'offsets', reference: `${client}’s clock`, rows };
  const picture = { ...readings, mean: { us: event.by, text: signed(event.by) } };
  const outcome = `${client} followed ${event.truechimers.length} of ${rows.length} servers and adjusted its clock by ${signed(event.by)}`;
  const key = 'Each server’s clock lies within its band.';
  // No event has the servers’ own bounds.
  const widening = `${client} also allows for each server’s own error, which the bands do not show.`;
  const messages = tellMessages(correction, cast);
  const steps = [
    ...messages.filter(
      ({ picture: one }) => one.kind === 'groups' && one.groups[Number(one.count) - 1]?.kind === 'send',
    ),
    { text: `These are the servers’ offsets from ${client}’s clock. ${key}`, picture: readings },
    { text: `${outcome}.`, picture, note: widening },
  ];
  const story = { title: 'A reading with Marzullo’s algorithm', steps };
  const working = rows.map(({ label, text }) => `${label}: ${text}`);
  return {
    subject: 'A reading',
    outcome,
    picture,
    messages: wholeOf(messages),
    working,
    key: `${key} ${widening}`,
    story,
  };
}

export function explainCorrection(correction: Correction, cast: Cast): Explanation {
  if (correction.kind === 'round') return explainRound(correction, cast);
  if (correction.kind === 'exchange') return explainExchange(correction, cast);
  if (correction.kind === 'selection') return explainSelection(correction, cast);
  const name = cast.nameOf(correction.event.node);
  if (correction.kind === 'refusal') {
    const { event } = correction;
    const subject = event.kind === 'marzullo.refused' ? 'A reading' : `Round ${event.round}`;
    const outcome = `${name} adjusted no clocks. Reason: ${event.reason}`;
    return { subject, outcome, working: [], key: '', story: { title: subject, steps: [] } };
  }
  const isProgram = correction.kind === 'program';
  const steps = tellMessages(correction, cast);
  return {
    subject: isProgram ? 'An adjustment' : 'A new time server',
    outcome: `${name} moved its clock by ${signed(correction.event.by)}${isProgram ? '' : ' to match the other members'}`,
    messages: wholeOf(steps),
    working: [],
    key: `The picture has the last messages to and from ${name}.`,
    story: { title: isProgram ? `An adjustment by the program on ${name}` : `${name} as the new time server`, steps },
  };
}
