/** The steps of one list of the ring election, on a large ring. */
import { messageNameOf } from '../../../core/message-names.ts';
import { formatAll } from '../../../core/text/plural.ts';
import type { Arrow } from '../../../simulation/diagram/types.ts';
import type { Election, RecordedMessage } from '../../journal/episodes.ts';
import { purposeOf } from '../../sentences/algorithms.ts';
import { arrowOf, describeOutcomes, describeStep } from '../arrows.ts';
import { type GroupPicture, maxLabelledSize, type RingPicture } from '../pictures.ts';
import type { StoryStep } from '../story.ts';
import { winsOf } from './diagram.ts';

/** The nodes of a larger ring would touch each other. */
export const maxRingSize = 12;

const isRequest = ({ kind }: RecordedMessage): boolean => purposeOf(kind) === 'request';
const formatList = ({ list = [] }: RecordedMessage): string => `[${list.join(', ')}]`;

/** Splits the messages of one initiator into laps. A lap has one kind, and a new attempt has a shorter list. */
function lapsOf(messages: readonly RecordedMessage[]): readonly (readonly RecordedMessage[])[] {
  const laps: RecordedMessage[][] = [];
  for (const message of messages) {
    const last = laps.at(-1)?.at(-1);
    if (last?.kind === message.kind && Number(last.list?.length) <= Number(message.list?.length))
      laps.at(-1)?.push(message);
    else laps.push([message]);
  }
  return laps;
}

export function ringStepsOf(
  election: Election,
  { diagram, groups }: GroupPicture,
  messages: readonly RecordedMessage[],
  nameOf: (id: number) => string,
): readonly StoryStep[] {
  const lanes = diagram.lanes.toSorted((a, b) => a.id - b.id);
  const ids = lanes.map(({ id }) => id);
  // Between two nodes, both arrows lie on one line.
  const hasLabels = lanes.length <= maxLabelledSize && new Set(messages.map(({ from }) => from)).size > 2;

  function absenceOf(id: number, atUs: number): string | undefined {
    const state = election.absences.find(
      ({ node, fromUs, toUs }) => node === id && (fromUs ?? atUs) <= atUs && (toUs === null || atUs < toUs),
    )?.state;
    return state === 'starting' ? 'down' : state;
  }

  function draw(atUs: number, arrows: RingPicture['arrows'], centre?: string): RingPicture {
    const nodes = lanes.map(({ id, label, hue = 0 }): RingPicture['nodes'][number] => {
      const absence = absenceOf(id, atUs);
      const leads = winsOf(election).some((win) => win.node === id && win.atUs <= atUs);
      const state = absence ? 'down' : leads ? 'leader' : undefined;
      return {
        id,
        name: `${id}`,
        label,
        hue,
        state,
        caption: state ? `${nameOf(id)}: ${absence ?? state}` : nameOf(id),
      };
    });
    // A message that is sent again takes the place of the first.
    const links = new Map(arrows.map((arrow) => [`${arrow.from} ${arrow.to}`, arrow]));
    return { kind: 'ring', nodes, arrows: [...links.values()], centre };
  }

  const arrowFor = (message: RecordedMessage, label = ''): Arrow => arrowOf(message, election.absences, label);

  function drawList(sent: readonly RecordedMessage[], last: RecordedMessage, atUs: number): RingPicture {
    const arrows = sent.map((message) => ({
      ...arrowFor(
        message,
        hasLabels && (message === last || message.outcome === 'received') ? formatList(message) : '',
      ),
      isFaint: message !== last,
    }));
    return draw(atUs, arrows, hasLabels ? undefined : formatList(last));
  }

  const describeFailure = (message: RecordedMessage): string =>
    ['', ...describeOutcomes([arrowFor(message)], nameOf)].join(' ');

  function describeHop(message: RecordedMessage, previous: RecordedMessage | undefined): string {
    const { kind, from, to, list = [], sentUs } = message;
    const onward = [...ids.filter((id) => id > from), ...ids.filter((id) => id < from), from];
    const skipped = onward.slice(0, onward.indexOf(to)).map((id) => {
      const absence = absenceOf(id, sentUs);
      return absence ? `${nameOf(id)} (${absence})` : nameOf(id);
    });
    const hasGrown = list.at(-1) === from && list.length !== previous?.list?.length;
    const actions = [
      ...(hasGrown ? [list.length === 1 ? 'starts a list with its id' : 'adds its id'] : []),
      ...(skipped.length === 0 ? [] : [`skips ${formatAll(skipped)}`]),
      `sends ${messageNameOf(kind)} ${formatList(message)} to ${nameOf(to)}`,
    ];
    return `${nameOf(from)} ${formatAll(actions)}.${describeFailure(message)}`;
  }

  type TimedStep = StoryStep & { readonly atUs: number };

  function describeAnnouncement(lap: readonly RecordedMessage[], before: readonly RecordedMessage[]): TimedStep[] {
    const [first] = lap as [RecordedMessage];
    const last = lap.at(-1) ?? first;
    const winner = Math.max(...(first.list ?? []));
    const name = messageNameOf(first.kind);
    const reached = [...new Set(lap.filter(({ outcome }) => outcome === 'received').map(({ to }) => to))];
    const way = reached.length === 0 ? '' : ` It passes ${formatAll(reached.map(nameOf))}.`;
    const isBack = last.outcome === 'received' && last.to === first.from;
    const announcement = {
      atUs: first.sentUs,
      text: `${nameOf(first.from)} sends ${name} with id ${winner} around the ring.${isBack ? '' : way + describeFailure(last)}`,
      picture: draw(
        last.sentUs + last.delayUs,
        lap.map((message) => arrowFor(message)),
        `${name} ${winner}`,
      ),
    };
    const returned = before.at(-1);
    if (returned === undefined || returned.to !== first.from) return [announcement];
    const decision = {
      atUs: first.sentUs,
      text: `The list is back at ${nameOf(first.from)}, which started it. ${nameOf(winner)} has the highest id on it.`,
      picture: drawList(before, returned, first.sentUs),
      working: [`max(${first.list?.join(', ')}) = ${winner}`],
    };
    return [decision, announcement];
  }

  const causes = groups
    .filter(({ kind }) => kind !== 'send')
    .map((group): TimedStep => {
      const timesUs = group.marks.map(({ atUs }) => atUs);
      return { atUs: Math.min(...timesUs), text: describeStep(group, nameOf), picture: draw(Math.max(...timesUs), []) };
    });
  const hops = lapsOf(messages).flatMap((lap, i, laps): readonly TimedStep[] =>
    lap.every(isRequest)
      ? lap.map((message, hop) => ({
          atUs: message.sentUs,
          text: describeHop(message, lap[hop - 1]),
          picture: drawList(lap.slice(0, hop + 1), message, message.sentUs),
        }))
      : describeAnnouncement(lap, laps[i - 1] ?? []),
  );
  return [...causes, ...hops].sort((a, b) => a.atUs - b.atUs);
}
