/** Cristian's algorithm. Each client reads the server's clock every two seconds. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

const period = 2;
/** Covers the drift during one round trip, and rounding. */
const margin = 0.0001;

class Cristian extends Node {
  server = null;

  onLeader(leader) {
    this.server = leader;
    this.onTimer();
  }

  onTimer() {
    if (this.server === null || this.server === this.id) return;
    this.send(this.server, 'ask', { askedAt: this.now });
    this.setTimer('ask', period);
  }

  onMessage(peer, { type, askedAt, time }) {
    if (type === 'ask') this.send(peer, 'time', { askedAt, time: this.clock });
    if (type !== 'time' || peer !== this.server || askedAt > this.now) return;
    const oneWay = (this.now - askedAt) / 2;
    this.adjust(time + oneWay - this.clock, oneWay + margin);
  }
}

run(Cristian);
