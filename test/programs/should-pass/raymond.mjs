/** Raymond's lock on a binary tree, in which node 1 has the token at first. Messages go only along the edges. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Raymond extends Node {
  /** The neighbour towards the token, or this node. */
  holder = Math.max(1, this.id >> 1);
  queue = [];
  isInside = false;
  hasAsked = false;

  onWant() {
    this.onMessage(this.id, { type: 'request' });
  }

  onRelease() {
    this.isInside = false;
    this.proceed();
  }

  onMessage(peer, { type }) {
    if (type === 'request') this.queue.push(peer);
    else this.holder = this.id;
    this.proceed();
  }

  proceed() {
    if (this.holder === this.id && !this.isInside && this.queue.length > 0) {
      [this.holder, this.hasAsked] = [this.queue.shift(), false];
      this.isInside = this.holder === this.id;
      if (this.isInside) this.enter();
      else this.send(this.holder, 'token');
    }
    if (this.holder === this.id || this.queue.length === 0 || this.hasAsked) return;
    this.hasAsked = true;
    this.send(this.holder, 'request');
  }
}

run(Raymond);
