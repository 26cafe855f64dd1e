/** Cristian's algorithm. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

/** The messages of this program. You may change them. */
type Message = { type: 'request'; sent: number } | { type: 'reply'; sent: number; time: number };

class Cristian extends Node<Message> {
  /** The leader that this node knows. */
  leader: number | null = null;

  /** Lockstep's election has named a leader, or null for nobody. */
  override onLeader(leader: number | null): void {
    this.leader = leader;
    console.log('TODO: ask the leader for the time, and set a timer to ask again:', leader);
  }

  /** A message from `peer` has arrived. */
  override onMessage(peer: number, message: Message): void {
    // adjust() returns the new time. this.clock is still the old one.
    //   const newClock = this.adjust(amount);
    //   console.log('Synchronised time:', newClock);
    console.log('TODO: answer a request, or correct the clock with adjust():', peer, message);
  }

  /** A timer has expired. */
  override onTimer(name: string): void {
    console.log('TODO: ask the leader again:', name);
  }
}

run(Cristian);
