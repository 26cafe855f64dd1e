/** The ring with a list. A node sends one message at a time, and skips a successor that does not acknowledge it. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Ring extends Node {
  leader = null;
  outbox = [];
  receiver = null;

  onInit() {
    this.onElect();
  }

  onSuspect(peer) {
    if (peer === this.leader) this.onElect();
  }

  onElect() {
    this.pass({ type: 'election', ids: [this.id] });
  }

  pass(message) {
    if (this.outbox.push(message) === 1) this.sendAfter(this.id);
  }

  sendAfter(node) {
    this.receiver = this.ring[(this.ring.indexOf(node) + 1) % this.ring.length];
    this.send(this.receiver, this.outbox[0]);
    this.setTimer('ack', 0.05);
  }

  onTimer() {
    this.sendAfter(this.receiver);
  }

  onMessage(peer, { type, ids }) {
    if (type === 'ack') {
      this.cancelTimer('ack');
      this.outbox.shift();
      if (this.outbox.length > 0) this.sendAfter(this.id);
      return;
    }
    this.send(peer, 'ack');
    const isBack = ids[0] === this.id;
    if (type === 'election') return this.pass(isBack ? { type: 'coordinator', ids } : { type, ids: [...ids, this.id] });
    this.leader = Math.max(...ids);
    this.follow(this.leader);
    if (!isBack) this.pass({ type, ids });
  }
}

run(Ring);
