/** Bully as one loop that polls a mailbox and a deadline. The winner's multicast also reaches the winner itself. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Bully extends Node {
  mailbox = [];
  leader = null;
  phase = 'idle';
  deadline = 0;
  mustElect = true;

  onInit() {
    this.onTimer();
  }

  onElect() {
    this.mustElect = true;
  }

  onSuspect(peer) {
    if (peer === this.leader) this.mustElect = true;
  }

  onMessage(peer, { type }) {
    this.mailbox.push([peer, type]);
  }

  onTimer() {
    for (const [peer, type] of this.mailbox.splice(0)) this.handle(peer, type);
    const isLate = this.phase !== 'idle' && this.now >= this.deadline;
    if (isLate && this.phase === 'asking') {
      for (const node of this.nodes) this.send(node, 'coordinator');
      this.wait('waiting', 1);
    } else if (isLate || (this.mustElect && this.phase === 'idle')) {
      for (const peer of this.peers) if (peer > this.id) this.send(peer, 'election');
      this.wait('asking', 0.4);
    }
    this.mustElect = false;
    this.setTimer('loop', 0.1);
  }

  handle(peer, type) {
    if (type === 'election') this.send(peer, 'answer');
    if (type === 'election' || (type === 'coordinator' && peer < this.id)) this.mustElect = true;
    else if (type === 'coordinator') {
      [this.leader, this.phase] = [peer, 'idle'];
      this.follow(peer);
    } else if (this.phase === 'asking') this.wait('waiting', 1.5);
  }

  wait(phase, seconds) {
    [this.phase, this.deadline] = [phase, this.now + seconds];
  }
}

run(Bully);
