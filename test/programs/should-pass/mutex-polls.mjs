/** A coordinator that only answers: a node that is refused asks again. The oldest request wins. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Polling extends Node {
  /** The holder, and then the nodes that have been refused. */
  order = [];

  onWant() {
    this.send(this.nodes.at(-1), 'ask');
  }

  onRelease() {
    this.send(this.nodes.at(-1), 'release');
  }

  onTimer() {
    this.onWant();
  }

  onMessage(peer, { type }) {
    if (type === 'yes') this.enter();
    else if (type === 'no') this.setTimer('again', 0.01);
    else if (type === 'release') this.order.shift();
    else {
      if (!this.order.includes(peer)) this.order.push(peer);
      this.send(peer, this.order[0] === peer ? 'yes' : 'no');
    }
  }
}

run(Polling);
