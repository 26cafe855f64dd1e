/** Tells a partition: who came to lead on each side, and who led after its end. */

import type { Mark } from '../../diagrams/types.ts';
import type { Partition, Period } from '../facts/episodes.ts';
import { describeFact, type Fact } from '../sentences/facts.ts';
import type { NodeStep } from '../sentences/node-steps.ts';
import { draftGroups, labelled } from './arrows.ts';
import { drawMarks, periodBarOf, splitLanes } from './periods.ts';
import type { GroupPicture } from './pictures.ts';
import { type Draft, type Explainer, type NodeLabels, wordDraft } from './story.ts';

const never = Number.POSITIVE_INFINITY;

function stepOf(event: Partition['events'][number]): NodeStep {
  if (event.kind === 'election.stepped-down') return { kind: 'steps-down' };
  if (event.kind === 'heartbeat.suspected') return { kind: 'suspects', peer: event.peer };
  return event.leader === event.node
    ? { kind: 'wins', term: event.term.number }
    : { kind: 'follows', peer: event.leader };
}

/** The parts of the periods from `sinceUs` up to, but without, `untilUs`. */
const clip = <P extends Period>(periods: readonly P[], sinceUs: number, untilUs: number): readonly P[] =>
  periods
    .filter(({ fromUs, toUs }) => (fromUs ?? -never) < untilUs && sinceUs <= (toUs ?? never))
    .map((period) => ({
      ...period,
      fromUs: (period.fromUs ?? -never) < sinceUs ? null : period.fromUs,
      toUs: (period.toUs ?? never) >= untilUs ? null : period.toUs,
    }));

const leadersBefore = ({ leaders }: Partition, atUs: number): readonly number[] =>
  clip(leaders, atUs, atUs).map(({ node }) => node);

function draw(partition: Partition, nodeLabels: NodeLabels, sinceUs: number, untilUs: number): GroupPicture {
  const members = nodeLabels.nodes.filter(({ role }) => role === 'member');
  const marks = partition.events
    .filter(({ trueUs }) => sinceUs <= trueUs && trueUs < untilUs)
    .map(
      (event): Mark => ({
        node: event.node,
        atUs: event.trueUs,
        kind: 'step',
        ...labelled(stepOf(event), nodeLabels.nameOf),
      }),
    );
  const leads = clip(partition.leaders, sinceUs, untilUs).map((period) =>
    periodBarOf(period, 'leads', period.toUs === null ? 'leads' : ''),
  );
  const lanes = sinceUs === partition.healedUs ? members : splitLanes(members, partition.cuts);
  return drawMarks(lanes, marks, clip(partition.absences, sinceUs, untilUs), leads);
}

export function summaryOf({ cuts, cause, rivals, fromUs, healedUs }: Partition): Fact & { readonly kind: 'partition' } {
  const lastedUs = healedUs === null ? null : healedUs - fromUs;
  return { kind: 'partition', cuts, isRest: cause?.kind === 'healed', rivals, lastedUs };
}

/** The steps while the links were cut, and those after it. */
function draftPhases(partition: Partition, nodeLabels: NodeLabels): readonly (readonly Draft[])[] {
  const { fromUs, healedUs, rivals, isTruncated } = partition;
  const leadersAt = (moment: Extract<Fact, { kind: 'leaders' }>['moment'], atUs: number): Fact => ({
    kind: 'leaders',
    moment,
    leaders: leadersBefore(partition, atUs),
  });
  function draft(
    opening: readonly Fact[],
    sinceUs: number,
    untilUs: number,
    ending: readonly Fact[],
  ): readonly Draft[] {
    const picture = draw(partition, nodeLabels, sinceUs, untilUs);
    return [
      { text: opening, picture: draw(partition, nodeLabels, sinceUs, sinceUs) },
      ...draftGroups(picture),
      { text: ending, picture, note: isTruncated ? [{ kind: 'later-steps-omitted' }] : [] },
    ];
  }
  const during = draft(
    [{ ...summaryOf(partition), kind: 'cuts' }, leadersAt('beginning', fromUs)],
    fromUs,
    healedUs ?? never,
    [
      ...(rivals === null ? [] : [{ kind: 'rivals', ...rivals } as const]),
      healedUs === null ? leadersAt('still-cut', never) : leadersAt('end', healedUs),
    ],
  );
  if (healedUs === null) return [during];
  const length: Fact = { kind: 'partition-length', lastedUs: healedUs - fromUs };
  return [during, draft([length, leadersAt('heal', healedUs)], healedUs, never, [leadersAt('afterwards', never)])];
}

export const partitionExplainer: Explainer<Partition> = {
  headline: (partition, { nameOf }) => describeFact(summaryOf(partition), nameOf),
  figures: (partition, nodeLabels) =>
    draftPhases(partition, nodeLabels).map((steps) => {
      const first = steps[0] as Draft;
      const last = steps.at(-1) as Draft;
      return wordDraft({ ...last, text: [...first.text, ...last.text] }, nodeLabels.nameOf);
    }),
  story: (partition, nodeLabels) => ({
    title: 'A partition',
    steps: draftPhases(partition, nodeLabels)
      .flat()
      .map((draft) => wordDraft(draft, nodeLabels.nameOf)),
  }),
};
