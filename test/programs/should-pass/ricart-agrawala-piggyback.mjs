/**
 * Ricart and Agrawala with a multicast that includes the sender. What a node has for one peer within 2 ms travels in
 * one message.
 */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

class RicartAgrawala extends Node {
  time = 0;
  /** The timestamp of this node's request, until it leaves. */
  stamp = null;
  missing = new Set();
  deferred = new Set();
  outbox = new Map();

  post(node, fields) {
    if (this.outbox.size === 0) this.setTimer('flush', 0.002);
    this.outbox.set(node, { ...this.outbox.get(node), ...fields });
  }

  onTimer() {
    for (const [node, fields] of this.outbox) this.send(node, 'update', fields);
    this.outbox.clear();
  }

  onWant() {
    [this.stamp, this.missing] = [++this.time, new Set(this.nodes)];
    for (const node of this.nodes) this.post(node, { request: this.stamp });
  }

  onMessage(peer, { request, reply }) {
    if (reply && this.missing.delete(peer) && this.missing.size === 0) this.enter();
    if (request === undefined) return;
    this.time = Math.max(this.time, request);
    const goesFirst = this.stamp !== null && (this.missing.size === 0 || (this.stamp - request || this.id - peer) < 0);
    if (goesFirst) this.deferred.add(peer);
    else this.post(peer, { reply: true });
  }

  onRelease() {
    this.stamp = null;
    for (const peer of this.deferred) this.post(peer, { reply: true });
    this.deferred.clear();
  }

  onReset(peer) {
    this.deferred.delete(peer);
    this.outbox.delete(peer);
    if (this.missing.size === 0) return;
    this.missing.add(peer);
    this.post(peer, { request: this.stamp });
  }
}

run(RicartAgrawala);
