/** Tells a user who steps a clock whether its repair will take minutes, or will be refused. Times are in microseconds. */
import { defaultPolicy, panicLimit } from '../../algorithms/clocks/correction.ts';
import { median } from '../../core/maths.ts';
import { formatDuration, formatSpan, formatWholeSpan } from '../../core/time.ts';

/** The fields of the console's state that decide the answer. */
export interface ClusterClocks {
  readonly leader: string | null;
  readonly setup: { readonly clock: string } | null;
  readonly nodes: readonly {
    readonly name: string;
    readonly role: string;
    readonly up: boolean;
    readonly clock: { readonly errorUs: number | null; readonly slewing: boolean };
  }[];
}

const longRepairUs = 60e6;

/** Takes the cluster as it was before the step. Returns `undefined` if the repair is short, or is up to a user's program. */
export function describeRepair(
  { leader, setup, nodes }: ClusterClocks,
  name: string,
  byUs: number,
): string | undefined {
  const running = nodes.filter(({ up, role }) => up && role !== 'ledger');
  const [node, others] = [running.find((one) => one.name === name), running.filter((one) => one.name !== name)];
  if (node === undefined || others.length === 0 || setup === null || setup.clock === 'program') return undefined;
  // A step may undo an earlier one.
  const distanceUs = Math.abs((node.clock.errorUs ?? 0) + byUs - median(others.map(({ clock }) => clock.errorUs ?? 0)));
  const repairUs = (distanceUs * 1e6) / defaultPolicy.follower;
  if (repairUs < longRepairUs) return undefined;
  // Only two other members can outvote a Berkeley leader.
  const isFollowed =
    name === leader && (setup.clock === 'cristian' || others.filter(({ role }) => role === 'member').length < 2);
  const moving = isFollowed ? 'The other nodes' : name;
  // The limit applies to each correction, and not to the part of an earlier one that remains.
  const isSlewing = (isFollowed ? others : [node]).some(({ clock }) => clock.slewing);
  if ((isSlewing ? Math.abs(byUs) : distanceUs) > panicLimit)
    return `${moving} will refuse a correction of more than ${formatDuration(panicLimit, 's')}. To repair it, restart ${name}.`;
  const time = repairUs < 120e6 ? formatWholeSpan(repairUs) : formatSpan(repairUs);
  return `${moving} will need about ${time} to ${isFollowed ? 'follow' : 'correct this'}. It is quicker to restart ${isFollowed ? 'them' : name}.`;
}
