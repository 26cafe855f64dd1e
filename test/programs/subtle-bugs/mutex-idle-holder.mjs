// Suzuki and Kasami's lock, but the holder passes the token on only when it leaves.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  isInside = false;
  onInit() {
    this.seen = Array(this.nodes.length + 1).fill(0);
    this.token = this.id === 1 ? { served: [...this.seen], queue: [] } : null;
  }
  onWant() {
    this.seen[this.id] += 1;
    this.broadcast('request', { number: this.seen[this.id] });
    if (this.token) this.goIn();
  }
  goIn() {
    this.isInside = true;
    this.enter();
  }
  onMessage(peer, m) {
    if (m.type === 'request') return this.onRequest(peer, m.number);
    this.token = m.token;
    this.goIn();
  }
  onRequest(peer, number) {
    this.seen[peer] = number;
  }
  onRelease() {
    this.isInside = false;
    this.token.served[this.id] = this.seen[this.id];
    this.passOn();
  }
  passOn() {
    const { served, queue } = this.token;
    queue.push(...this.nodes.filter((id) => !queue.includes(id) && this.seen[id] > served[id]));
    if (queue.length === 0) return;
    this.send(queue.shift(), 'token', { token: this.token });
    this.token = null;
  }
}

run(Program);
