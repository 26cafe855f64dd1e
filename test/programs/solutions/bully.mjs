/** The Bully algorithm, with one timer for both timeouts. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

const timeouts = { ok: 0.1, coordinator: 0.5 };

class Bully extends Node {
  leader = null;
  /** The type of the message that this node waits for, or null outside an election. */
  awaited = null;

  onInit() {
    this.onElect();
  }

  onSuspect(peer) {
    if (peer === this.leader) this.onElect();
  }

  onElect() {
    if (this.awaited !== null) return;
    for (const peer of this.peers) if (peer > this.id) this.send(peer, 'election');
    this.waitFor('ok');
  }

  onMessage(peer, { type }) {
    if (type === 'election') this.send(peer, 'ok');
    if (type === 'ok' && this.awaited === 'ok') this.waitFor('coordinator');
    else if (peer < this.id) this.onElect();
    else if (type === 'coordinator') this.accept(peer);
  }

  onTimer() {
    if (this.awaited === 'ok') {
      this.accept(this.id);
      this.broadcast('coordinator');
    } else {
      this.awaited = null;
      this.onElect();
    }
  }

  waitFor(type) {
    this.awaited = type;
    this.setTimer('time-out', timeouts[type]);
  }

  accept(leader) {
    this.leader = leader;
    this.awaited = null;
    this.cancelTimer('time-out');
    this.follow(leader);
  }
}

run(Bully);
