/**
 * The ring election of Hirschberg and Sinclair 1980 (CACM 23(11):627-628): candidates probe growing neighbourhoods in
 * both directions.
 *
 * In phase k a probe travels 2^k hops each way. A higher node discards the probe and becomes a candidate; otherwise the
 * last node replies. With both replies, a candidate starts the next phase. A candidate that receives its own probe
 * becomes leader, and ELECTED travels around once. At most about n / 2^k candidates survive phase k, so O(n log n)
 * messages are enough.
 */

import type { NodeId } from '../../../core/protocol.ts';
import { encodeReason, type Reason } from '../../../core/reasons.ts';
import type { Duration } from '../../../core/time.ts';
import { ownTerm } from '../../failure-detector/leadership.ts';
import type { View } from '../algorithm.ts';
import type { HopsTimeout, RingAlgorithm, RingMove } from '../on-ring.ts';
import type { Message, Probe } from './messages.ts';

export interface HirschbergSinclair {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'hirschberg-sinclair.lap';
}
export interface State {
  /** The number of the latest election that this node took part in. */
  readonly number: number;
  /** This node's candidacy, and the number of replies received in the current phase. */
  readonly own: { readonly number: number; readonly phase: number; readonly replies: number } | undefined;
}

/** `lapsWithin` returns the election timeout, given the number of members. */
export function hirschbergSinclair(
  lapsWithin: (members: number) => Duration,
  hopsWithin: HopsTimeout,
): RingAlgorithm<HirschbergSinclair> {
  /** Starts or repeats a phase: sends this node's id in both directions. */
  function probe(s: State, number: number, phase: number, view: View, replies = 0): RingMove<HirschbergSinclair> {
    const { self: candidate, incarnation } = view.member;
    const sent = {
      kind: 'hirschberg-sinclair.probe',
      candidate,
      incarnation,
      number,
      phase,
      left: 2 ** phase,
      hops: 0,
    } as const;
    const after = hopsWithin(
      view,
      2 ** phase < view.member.members.length ? 2 * sent.left : view.member.members.length,
    );
    const timers = after === undefined ? [] : [{ setTimer: 'hirschberg-sinclair.lap', after } as const];
    return [
      { ...s, own: { number, phase, replies } },
      ...timers,
      { forward: { ...sent, way: 1 } },
      { forward: { ...sent, way: -1 } },
    ];
  }

  function becomeCandidate(number: number, view: View, reason: Reason): RingMove<HirschbergSinclair> {
    const [s, ...sent] = probe({ number, own: undefined }, number, 0, view);
    const started = { emit: { kind: 'election.started', number, why: encodeReason(reason) } } as const;
    return [
      s,
      started,
      { setTimer: 'hirschberg-sinclair.lap', after: lapsWithin(view.member.members.length) },
      ...sent,
    ];
  }

  function handleProbe(
    s: State,
    { kind: _, left, ...probed }: Probe,
    from: NodeId,
    view: View,
  ): RingMove<HirschbergSinclair> {
    const { candidate, number } = probed;
    if (candidate < view.member.self)
      return s.number >= number
        ? [s]
        : becomeCandidate(number, view, { kind: 'lower-candidate', peer: from, candidate });
    const joined = { ...s, number: Math.max(s.number, number) };
    if (left > 1) return [joined, { forward: { ...probed, kind: 'hirschberg-sinclair.probe', left: left - 1 } }];
    return [
      joined,
      { forward: { ...probed, kind: 'hirschberg-sinclair.reply', way: probed.way === 1 ? -1 : 1, hops: 0 } },
    ];
  }

  return {
    initial: { number: 0, own: undefined },
    isBusy: ({ own }) => own !== undefined,
    startElection: (s, view, reason) => becomeCandidate(Math.max(view.highest, s.number) + 1, view, reason),

    receive({ own, ...s }, from, message, view) {
      const { self, incarnation } = view.member;
      if (message.kind === 'hirschberg-sinclair.elected')
        return message.term.node === self
          ? [{ ...s, own }]
          : [{ ...s, own }, { claims: message.term, by: message.kind }, { forward: message }];
      if (message.kind === 'hirschberg-sinclair.probe' && view.term !== undefined && view.term.number >= message.number)
        return [{ ...s, own }];
      if (message.candidate !== self)
        return message.kind === 'hirschberg-sinclair.probe'
          ? handleProbe({ ...s, own }, message, from, view)
          : [{ ...s, own }, { forward: message }];
      // An earlier incarnation may have sent probes with the same number.
      if (message.incarnation !== incarnation || own?.number !== message.number) return [{ ...s, own }];
      if (message.kind === 'hirschberg-sinclair.probe') {
        const term = ownTerm(view, message.number);
        return [
          { ...s, own },
          { elects: term },
          { forward: { kind: 'hirschberg-sinclair.elected', term, way: 1, hops: 0 } },
        ];
      }
      if (own.phase !== message.phase) return [{ ...s, own }];
      return own.replies === 0
        ? [{ ...s, own: { ...own, replies: 1 } }]
        : probe({ ...s, own }, own.number, own.phase + 1, view);
    },

    expire({ own, ...s }, timer, view) {
      if (own && own.number > view.highest && hopsWithin(view, 0))
        return probe({ ...s, own }, own.number, own.phase, view, own.replies);
      return own === undefined
        ? [{ ...s, own }]
        : [{ ...s, own: undefined }, { clearTimer: timer }, { startAgain: { kind: 'no-winner' } }];
    },
    endElection: (s) => [{ ...s, own: undefined }, { clearTimer: 'hirschberg-sinclair.lap' }],
  };
}
