/** How well the members' clocks were synchronised in the second half of a run. In the first half, they still converge. */

import type { NodeId } from '../../../../../shared/core/protocol.ts';
import type { TrueTime } from '../../../../../shared/core/time.ts';
import { spreadOf } from '../../../../../shared/runtime/clock-agreement.ts';
import { initialClusterState, nextClusterState } from '../../../../../shared/runtime/cluster-state.ts';
import type { EventOf } from '../../../../../shared/runtime/history.ts';
import { errorAt } from '../../../../../shared/runtime/oracle.ts';
import type { Run } from '../../../../../shared/scenarios/scenario.ts';

export interface ClockErrors {
  /** The largest difference between two running members. */
  readonly spreadUs: number;
  /** The largest distance of a running member from true time. */
  readonly errorUs: number;
}

/** Returns `undefined` if no member ran in the second half. */
export function measureClockErrors({ history, from, scenario }: Run): ClockErrors | undefined {
  const endUs = history.at(-1)?.trueUs ?? from;
  const halfUs = Math.round((from + endUs) / 2) as TrueTime;
  const members = scenario.nodes.filter(({ role }) => role === 'member');
  const segments = new Map<NodeId, EventOf<'clock.line'>>();
  let state = initialClusterState;
  let largest: ClockErrors | undefined;

  function measure(at: TrueTime): void {
    const errorsUs = members.flatMap(({ id }) => {
      const segment = segments.get(id);
      return segment !== undefined && segment.incarnation === state.up.get(id) ? errorAt(segment, at) : [];
    });
    if (errorsUs.length === 0) return;
    largest = {
      spreadUs: Math.max(largest?.spreadUs ?? 0, spreadOf(errorsUs)),
      errorUs: Math.max(largest?.errorUs ?? 0, ...errorsUs.map(Math.abs)),
    };
  }

  // Between two events every clock is a straight line, so the largest values lie at the ends of such a span.
  let previousUs = halfUs;
  for (const event of history) {
    if (event.trueUs > previousUs) {
      measure(previousUs);
      measure(event.trueUs);
      previousUs = event.trueUs;
    }
    state = nextClusterState(state, event);
    if (event.kind === 'clock.line') segments.set(event.node, event);
  }
  return largest;
}
