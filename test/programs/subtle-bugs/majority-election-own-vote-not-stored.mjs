// A candidate does not store its term and its own vote.
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class Program extends Node {
  role = 'follower';
  votes = new Set();
  onInit() {
    [this.term, this.vote] = this.stored ?? [0, null];
    this.wait();
  }
  wait() {
    this.setTimer('election', 1 + Math.random());
  }
  save(term, vote) {
    [this.term, this.vote] = [term, vote];
    this.store([term, vote]);
  }
  onElect() {
    this.role = 'candidate';
    this.term += 1;
    this.vote = this.id;
    this.votes = new Set([this.id]);
    this.broadcast('ask', { term: this.term });
    this.wait();
  }
  beat() {
    this.broadcast('heartbeat', { term: this.term });
    this.setTimer('beat', 0.5);
    this.wait();
  }
  onTimer(name) {
    if (name === 'election') this.onElect();
    else if (this.role === 'leader') this.beat();
  }
  onMessage(peer, m) {
    if (m.term < this.term) return;
    if (m.term > this.term) {
      this.save(m.term, null);
      this.role = 'follower';
    }
    if (m.type === 'ask' && this.vote === null) {
      this.save(this.term, peer);
      this.send(peer, 'vote', { term: this.term });
      this.wait();
    } else if (m.type === 'vote' && this.role === 'candidate') {
      this.votes.add(peer);
      if (this.votes.size <= this.nodes.length / 2) return;
      this.role = 'leader';
      this.follow(this.id, this.term);
      this.beat();
    } else if (m.type === 'heartbeat') {
      this.role = 'follower';
      this.follow(peer, m.term);
      this.wait();
    }
  }
}

run(Program);
