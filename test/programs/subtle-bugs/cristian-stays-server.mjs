// A node that has been the server never becomes a client again.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  leader = null;
  onLeader(leader) {
    this.leader = leader;
    if (leader === this.id) this.isServer = true;
    this.onTimer();
  }
  onTimer() {
    this.setTimer('sync', 3);
    if (this.leader === null || this.isServer) return;
    this.t0 = this.now;
    this.send(this.leader, 'request');
  }
  onMessage(peer, m) {
    if (m.type === 'request') return this.send(peer, 'reply', { time: this.clock });
    const rtt = this.now - this.t0;
    this.adjust(m.time + rtt / 2 - this.clock);
  }
}

run(Program);
