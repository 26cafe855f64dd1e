/** Bully with remote calls: one message at a time, from the highest node down. A call to a crashed node fails. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Bully extends Node {
  leader = null;
  /** The calls that are still to be made. The first one is under way. */
  calls = [];
  number = 0;

  onInit() {
    this.onElect();
  }

  onSuspect(peer) {
    if (peer === this.leader) this.onElect();
  }

  onTimer() {
    this.onElect();
  }

  onElect() {
    this.cancelTimer('result');
    const callsTo = (peers, type) => peers.toReversed().map((peer) => ({ peer, type }));
    const [lower, higher] = [this.peers.filter((id) => id < this.id), this.peers.filter((id) => id > this.id)];
    this.calls = [...callsTo(higher, 'election'), ...callsTo([...lower, this.id], 'coordinator')];
    this.call();
  }

  call() {
    const [next] = this.calls;
    this.number += 1;
    if (next !== undefined) this.send(next.peer, next.type, { number: this.number });
  }

  onUndelivered(_, { type, number }) {
    if (type !== 'return' && number === this.number) this.finishCall();
  }

  finishCall() {
    this.calls.shift();
    this.call();
  }

  onMessage(peer, { type, number }) {
    if (type === 'return') {
      if (number !== this.number) return;
      if (this.calls[0].type === 'coordinator') return this.finishCall();
      this.calls = [];
      return this.setTimer('result', 1);
    }
    this.send(peer, 'return', { number });
    if (type === 'election' || peer < this.id) {
      if (this.calls[0]?.type !== 'election') this.onElect();
      return;
    }
    if (peer !== this.id) [this.calls, this.number] = [[], this.number + 1];
    this.cancelTimer('result');
    this.leader = peer;
    this.follow(peer);
  }
}

run(Bully);
