/** The state, message and timer types of safe Bully (Bully with majority votes). */
import type { MonoTime } from '../../../core/time.ts';
import type { Bully, State as BullyState } from '../bully/bully.ts';
import type { Context as AnyContext, VariantStep as AnyVariantStep } from '../variant.ts';
import type { Vote } from './messages.ts';
import type { Votes } from './votes.ts';

export interface SafeBully {
  readonly state: {
    readonly bully: BullyState;
    readonly votes: Votes;
    /** Since when this node has waited for an OK from a higher node that still sends heartbeats. */
    readonly unansweredSince?: MonoTime | undefined;
  };
  readonly message: Bully['message'] | Vote;
  readonly timer: Bully['timer'] | 'bully.votes' | 'bully.propose' | 'bully.lease';
}
export type Context = AnyContext<SafeBully>;
export type SafeBullyStep = AnyVariantStep<SafeBully>;
