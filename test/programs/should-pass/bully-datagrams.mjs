/** Bully for datagrams: each message is broadcast three times with its receivers, and copies are dropped. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Bully extends Node {
  leader = null;
  isElecting = false;
  seen = new Set();
  copies = [];

  onInit() {
    this.onElect();
  }

  onSuspect(peer) {
    if (peer === this.leader) this.onElect();
  }

  onElect() {
    if (this.isElecting) return;
    this.isElecting = true;
    this.post('election', (id) => id > this.id);
    this.setTimer('answer', 0.2);
  }

  post(type, isReceiver) {
    const message = { type, to: this.peers.filter(isReceiver), nonce: Math.random() };
    this.broadcast(message);
    this.copies.push(message);
    this.setTimer('copies', 0.01);
  }

  onTimer(name) {
    if (name === 'copies')
      for (const message of this.copies.splice(0).flatMap((each) => [each, each])) this.broadcast(message);
    else if (name === 'answer') {
      this.post('coordinator', () => true);
      this.accept(this.id);
    } else {
      this.isElecting = false;
      this.onElect();
    }
  }

  onMessage(peer, { type, to, nonce }) {
    if (!to.includes(this.id) || this.seen.has(nonce)) return;
    this.seen.add(nonce);
    if (type === 'election') this.post('answer', (id) => id === peer);
    if (peer < this.id) this.onElect();
    else if (type === 'coordinator') this.accept(peer);
    else if (this.isElecting) {
      this.cancelTimer('answer');
      this.setTimer('result', 1);
    }
  }

  accept(leader) {
    [this.leader, this.isElecting] = [leader, false];
    this.cancelTimer('answer');
    this.cancelTimer('result');
    this.follow(leader);
  }
}

run(Bully);
