/**
 * The timeouts of followers that wait for their leader's heartbeat in vain. Heartbeats are not recorded. So a timeout
 * is exact once the follower's suspicion is known, which in a simulation is always. Before that, it starts when the
 * leader stopped or was cut off, up to one heartbeat late.
 */
import type { NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Store } from '../../data/state/store.ts';

/** The failure detector's timeout is never longer than this many times its shortest one. */
const maxTimeouts = 4;

/**
 * Returns the part of the follower's timeout that is left, from 1 down to 0, or `undefined` if its leader's heartbeats
 * arrive.
 */
export function timeLeft(
  store: Pick<Store, 'events' | 'lanes' | 'hello' | 'overdue'>,
  follower: NodeView,
  leader: NodeView,
  atUs: number,
): number | undefined {
  const timeoutUs = store.hello.peek()?.timeoutUs ?? null;
  if (timeoutUs === null || !follower.up || follower.id === leader.id) return undefined;
  const near = store.events.between(atUs - maxTimeouts * timeoutUs, atUs + maxTimeouts * timeoutUs);
  const own = near.filter((event) => event.node === follower.id && 'peer' in event && event.peer === leader.id);
  const suspicion = own
    .filter((event) => event.kind === 'heartbeat.suspected')
    .find(({ trueUs, silent }) => trueUs > atUs && trueUs - silent <= atUs);
  if (suspicion !== undefined) {
    const silentUs = suspicion.silent;
    return (
      1 - (atUs - suspicion.trueUs + silentUs) / (suspicion.why === 'missed' ? silentUs : Math.max(silentUs, timeoutUs))
    );
  }
  const link = near
    .filter((event) => event.kind === 'link.shaped')
    .findLast(({ node, trueUs }) => node === leader.id && trueUs <= atUs);
  const receivers = link?.verb === 'partition' ? link.to : undefined;
  const isCut =
    receivers !== undefined && (receivers.length === 0 || receivers.includes(follower.id)) && link?.how === '';
  const stoppedUs = leader.up
    ? store.overdue.find(({ node }) => node === leader.id)?.sinceUs
    : store.lanes.bars(leader.id, 'up').findLast(({ toUs }) => toUs <= atUs)?.toUs;
  const sinceUs = stoppedUs ?? (isCut ? link?.trueUs : undefined);
  if (sinceUs === undefined || sinceUs > atUs || own.some(({ trueUs }) => trueUs > sinceUs && trueUs <= atUs))
    return undefined;
  return atUs - sinceUs > timeoutUs ? undefined : 1 - (atUs - sinceUs) / timeoutUs;
}
