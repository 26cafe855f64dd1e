// Its variable for the leader always holds the highest id.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  leader = Math.max(...this.nodes);
  onInit() {
    this.startElection();
  }
  onElect() {
    this.startElection();
  }
  onSuspect(peer) {
    if (peer === this.leader) this.startElection();
  }
  after(id) {
    return (id % this.nodes.length) + 1;
  }
  pass(m) {
    this.send(this.after(this.id), m);
  }
  startElection() {
    this.pass({ type: 'election', ids: [this.id] });
  }
  accept(winner) {
    this.follow(winner);
  }
  onMessage(_peer, m) {
    if (m.type === 'election') {
      if (!m.ids.includes(this.id)) return this.pass({ type: 'election', ids: [...m.ids, this.id] });
      return this.pass({ type: 'coordinator', winner: Math.max(...m.ids), origin: this.id });
    }
    if (m.winner < this.id) return this.startElection();
    this.accept(m.winner);
    if (m.origin !== this.id) this.pass(m);
  }
  onUndelivered(peer, m) {
    this.send(this.after(peer), m);
  }
}

run(Program);
