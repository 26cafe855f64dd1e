/** Chang and Roberts in rounds: a node sends all that it has collected in 0.1 s as one message. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Ring extends Node {
  leader = null;
  isParticipant = false;
  collected = [];

  onInit() {
    this.onElect();
    this.setTimer('round', 0.1);
  }

  onSuspect(peer) {
    if (peer === this.leader && !this.isParticipant) this.onElect();
  }

  onElect() {
    this.propose(this.id);
  }

  propose(id) {
    this.isParticipant = true;
    this.collected.push(['election', id]);
  }

  onTimer() {
    if (this.collected.length > 0) this.onUndelivered(this.id, { type: 'batch', items: this.collected.splice(0) });
    this.setTimer('round', 0.1);
  }

  onUndelivered(peer, message) {
    this.send(this.ring[(this.ring.indexOf(peer) + 1) % this.ring.length], message);
  }

  onMessage(_, { items }) {
    for (const [kind, id] of items) {
      if ((kind === 'elected') !== (id === this.id)) {
        [this.leader, this.isParticipant] = [id, false];
        this.follow(id);
        this.collected.push(['elected', id]);
      } else if (kind === 'election' && (id > this.id || !this.isParticipant)) this.propose(Math.max(id, this.id));
    }
  }
}

run(Ring);
