/** Clock synchronisation by any algorithm. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

/** The messages of this program. You may change them. */
type Message = { type: 'request'; sent: number } | { type: 'reply'; sent: number; time: number };

class Clock extends Node<Message> {
  /** This node has started or restarted. */
  override onInit(): void {
    console.log('TODO: start to compare this clock with the others');
  }

  /** Lockstep's election has named a leader, or null for nobody. */
  override onLeader(leader: number | null): void {
    console.log('TODO: use the leader, if your algorithm needs one:', leader);
  }

  /** A message from `peer` has arrived. */
  override onMessage(peer: number, message: Message): void {
    console.log('TODO: answer, or correct the clock with adjust():', peer, message);
  }

  /** A timer has expired. */
  override onTimer(name: string): void {
    console.log('TODO: compare the clocks again:', name);
  }
}

run(Clock);
