/** Leader election by any algorithm. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

/** The messages of this program. You may change them. */
type Message = { type: 'candidate'; id: number } | { type: 'elected'; id: number };

class Election extends Node<Message> {
  /** The leader that this node knows. */
  leader: number | null = null;

  /** This node has started or restarted. */
  override onInit(): void {
    this.startElection();
  }

  /** Lockstep tells this node to start an election. */
  override onElect(): void {
    this.startElection();
  }

  /** The failure detector suspects that `peer` has crashed. */
  override onSuspect(peer: number): void {
    console.log('TODO: start an election if the leader has crashed:', peer);
  }

  /** A message from `peer` has arrived. */
  override onMessage(peer: number, message: Message): void {
    console.log('TODO: handle the message:', peer, message);
  }

  /** A message did not reach `peer`. */
  override onUndelivered(peer: number, message: Message): void {
    console.log('TODO: handle a message that did not arrive:', peer, message);
  }

  /** A timer has expired. */
  override onTimer(name: string): void {
    console.log('TODO: handle the time-out:', name);
  }

  /** Starts an election. This method is your own, not a handler. */
  startElection(): void {
    console.log('TODO: agree on a leader, and name it with follow()');
  }
}

run(Election);
