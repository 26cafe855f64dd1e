/**
 * The course of a real cluster, made ready for the checkers.
 *
 * A simulated node that crashes says so; a real one says nothing more. The program that ended it knows, so that its end is put
 * where it was last heard of, as is that of a start that another start of the same node has followed.
 */
import type { HistoryEvent } from '../../../shared/history.ts';
import type { ClockLine } from '../../../shared/oracle.ts';
import type { NodeView } from '../../console/live-frames.ts';
import { isNote } from '../../console/notes.ts';
import { leftBy } from '../../console/room/background.ts';
import { parseTerm } from '../../console/room/picture.ts';

/** In the order of true time; `killed` are the nodes that do not run any more. */
export function courseOf(collected: readonly HistoryEvent[], killed: ReadonlySet<number>): readonly HistoryEvent[] {
  const course = collected.filter(({ kind }) => !isNote(kind));
  const ordered = course.toSorted((a, b) => a.trueUs - b.trueUs);
  const newest = new Map(ordered.map(({ node, incarnation }) => [node, incarnation]));
  const last = new Set(new Map(ordered.map((event) => [`${event.node}/${event.incarnation}`, event])).values());
  return ordered.flatMap((event) => {
    const over = last.has(event) && event.kind !== 'node.stopped' && (newest.get(event.node) !== event.incarnation || killed.has(event.node));
    const { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid } = event;
    const header = { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid };
    return over ? [event, { ...header, kind: 'node.stopped', how: 'crashed' } as const] : [event];
  });
}

/**
 * What a control room keeps of a long course begins in the middle, and earlier for one node than for another. From the instant on that all of it
 * reaches back to, it can be judged, once it says who lives by then and whom each follows.
 */
export function openedAnew(course: readonly HistoryEvent[], nodes: readonly Pick<NodeView, 'id' | 'name' | 'role'>[]): readonly HistoryEvent[] {
  const first = new Map<number, HistoryEvent>(course.toReversed().map((event) => [event.node, event]));
  const since = Math.max(0, ...[...first.values()].map(({ seq, trueUs }) => (seq > 1 ? trueUs : 0)));
  const [before, rest] = [course.filter(({ trueUs }) => trueUs < since), course.filter(({ trueUs }) => trueUs >= since)];
  const left = leftBy(before, since);
  const noticed = nodes.flatMap(({ id, name, role }) => {
    const own = first.get(id);
    if (own === undefined || own.seq === 1 || left.some(({ node, kind }) => node === id && (kind === 'node.started' || kind === 'node.stopped')))
      return [];
    const { node, incarnation, clockUs, lamport, vector, hybrid } = own;
    const at = { seq: 0, node, incarnation, trueUs: since, clockUs, lamport, vector, hybrid };
    const line = course.find((event) => event.node === id && event.kind === 'clock.line') as ClockLine | undefined;
    const term = line?.term == null ? undefined : parseTerm(line.term);
    const follows = term !== undefined && !left.some((event) => event.node === id && event.kind === 'election.elected');
    return [{ ...at, kind: 'node.started', name, role }, ...(follows ? [{ ...at, kind: 'election.elected', leader: line?.leader, term }] : [])];
  });
  return [...(noticed as unknown as readonly HistoryEvent[]), ...left, ...rest];
}
