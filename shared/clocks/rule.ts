/** What a clock rule is: the steps of its paper, by the inputs that it has a use for. All others change nothing. */
import { type Member, type NodeId, type Protocol, type Reading, type Step, type Term, unchanged, type Vocabulary } from '../protocol.ts';
import type { Duration, RawTime } from '../time.ts';
import { type SyncState, silence } from './sync-state.ts';

export interface Leader {
  readonly leader: NodeId;
  readonly term: Term;
}

export interface Paper<P extends Vocabulary> {
  initial(member: Member): P['state'];
  /** The election has named a leader, this node perhaps. */
  led(state: P['state'], leader: Leader, now: Reading): Step<P>;
  /** This node leads no more, and knows no other leader yet. */
  deposed?(state: P['state']): Step<P>;
  /** `departed` is what the sender's raw clock showed when the message left it. */
  receive(state: P['state'], from: NodeId, message: P['message'], departed: RawTime, now: Reading): Step<P>;
  readonly timers: Readonly<Record<P['timer'], (state: P['state'], now: Reading) => Step<P>>>;
}

export const clockRule = <P extends Vocabulary>({ initial, led, deposed = unchanged, receive, timers }: Paper<P>): Protocol<P> => ({
  start: (member) => unchanged(initial(member)),
  step(state, input, now) {
    if (input.kind === 'message') return receive(state, input.from, input.message, input.departed, now);
    if (input.kind === 'timer') return timers[input.timer](state, now);
    if (input.kind === 'leader') return led(state, input, now);
    return input.kind === 'deposed' ? deposed(state) : unchanged(state);
  },
});

/** No correction has come until `timer` fired: the clock runs free, and after `voidAfter` claims nothing any more. */
export function uncorrected<S extends { readonly sync: SyncState }, T extends string>(state: S, timer: T, voidAfter: Duration) {
  const { sync, effects } = silence(state.sync, timer, voidAfter);
  return { state: { ...state, sync }, effects };
}
