/** Berkeley that reads one clock after the other, and takes the median. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Berkeley extends Node {
  unread = [];
  ahead = new Map();

  onLeader(leader) {
    this.cancelTimer('round');
    this.cancelTimer('reading');
    this.unread = [];
    if (leader === this.id) this.setTimer('round', 0.5);
  }

  onTimer(name) {
    if (name === 'round') {
      [this.unread, this.ahead] = [[this.id, ...this.peers], new Map([[this.id, 0]])];
      this.setTimer('round', 5);
    }
    this.readNext();
  }

  readNext() {
    this.unread.shift();
    if (this.unread.length > 0) {
      this.send(this.unread[0], 'poll', { sent: this.now });
      return this.setTimer('reading', 0.1);
    }
    this.cancelTimer('reading');
    const sorted = [...this.ahead.values()].sort((a, b) => a - b);
    const median = (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
    for (const [node, offset] of this.ahead) this.send(node, 'correction', { by: median - offset });
  }

  onMessage(peer, { type, sent, time, by }) {
    if (type === 'poll') this.send(peer, 'report', { sent, time: this.clock });
    else if (type === 'correction') this.adjust(by);
    else if (peer === this.unread[0]) {
      this.ahead.set(peer, time + (this.now - sent) / 2 - this.clock);
      this.readNext();
    }
  }
}

run(Berkeley);
