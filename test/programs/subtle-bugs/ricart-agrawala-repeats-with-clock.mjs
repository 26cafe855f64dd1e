// After a reset, it repeats the request with its present clock.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  lamport = 0;
  state = 'idle';
  replies = new Set();
  deferred = [];
  onWant() {
    this.state = 'wanted';
    this.stamp = ++this.lamport;
    this.replies.clear();
    this.broadcast('request', { stamp: this.stamp });
  }
  onMessage(peer, m) {
    if (m.type === 'request') {
      this.lamport = Math.max(this.lamport, m.stamp);
      const isEarlier = this.stamp < m.stamp || (this.stamp === m.stamp && this.id < peer);
      if (this.state === 'held' || (this.state === 'wanted' && isEarlier)) this.deferred.push(peer);
      else this.send(peer, 'reply');
    } else if (m.type === 'reply' && this.state === 'wanted') {
      this.replies.add(peer);
      if (this.replies.size === this.peers.length) this.go();
    }
  }
  go() {
    this.state = 'held';
    this.enter();
  }
  onRelease() {
    this.state = 'idle';
    for (const peer of this.deferred.splice(0)) this.send(peer, 'reply');
  }
  onReset(peer) {
    this.deferred = this.deferred.filter((other) => other !== peer);
    if (this.state !== 'wanted') return;
    this.replies.delete(peer);
    this.send(peer, 'request', { stamp: this.lamport });
  }
}

run(Program);
