/** Ricart and Agrawala's algorithm. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

class RicartAgrawala extends Node {
  /** The Lamport clock of this node. */
  lamport = 0;

  /** This node wants to enter the critical section. */
  onWant() {
    console.log('TODO: ask every peer, and call enter() when all have replied');
  }

  /** A message from `peer` has arrived. */
  onMessage(peer, message) {
    console.log('TODO: reply to a request or defer it, or count a reply:', peer, message);
  }

  /** This node has left the critical section. */
  onRelease() {
    console.log('TODO: send the deferred replies');
  }

  /** `peer` has restarted, and has forgotten every request and reply. */
  onReset(peer) {
    console.log('TODO: forget what this peer sent, and repeat your request to it:', peer);
  }
}

run(RicartAgrawala);
