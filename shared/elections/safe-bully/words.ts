/** What Bully with votes remembers, says and waits for. */
import type { MonoTime } from '../../time.ts';
import type { Bully, State as BullyState } from '../bully/bully.ts';
import type { Context as AnyContext, Turn as AnyTurn } from '../variant.ts';
import type { Vote } from './messages.ts';
import type { Votes } from './votes.ts';

export interface SafeBully {
  readonly state: {
    readonly bully: BullyState;
    readonly votes: Votes;
    /** Since when this process has waited in vain for an OK from a higher process that still sends heartbeats. */
    readonly unansweredSince?: MonoTime | undefined;
  };
  readonly message: Bully['message'] | Vote;
  readonly timer: Bully['timer'] | 'bully.votes' | 'bully.propose' | 'bully.lease';
}
export type Context = AnyContext<SafeBully>;
export type Turn = AnyTurn<SafeBully>;
