/**
 * Joins the steps of a run into lines. A line is true of every node that it names, at its time, and keeps the order:
 *
 * - A step moves up to an earlier line only past reactions. Of its own node's, a reaction passes only those on
 *   another topic, and any other step passes none.
 * - A line has steps of one millisecond, or reactions that are close together. It then says how close.
 */
import type { NodeId } from '../../../shared/core/protocol.ts';
import { describeDuration } from '../../../shared/core/text/duration.ts';
import type { Group } from '../../../shared/runtime/sentences/grammar.ts';

export interface Step {
  readonly topic: string;
  /** Since the start of the run. */
  readonly atUs: number;
  /** `undefined` for a fault that has no event. */
  readonly node: NodeId | undefined;
  readonly objects: readonly NodeId[];
  /** The sentence without its subjects and objects. Steps in which it is equal can share a line. */
  readonly text: string;
  readonly say: (group: Required<Group>) => string;
  /** Whether several nodes take this step in answer to the same event, so that their order tells nothing. */
  readonly isReaction: boolean;
}

export interface Line {
  readonly atUs: number;
  readonly text: string;
}

interface Joined extends Required<Group> {
  readonly first: Step;
  readonly lastUs: number;
}

/** The time as a line shows it. `Math.round` would round some halves the other way. */
const toMs = (us: number): number => Math.round(1_000 * Number((us / 1e6).toFixed(3)));
const isSameSet = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));
const overlaps = (a: readonly NodeId[], b: readonly NodeId[]): boolean => a.some((id) => b.includes(id));

/** `steps` must be in order of time. */
export function joinSteps(steps: readonly Step[], maxSpreadMs: number): readonly Line[] {
  const single = steps.map(
    (step): Joined => ({
      first: step,
      lastUs: step.atUs,
      subjects: step.node === undefined ? [] : [step.node],
      objects: step.objects,
    }),
  );
  // First `kmc suspects sols and master`, and then `kmc and mit suspect sols and master`.
  return join(join(single, 'objects', maxSpreadMs), 'subjects', maxSpreadMs).map(
    ({ first, lastUs, subjects, objects }) => {
      const spreadMs = toMs(lastUs) - toMs(first.atUs);
      const spread = spreadMs === 0 ? '' : ` (within ${describeDuration(spreadMs * 1_000)})`;
      return { atUs: first.atUs, text: `${first.say({ subjects, objects })}${spread}` };
    },
  );
}

/** Joins the lines that differ only in `part`. */
function join(lines: readonly Joined[], part: keyof Group, maxSpreadMs: number): readonly Joined[] {
  const joined: Joined[] = [];
  for (const line of lines) {
    const index = line[part].length === 0 ? -1 : findPartner(joined, line, part, maxSpreadMs);
    const partner = joined[index];
    if (partner === undefined) joined.push(line);
    else {
      const lastUs = Math.max(partner.lastUs, line.lastUs);
      joined[index] = { ...partner, lastUs, [part]: [...new Set([...partner[part], ...line[part]])] };
    }
  }
  return joined;
}

/** The position of the earlier line that `line` can join, or -1. */
function findPartner(earlier: readonly Joined[], line: Joined, part: keyof Group, maxSpreadMs: number): number {
  const same = part === 'subjects' ? 'objects' : 'subjects';
  const sinceMs = toMs(line.lastUs) - (line.first.isReaction ? maxSpreadMs : 0);
  const isInReach = ({ first }: Joined): boolean => toMs(first.atUs) >= sinceMs;
  const isPartner = (other: Joined): boolean =>
    isInReach(other) &&
    other.first.text === line.first.text &&
    isSameSet(other[same], line[same]) &&
    (part === 'objects' || !overlaps(other.subjects, line.subjects));
  const mustFollow = ({ first }: Joined): boolean => !line.first.isReaction || first.topic === line.first.topic;
  const canPass = (other: Joined): boolean =>
    isInReach(other) && other.first.isReaction && !(mustFollow(other) && overlaps(other.subjects, line.subjects));
  const index = earlier.findLastIndex((other) => isPartner(other) || !canPass(other));
  const found = earlier[index];
  return found !== undefined && isPartner(found) ? index : -1;
}
