/** Mutual exclusion by any algorithm. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

/** The messages of this program. You may change them. */
type Message = { type: 'request' } | { type: 'grant' };

class Mutex extends Node<Message> {
  /** This node wants to enter the critical section. */
  override onWant(): void {
    console.log('TODO: get permission, then call enter()');
  }

  /** A message from `peer` has arrived. */
  override onMessage(peer: number, message: Message): void {
    console.log('TODO: handle the message:', peer, message);
  }

  /** This node has left the critical section. */
  override onRelease(): void {
    console.log('TODO: let the next node enter');
  }
}

run(Mutex);
