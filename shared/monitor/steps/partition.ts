/** Tells a partition: who came to lead on each side, and who led after its end. */

import { formatAll } from '../../core/text/plural.ts';
import type { Mark } from '../../simulation/diagram/types.ts';
import type { Partition, Period } from '../journal/episodes.ts';
import { describeCuts } from '../sentences/changes.ts';
import { describeLeaders } from '../sentences/election.ts';
import { formatTimeSpan } from '../sentences/format.ts';
import type { NodeStep } from '../sentences/node-steps.ts';
import { labelled, tellGroups } from './arrows.ts';
import { drawMarks, periodBarOf, splitLanes } from './periods.ts';
import type { GroupPicture } from './pictures.ts';
import type { Cast, StoryStep, Teller } from './story.ts';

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

function draw(partition: Partition, cast: Cast, sinceUs: number, untilUs: number): GroupPicture {
  const members = cast.nodes.filter(({ role }) => role === 'member');
  const marks = partition.events
    .filter(({ trueUs }) => sinceUs <= trueUs && trueUs < untilUs)
    .map(
      (event): Mark => ({
        node: event.node,
        atUs: event.trueUs,
        kind: 'step',
        ...labelled(stepOf(event), cast.nameOf),
      }),
    );
  const leads = clip(partition.leaders, sinceUs, untilUs).map((period) =>
    periodBarOf(period, 'leads', period.toUs === null ? 'leads' : ''),
  );
  const lanes = sinceUs === partition.healedUs ? members : splitLanes(members, partition.cuts);
  return drawMarks(lanes, marks, clip(partition.absences, sinceUs, untilUs), leads);
}

const describeBeginning = ({ cuts, cause }: Partition, nameOf: Cast['nameOf']): string =>
  describeCuts(cuts, nameOf, cause?.kind === 'healed');

/** The steps while the links were cut, and those after it. */
function tellPhases(partition: Partition, cast: Cast): readonly (readonly StoryStep[])[] {
  const { fromUs, healedUs, isTruncated } = partition;
  const leadersAt = (atUs: number): string => describeLeaders(leadersBefore(partition, atUs), cast.nameOf);
  function tell(opening: string, sinceUs: number, untilUs: number, ending: string): readonly StoryStep[] {
    const picture = draw(partition, cast, sinceUs, untilUs);
    return [
      {
        text: `${opening}. At that moment, ${leadersAt(sinceUs)}.`,
        picture: draw(partition, cast, sinceUs, sinceUs),
      },
      ...tellGroups(picture, cast.nameOf),
      { text: `${ending}, ${leadersAt(untilUs)}.`, picture, note: isTruncated ? 'Later steps are left out.' : '' },
    ];
  }
  const during = tell(describeBeginning(partition, cast.nameOf), fromUs, healedUs ?? never, 'With the links still cut');
  if (healedUs === null) return [during];
  return [
    during,
    tell(`The partition ended after ${formatTimeSpan(healedUs - fromUs)}`, healedUs, never, 'After that'),
  ];
}

export const partitionTeller: Teller<Partition> = {
  headline(partition, { nameOf }) {
    const { fromUs, healedUs } = partition;
    const leaders = leadersBefore(partition, healedUs ?? never).map(nameOf);
    return [
      describeBeginning(partition, nameOf),
      ...(leaders.length > 1 ? [`${formatAll(leaders)} led at the same time`] : []),
      ...(healedUs === null ? [] : [`it ended after ${formatTimeSpan(healedUs - fromUs)}`]),
    ].join('; ');
  },
  figures: (partition, cast) =>
    tellPhases(partition, cast).map((steps) => {
      const last = steps.at(-1) as StoryStep;
      return { ...last, text: `${steps[0]?.text} ${last.text}` };
    }),
  story: (partition, cast) => ({ title: 'A partition', steps: tellPhases(partition, cast).flat() }),
};
