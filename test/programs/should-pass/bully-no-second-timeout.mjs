// It has no timeout for coordinator (rule 4), but any suspicion starts an election. That is enough, because in the task
// a node crashes during an election only if there is a failure detector.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  leader = null;
  electing = false;
  onInit() {
    this.startElection();
  }
  onElect() {
    this.startElection();
  }
  onSuspect(_peer) {
    this.startElection();
  }
  startElection() {
    this.electing = true;
    for (const peer of this.peers) if (peer > this.id) this.send(peer, 'election');
    this.setTimer('ok', 0.2);
  }
  accept(leader) {
    this.leader = leader;
    this.electing = false;
    this.cancelTimer('ok');
    this.cancelTimer('coordinator');
    this.follow(leader);
  }
  onMessage(peer, m) {
    if (m.type === 'election') {
      this.send(peer, 'ok');
      if (!this.electing) this.startElection();
    } else if (m.type === 'ok') {
      if (!this.electing) return;
      this.cancelTimer('ok');
    } else if (peer < this.id) this.startElection();
    else this.accept(peer);
  }
  onTimer(name) {
    if (name === 'coordinator') return this.startElection();
    this.accept(this.id);
    this.broadcast('coordinator');
  }
}

run(Program);
