// It follows a coordinator with a lower id (rule 5).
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
  onSuspect(peer) {
    if (peer === this.leader) this.startElection();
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
      this.setTimer('coordinator', 1);
    } else this.accept(peer);
  }
  onTimer(name) {
    if (name === 'coordinator') return this.startElection();
    this.accept(this.id);
    this.broadcast('coordinator');
  }
}

run(Program);
