/** Berkeley on a shared medium: reports and one table of corrections go to all nodes. A timer slews the clock. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Berkeley extends Node {
  isMaster = false;
  ahead = {};
  /** The part of the correction that is not applied yet. */
  pending = 0;

  onInit() {
    this.setTimer('slew', 0.25);
  }

  onLeader(leader) {
    this.isMaster = leader === this.id;
    this.setTimer('poll', 0.5);
  }

  onTimer(name) {
    if (name === 'slew') {
      const part = Math.abs(this.pending) < 0.02 ? this.pending : this.pending / 2;
      if (part !== 0) this.adjust(part);
      this.pending -= part;
      this.setTimer('slew', 0.25);
    } else if (this.isMaster && name === 'poll') {
      this.ahead = { [this.id]: 0 };
      this.broadcast('poll', { sent: this.now });
      this.setTimer('average', 0.2);
      this.setTimer('poll', 4);
    } else if (this.isMaster) {
      const offsets = Object.entries(this.ahead);
      const mean = offsets.reduce((sum, [, offset]) => sum + offset, 0) / offsets.length;
      this.broadcast('corrections', { table: Object.fromEntries(offsets.map(([id, offset]) => [id, mean - offset])) });
      this.pending += mean;
    }
  }

  onMessage(peer, { type, sent, time, table }) {
    const ownTime = this.clock + this.pending;
    if (type === 'poll') this.broadcast('report', { sent, time: ownTime });
    else if (type === 'corrections') this.pending += table[this.id] ?? 0;
    else if (this.isMaster) this.ahead[peer] = time + (this.now - sent) / 2 - ownTime;
  }
}

run(Berkeley);
