/** Ricart and Agrawala's algorithm, with recovery from a peer's restart. */
import { Node, run } from '../../../services/starter/javascript/lockstep.mjs';

type Message = { type: 'request'; time: number } | { type: 'reply' };

class RicartAgrawala extends Node<Message> {
  lamport = 0;
  /** The timestamp of this node's request, from `onWant` until `onRelease`. */
  requestTime: number | null = null;
  isInside = false;
  permissions = new Set<number>();
  deferred = new Set<number>();

  override onWant(): void {
    this.requestTime = ++this.lamport;
    this.permissions.clear();
    this.broadcast('request', { time: this.requestTime });
    this.enterIfPermitted();
  }

  override onMessage(peer: number, message: Message): void {
    if (message.type === 'reply') {
      this.permissions.add(peer);
      this.enterIfPermitted();
      return;
    }
    this.lamport = Math.max(this.lamport, message.time);
    const isEarlier = this.requestTime !== null && (this.requestTime - message.time || this.id - peer) < 0;
    if (this.isInside || isEarlier) this.deferred.add(peer);
    else this.send(peer, 'reply');
  }

  override onRelease(): void {
    this.isInside = false;
    this.requestTime = null;
    for (const peer of this.deferred) this.send(peer, 'reply');
    this.deferred.clear();
  }

  override onReset(peer: number): void {
    this.deferred.delete(peer);
    if (this.requestTime === null || this.isInside) return;
    this.permissions.delete(peer);
    this.send(peer, 'request', { time: this.requestTime });
  }

  enterIfPermitted(): void {
    if (this.permissions.size < this.peers.length) return;
    this.isInside = true;
    this.enter();
  }
}

run(RicartAgrawala);
