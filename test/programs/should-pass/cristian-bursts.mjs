/**
 * Cristian's algorithm with bursts: each answer starts the next request, and the shortest of four round trips counts.
 * The server works through a queue, and sends its times in a second message, as PTP does.
 */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Cristian extends Node {
  server = null;
  queue = [];
  samples = [];

  onInit() {
    this.setTimer('serve', 0.1);
    this.setTimer('burst', 0.5);
  }

  onLeader(leader) {
    this.server = leader;
  }

  onTimer(name) {
    this.setTimer(name, name === 'serve' ? 0.1 : 3);
    if (name === 'burst') {
      this.samples = [];
      if (this.server !== null && this.server !== this.id) this.send(this.server, 'request', { sent: this.now });
      return;
    }
    for (const { peer, sent, arrived } of this.queue.splice(0)) {
      this.send(peer, 'reply');
      this.send(peer, 'times', { sent, held: this.now - arrived, time: this.clock });
    }
  }

  onMessage(peer, { type, sent, held, time }) {
    if (type === 'request') this.queue.push({ peer, sent, arrived: this.now });
    if (type !== 'times' || peer !== this.server) return;
    const trip = this.now - sent - held;
    this.samples.push({ trip, behind: time + trip / 2 - this.clock });
    if (this.samples.length < 4) this.send(peer, 'request', { sent: this.now });
    else this.adjust(this.samples.splice(0).toSorted((a, b) => a.trip - b.trip)[0].behind);
  }
}

run(Cristian);
