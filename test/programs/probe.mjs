/** A program that takes every action of the line protocol. It solves no assignment. probe.py does the same. */
import { Node, run } from '../../services/starter/javascript/lockstep.mjs';

export class Probe extends Node {
  onInit() {
    this.store({ starts: (this.stored?.starts ?? 0) + 1 });
    this.setTimer('greet', 0.5);
    this.setTimer('never', 0.25);
    this.cancelTimer('never');
  }

  onTimer(name) {
    console.log('before', name);
    this.broadcast('hello', { ids: this.nodes, text: 'a "b"' });
    console.log('after');
  }

  onMessage(peer, message) {
    console.log(message.type, 'from', String(peer));
  }

  onLeader(leader) {
    if (leader === this.id) this.adjust(-0.001);
    else this.adjust(0.002, 0.5);
  }

  onElect() {
    this.follow(this.id);
    this.broadcast('elected');
  }

  onSuspect(peer) {
    console.log('suspect', String(peer));
  }

  onUndelivered(_, message) {
    this.follow(null);
    this.send(this.id, message);
  }

  onWant() {
    this.enter();
  }

  onLocal() {
    this.report(this.nodes);
  }
}

// Node has import.meta.main only since 24.2.
if (process.argv[1]?.endsWith('probe.mjs')) run(Probe);
