/** Mutual exclusion by any algorithm. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

class Mutex extends Node {
  /** This node wants to enter the critical section. */
  onWant() {
    console.log('TODO: get permission, then call enter()');
  }

  /** A message from `peer` has arrived. */
  onMessage(peer, message) {
    console.log('TODO: handle the message:', peer, message);
  }

  /** This node has left the critical section. */
  onRelease() {
    console.log('TODO: let the next node enter');
  }
}

run(Mutex);
