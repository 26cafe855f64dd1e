/** The steps of one list of the ring election, on a large ring. */
import { messageNameOf } from '../../../core/message-names.ts';
import type { Arrow } from '../../../diagrams/types.ts';
import type { Election, RecordedMessage } from '../../facts/episodes.ts';
import { purposeOf } from '../../sentences/algorithms.ts';
import type { Fact } from '../../sentences/facts.ts';
import { arrowOf, factsOf, failuresOf } from '../arrows.ts';
import { type GroupPicture, maxLabelledSize, type RingPicture } from '../pictures.ts';
import type { Draft } from '../story.ts';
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
): readonly Draft[] {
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

  function factsOfHop(message: RecordedMessage, previous: RecordedMessage | undefined): readonly Fact[] {
    const { kind, from, to, list = [], sentUs } = message;
    const onward = [...ids.filter((id) => id > from), ...ids.filter((id) => id < from), from];
    const skipped = onward.slice(0, onward.indexOf(to)).map((node) => ({ node, state: absenceOf(node, sentUs) }));
    const hasGrown = list.at(-1) === from && list.length !== previous?.list?.length;
    return [
      { kind: 'list-sent', from, to, name: messageNameOf(kind), list, hasGrown, skipped },
      ...failuresOf([arrowFor(message)]),
    ];
  }

  type TimedStep = Draft & { readonly atUs: number };

  function draftAnnouncement(lap: readonly RecordedMessage[], before: readonly RecordedMessage[]): TimedStep[] {
    const [first] = lap as [RecordedMessage];
    const { from: node, list = [], sentUs: atUs } = first;
    const last = lap.at(-1) ?? first;
    const winner = Math.max(...list);
    const name = messageNameOf(first.kind);
    const reached = [...new Set(lap.filter(({ outcome }) => outcome === 'received').map(({ to }) => to))];
    const way: readonly Fact[] = reached.length === 0 ? [] : [{ kind: 'announcement-passes', nodes: reached }];
    const isBack = last.outcome === 'received' && last.to === node;
    const announcement: TimedStep = {
      atUs,
      text: [{ kind: 'announced', node, name, winner }, ...(isBack ? [] : [...way, ...failuresOf([arrowFor(last)])])],
      picture: draw(
        last.sentUs + last.delayUs,
        lap.map((message) => arrowFor(message)),
        `${name} ${winner}`,
      ),
    };
    const returned = before.at(-1);
    if (returned === undefined || returned.to !== node) return [announcement];
    const decision: TimedStep = {
      atUs,
      text: [{ kind: 'list-back', node, winner }],
      picture: drawList(before, returned, atUs),
      working: [{ kind: 'list-maximum', list, winner }],
    };
    return [decision, announcement];
  }

  const causes = groups
    .filter(({ kind }) => kind !== 'send')
    .map((group): TimedStep => {
      const timesUs = group.marks.map(({ atUs }) => atUs);
      return { atUs: Math.min(...timesUs), text: factsOf(group), picture: draw(Math.max(...timesUs), []) };
    });
  const hops = lapsOf(messages).flatMap((lap, i, laps): readonly TimedStep[] =>
    lap.every(isRequest)
      ? lap.map((message, hop) => ({
          atUs: message.sentUs,
          text: factsOfHop(message, lap[hop - 1]),
          picture: drawList(lap.slice(0, hop + 1), message, message.sentUs),
        }))
      : draftAnnouncement(lap, laps[i - 1] ?? []),
  );
  return [...causes, ...hops].sort((a, b) => a.atUs - b.atUs).map(({ atUs, ...draft }) => draft);
}
