/** Clock synchronisation by any algorithm. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

class Clock extends Node {
  /** This node has started or restarted. */
  onInit() {
    console.log('TODO: start to compare this clock with the others');
  }

  /** Lockstep's election has named a leader, or null for nobody. */
  onLeader(leader) {
    console.log('TODO: use the leader, if your algorithm needs one:', leader);
  }

  /** A message from `peer` has arrived. */
  onMessage(peer, message) {
    console.log('TODO: answer, or correct the clock with adjust():', peer, message);
  }

  /** A timer has expired. */
  onTimer(name) {
    console.log('TODO: compare the clocks again:', name);
  }
}

run(Clock);
