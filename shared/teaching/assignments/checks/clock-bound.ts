/** Checks the error bounds that a program gives to `adjust`. */
import { describeAgainst } from '../../../core/text/duration.ts';
import { milliseconds, type TrueTime } from '../../../core/time.ts';
import { errorAt } from '../../../runtime/oracle.ts';
import { advise, joinHints } from '../hint.ts';
import { nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf, originOf } from './causality.ts';
import type { Check, Observed } from './check.ts';
import { quietPeriodsOf } from './periods.ts';

/** Covers rounding, and the drift during a round trip. */
const tolerance = milliseconds(0.1);

interface Correction {
  readonly step: CausalStep;
  readonly node: number;
  readonly at: TrueTime;
  readonly bound: number | null | undefined;
  /** The leader that the node follows. */
  readonly leader: number | undefined;
  /** The leader from which the correction came. It may have been replaced since. */
  readonly source: number | undefined;
  /** Whether a restart or another leader has moved one of the two clocks since they were compared. */
  readonly isOutdated: boolean;
}

function* correctionsOf(observed: Observed): Generator<Correction> {
  const leaders = new Map<number, number | undefined>();
  /** For each node, the positions of the steps that moved its clock, and the leaders from which the moves came. */
  const moves = new Map<number, { readonly index: number; readonly source: number | 'start' }[]>();
  /** For each step, the leader that its node follows, and the latest leader among the steps that caused it. */
  const origins = new Map<CausalStep | undefined, Pick<Correction, 'leader' | 'source'>>();
  for (const step of causalStepsOf(observed)) {
    const { index, at, node, input, actions, trigger } = step;
    if (input.type === 'init') {
      leaders.delete(node);
      moves.set(node, [{ index, source: 'start' }]);
    }
    if (input.type === 'leader') leaders.set(node, input.id ?? undefined);
    const leader = leaders.get(node);
    const cause = origins.get(trigger);
    // A node that is asked as the leader answers as the leader, even if it has just been replaced.
    const source = leader === node || cause?.leader === node ? node : cause?.source;
    origins.set(step, { leader, source });
    const adjustment = actions.findLast((action) => action.type === 'adjust');
    if (adjustment === undefined) continue;
    // The clocks were compared when the sender last heard from the node, or since the step that made it send.
    const send = originOf(step).trigger;
    const compared = Math.min(send?.known.get(node)?.index ?? index, send?.trigger?.index ?? index);
    const isOutdated = [node, source ?? node].some((id) =>
      moves.get(id)?.some((move) => move.index > compared && move.source !== source),
    );
    if (source !== undefined) moves.get(node)?.push({ index, source });
    yield { step, node, at, bound: adjustment.bound, leader, source, isOutdated };
  }
}

/**
 * A bound is checked only at the moment when the program reports it, because the program cannot know how the leader's
 * clock moves later. It may hold for the leader from which the correction came, or for the one that the node follows.
 */
export const checkBound: Check = (observed) => {
  const segments = Map.groupBy(
    observed.run.history.filter((event) => event.kind === 'clock.line'),
    ({ node }): number => node,
  );
  const errorOf = (node: number, at: TrueTime): number => {
    const segment = segments.get(node)?.findLast(({ trueUs }) => trueUs <= at);
    return segment === undefined ? 0 : errorAt(segment, at);
  };
  const periods = quietPeriodsOf(observed.run);
  for (const correction of correctionsOf(observed)) {
    const { node, at, bound, leader, isOutdated } = correction;
    if (typeof bound !== 'number' || leader === undefined || isOutdated) continue;
    const source = correction.source ?? leader;
    const running = periods.find(({ from, until }) => from <= at && at < until)?.running;
    const distanceTo = (other: number): number => Math.abs(errorOf(node, at) - errorOf(other, at));
    // A reply may arrive after its leader has crashed.
    if ([source, leader].some((other) => !running?.has(other) || distanceTo(other) <= bound + tolerance)) continue;
    return {
      invariant: 'clock.bound',
      message: (quote) =>
        `${nameOf(node)} claims that its clock is within ${quote(describeAgainst(bound, distanceTo(source)), 'a bound')} of the leader’s clock, but it is ${quote(describeAgainst(distanceTo(source), bound), 'further')} away.`,
      hint: joinHints(
        'The leader read its clock at some moment of the round trip. So the reading plus half of the round trip is wrong by at most that half.',
        advise('Add that half to the reading, and give it as the bound.'),
      ),
      at,
      evidence: [correction.step],
      nodes: [node, source],
    };
  }
  return undefined;
};
