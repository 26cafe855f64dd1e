/** The Berkeley algorithm. A round collects answers for a fixed time. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

const period = 3;
const timeout = 0.25;

class Berkeley extends Node {
  /** The open round: its start, and how far each clock is ahead of the coordinator's. */
  round = null;

  onLeader(leader) {
    this.round = null;
    this.cancelTimer('average');
    if (leader === this.id) this.setTimer('poll', timeout);
    else this.cancelTimer('poll');
  }

  onTimer(name) {
    if (name === 'poll') this.poll();
    else this.average();
  }

  poll() {
    this.round = { start: this.now, offsets: new Map([[this.id, 0]]) };
    this.broadcast('poll', { start: this.now });
    this.setTimer('average', timeout);
    this.setTimer('poll', period);
  }

  average() {
    const { offsets } = this.round;
    const average = [...offsets.values()].reduce((sum, offset) => sum + offset) / offsets.size;
    for (const [node, offset] of offsets) this.send(node, 'correction', { by: average - offset });
    this.round = null;
  }

  onMessage(peer, { type, start, time, by }) {
    if (type === 'poll') this.send(peer, 'report', { start, time: this.clock });
    else if (type === 'correction') this.adjust(by);
    else if (start === this.round?.start) this.round.offsets.set(peer, time + (this.now - start) / 2 - this.clock);
  }
}

run(Berkeley);
