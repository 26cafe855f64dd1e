/** The ring election. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

class Ring extends Node {
  /** The leader that this node knows. */
  leader = null;

  /** This node has started or restarted. */
  onInit() {
    this.startElection();
  }

  /** Lockstep tells this node to start an election. */
  onElect() {
    this.startElection();
  }

  /** The failure detector suspects that `peer` has crashed. */
  onSuspect(peer) {
    console.log('TODO: start an election if the leader has crashed:', peer);
  }

  /** A message from `peer` has arrived. */
  onMessage(peer, message) {
    console.log('TODO: pass the message on, and name the winner with follow():', peer, message);
  }

  /** A message did not reach `peer`. */
  onUndelivered(peer, message) {
    console.log('TODO: try the node after this peer:', peer, message);
  }

  /** Starts an election. This method is your own, not a handler. */
  startElection() {
    console.log('TODO: send election to the next node, and name the winner with follow()');
  }
}

run(Ring);
