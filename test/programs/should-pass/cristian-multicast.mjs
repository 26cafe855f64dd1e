/** Cristian's algorithm on a shared medium: a client asks all nodes, and the server's answer names the client. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Cristian extends Node {
  isServer = false;

  onInit() {
    this.setTimer('ask', 0.5);
  }

  onLeader(leader) {
    this.isServer = leader === this.id;
  }

  onTimer() {
    if (!this.isServer) this.broadcast('request', { sent: this.now });
    this.setTimer('ask', 4);
  }

  onMessage(peer, { type, to, sent, time }) {
    if (type === 'request' && this.isServer) this.broadcast('reply', { to: peer, sent, time: this.clock });
    if (to === this.id && !this.isServer) this.adjust(time + (this.now - sent) / 2 - this.clock);
  }
}

run(Cristian);
