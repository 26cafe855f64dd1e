/** The ring election with a list of ids. Both messages stop at the first node that they have visited before. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Ring extends Node {
  leader = null;

  onInit() {
    this.onElect();
  }

  onSuspect(peer) {
    if (peer === this.leader) this.onElect();
  }

  onElect() {
    this.sendAfter(this.id, { type: 'election', visited: [this.id] });
  }

  onUndelivered(peer, message) {
    this.sendAfter(peer, message);
  }

  onMessage(_, message) {
    const { type, visited, winner } = message;
    if (visited.includes(this.id)) {
      if (type === 'election') this.announce(Math.max(...visited), []);
    } else if (type === 'election') this.sendAfter(this.id, { type, visited: [...visited, this.id] });
    else if (winner < this.id) this.onElect();
    else this.announce(winner, visited);
  }

  announce(winner, visited) {
    this.leader = winner;
    this.follow(winner);
    this.sendAfter(this.id, { type: 'coordinator', winner, visited: [...visited, this.id] });
  }

  sendAfter(node, message) {
    this.send(this.nodes.find((id) => id > node) ?? this.nodes[0], message);
  }
}

run(Ring);
