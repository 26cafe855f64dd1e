/** Finds how a restarted member came to its leader: it started an election, or it accepted a leader without one. */
import type { ConsoleEvent } from './live-frames.ts';

export class Restarts {
  /** The nodes whose next start is not their first. */
  readonly #known = new Set<number>();
  readonly #leaderless = new Set<number>();

  /** Takes every event of each node in order. Returns whether it is the first of those two steps since a restart. */
  add(event: ConsoleEvent): boolean {
    switch (event.kind) {
      case 'node.started':
        if (event.role === 'member' && this.#known.has(event.node)) this.#leaderless.add(event.node);
        this.#known.add(event.node);
        return false;
      case 'node.silent':
      case 'node.stopped':
        this.#known.add(event.node);
        return false;
      case 'election.started':
      case 'election.elected':
        return this.#leaderless.delete(event.node);
      default:
        return false;
    }
  }

  clear(): void {
    this.#known.clear();
    this.#leaderless.clear();
  }
}
