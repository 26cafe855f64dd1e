// The coordinator takes the lock back after 5 s.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  holder = null;
  queue = [];
  onWant() {
    this.send(1, 'request');
  }
  onRelease() {
    this.send(1, 'release');
  }
  onMessage(peer, m) {
    if (m.type === 'grant') return this.enter();
    if (m.type === 'request') this.queue.push(peer);
    if (m.type === 'release') this.holder = null;
    this.grant();
  }
  grant() {
    if (this.holder !== null || this.queue.length === 0) return;
    this.holder = this.queue.shift();
    this.send(this.holder, 'grant');
    this.setTimer('lease', 5);
  }
  onTimer() {
    this.holder = null;
    this.grant();
  }
}

run(Program);
