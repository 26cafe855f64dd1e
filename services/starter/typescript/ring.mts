/** The ring election. TASK.md describes the task. Replace each TODO with your code. */
import { Node, run } from './lockstep.mjs';

/** The messages of this program. You may change them. */
type Message = { type: 'election'; ids: number[] } | { type: 'coordinator'; leader: number; seen: number[] };

class Ring extends Node<Message> {
  /** The leader that this node knows. */
  leader: number | null = null;

  /** This node has started or restarted. */
  override onInit(): void {
    this.startElection();
  }

  /** Lockstep tells this node to start an election. */
  override onElect(): void {
    this.startElection();
  }

  /** The failure detector suspects that `peer` has crashed. */
  override onSuspect(peer: number): void {
    console.log('TODO: start an election if the leader has crashed:', peer);
  }

  /** A message from `peer` has arrived. */
  override onMessage(peer: number, message: Message): void {
    console.log('TODO: pass the message on, and name the winner with follow():', peer, message);
  }

  /** A message did not reach `peer`. */
  override onUndelivered(peer: number, message: Message): void {
    console.log('TODO: try the node after this peer:', peer, message);
  }

  /** Starts an election. This method is your own, not a handler. */
  startElection(): void {
    console.log('TODO: send election to the next node, and name the winner with follow()');
  }
}

run(Ring);
