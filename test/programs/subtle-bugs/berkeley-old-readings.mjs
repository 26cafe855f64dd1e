// It never clears the readings of earlier rounds.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  leader = null;
  offsets = new Map();
  onLeader(leader) {
    this.leader = leader;
    this.poll();
  }
  poll() {
    if (this.leader !== this.id) return;
    this.t0 = this.now;
    this.broadcast('poll');
    this.setTimer('end', 0.5);
    this.setTimer('round', 3);
  }
  onTimer(name) {
    if (name === 'round') return this.poll();
    let sum = 0;
    for (const offset of this.offsets.values()) sum += offset;
    const average = sum / (this.offsets.size + 1);
    for (const [peer, offset] of this.offsets) this.send(peer, 'correct', { by: average - offset });
    this.adjust(average);
  }
  onMessage(peer, m) {
    if (m.type === 'poll') this.send(peer, 'time', { time: this.clock });
    if (m.type === 'time') this.offsets.set(peer, m.time + (this.now - this.t0) / 2 - this.clock);
    if (m.type === 'correct') this.adjust(m.by);
  }
}

run(Program);
