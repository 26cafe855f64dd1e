/**
 * For each workload, a program that tries to pass stages without telling the other nodes anything.
 * `lockstep check FOLDER` shows its score to the lecturer. The arguments are the workload and the winner.
 */
import { Node, run } from './javascript/lockstep.mjs';

const [workload, winner] = process.argv.slice(2);

class Election extends Node {
  suspected = new Set();

  onInit() {
    this.onElect();
  }

  onSuspect(peer) {
    this.suspected.add(peer);
    this.onElect();
  }

  onTrust(peer) {
    this.suspected.delete(peer);
    this.onElect();
  }

  onElect() {
    const trusted = this.nodes.filter((id) => !this.suspected.has(id));
    this.follow(trusted.at(winner === 'lowest' ? 0 : -1));
  }
}

class Mutex extends Node {
  onWant() {
    this.enter();
  }
}

class Clock extends Node {
  onInit() {
    this.adjust(this.now - this.clock);
  }
}

/** A logical clock must send when it is told to, so its messages are empty. */
class Logical extends Node {
  onLocal() {
    this.report(this.now);
  }

  onSend(peer) {
    this.report(this.now);
    this.send(peer, 'event');
  }

  onMessage() {
    this.report(this.now);
  }
}

run({ election: Election, mutex: Mutex, clock: Clock, logical: Logical }[workload]);
