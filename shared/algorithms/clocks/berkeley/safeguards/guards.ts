/** Decides which messages a node ignores: those of another leader, term or round, and duplicates. */
import type { NodeId, Step } from '../../../../core/protocol.ts';
import { isNewer, isStale } from '../../sync-state.ts';
import type { Adjust, Message, Poll, Report } from '../messages.ts';
import type { Berkeley, Event, State } from '../types.ts';

type Reason = Extract<Event, { kind: 'berkeley.ignored' }>['reason'];

/** A step that ignores a message and emits the reason. */
export const ignoreMessage = (state: State, reason: Reason, from: NodeId): Step<Berkeley> => ({
  state,
  effects: [{ kind: 'emit', event: { kind: 'berkeley.ignored', reason, from } }],
});

/** Returns `undefined` if the message is valid. */
export function ignoreIfInvalid(state: State, from: NodeId, message: Message): Step<Berkeley> | undefined {
  const reason = checkMessage(state, from, message);
  return reason && ignoreMessage(state, reason, from);
}

function checkMessage(state: State, from: NodeId, message: Message): Reason | undefined {
  if (message.kind !== 'berkeley.report' && from !== state.sync.leader) return 'not-leader';
  if (isStale(state.sync, message.term)) return 'stale-term';
  if (message.kind === 'berkeley.poll') return checkPoll(state, message);
  return message.kind === 'berkeley.report' ? checkReport(state, from, message) : checkAdjust(state, message);
}

const checkPoll = ({ sync, reported }: State, { term, round }: Poll): Reason | undefined =>
  !isNewer(sync, term) && reported !== undefined && round < reported.round ? 'stale-round' : undefined;

function checkReport(state: State, from: NodeId, { term, round, incarnation }: Report): Reason | undefined {
  const { gathering, sync } = state;
  if (gathering === undefined || isNewer(sync, term) || round !== state.round) return 'stale-round';
  const latestIncarnation = gathering.incarnations.get(from) ?? incarnation;
  if (incarnation < latestIncarnation) return 'stale-round';
  return undefined;
}

/**
 * An adjustment is valid only for the reading that was reported. A duplicate, or one from another round, would be a
 * wrong correction.
 */
function checkAdjust({ sync, reported, member }: State, adjust: Adjust): Reason | undefined {
  if (reported === undefined || adjust.incarnation !== member.incarnation || isNewer(sync, adjust.term))
    return 'unasked';
  if (adjust.round !== reported.round || reported.adjusted) return 'stale-round';
  return undefined;
}
