import { median } from '../../../../shared/core/maths.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { spreadOf } from '../../../../shared/runtime/clock-agreement.ts';

/** A real quartz drifts by this much. */
const quartzPpm = { least: 20, most: 150 } as const;

/** Whether the typical clock drifts about 100 times as fast as a real quartz. */
export function hasLargeDrifts({ nodes }: Pick<StateView, 'nodes'>): boolean {
  const driftsPpm = nodes.flatMap(({ role, clock }) => (role === 'ledger' ? [] : (clock.driftPpm ?? [])));
  if (driftsPpm.length === 0) return false;
  const typicalPpm = median(driftsPpm.map(Math.abs));
  return typicalPpm >= 100 * quartzPpm.least && typicalPpm <= 100 * quartzPpm.most;
}

/**
 * Whether the rate corrections remove most of the differences between the drifts; `undefined` if they are not known.
 * The devices count only if no two members run, because they correct their rates whatever a student's program does.
 */
export function haveCommonRate({ nodes }: Pick<StateView, 'nodes'>): boolean | undefined {
  const known = nodes.flatMap(({ role, clock: { driftPpm, frequencyPpm } }) =>
    role === 'ledger' || driftPpm === null || frequencyPpm === undefined ? [] : { role, driftPpm, frequencyPpm },
  );
  const members = known.filter(({ role }) => role === 'member');
  const counted = members.length > 1 ? members : known;
  if (counted.length < 2) return undefined;
  const remainingPpm = spreadOf(counted.map(({ driftPpm, frequencyPpm }) => driftPpm + frequencyPpm));
  return remainingPpm < spreadOf(counted.map(({ driftPpm }) => driftPpm)) / 2;
}
