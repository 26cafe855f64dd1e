/** Splits a long diagram in groups into pages. */
import type { Bar } from '../../diagrams/types.ts';
import type { GroupPicture } from './pictures.ts';

type Whole = Pick<GroupPicture, 'diagram' | 'groups'>;

/** With more groups at once, the labels of a diagram would be too small for a projector. */
const groupsPerPage = 10;
/** A page repeats this many groups of the page before it, so that no step stands without its cause. */
const overlap = 4;

/** The page that has the last of the first `count` groups. */
export function pageOf(whole: Whole, count: number): GroupPicture {
  const stride = groupsPerPage - overlap;
  const start = stride * Math.max(0, Math.ceil((count - groupsPerPage) / stride));
  return { ...sliceGroups(whole, start, start + groupsPerPage), count: count - start };
}

/** The groups from `start` up to, but without, `end`. */
export function sliceGroups({ diagram, groups }: Whole, start: number, end: number): GroupPicture {
  const indexOf = (node: number, us: number | undefined): number =>
    groups.findLastIndex(({ marks }) => marks.some((mark) => mark.node === node && Math.floor(mark.atUs) === us));
  const bars = diagram.bars.flatMap((bar): readonly Bar[] => {
    const first = indexOf(bar.node, bar.fromUs);
    const last = indexOf(bar.node, bar.untilUs);
    if (first >= end || (last !== -1 && last < start)) return [];
    const fromUs = first < start ? Number.NEGATIVE_INFINITY : bar.fromUs;
    return [{ ...bar, fromUs, untilUs: last >= end ? undefined : bar.untilUs }];
  });
  return { kind: 'groups', diagram: { ...diagram, bars }, groups: groups.slice(start, end) };
}
