/**
 * The true time of the last hidden start of each node's container. A file keeps them for a console that
 * restarts, because that one has not seen how they started. Without the file, it only prints fewer lines.
 */
import { readFileSync, writeFileSync } from 'node:fs';

export class HiddenContainers {
  readonly #file: string | undefined;
  readonly #containerUs = new Map<string, number>();

  constructor(file: string | undefined) {
    this.#file = file;
    for (const line of this.#read().split('\n')) {
      const [node, containerUs] = line.split(' ');
      if (node) this.#containerUs.set(node, Number(containerUs));
    }
  }

  get(node: string): number | undefined {
    return this.#containerUs.get(node);
  }

  set(node: string, containerUs: number): void {
    if (this.get(node) === containerUs) return;
    this.#containerUs.set(node, containerUs);
    try {
      if (this.#file) writeFileSync(this.#file, [...this.#containerUs].map(([name, us]) => `${name} ${us}\n`).join(''));
    } catch {
      // The console has warned that it cannot write its token to the same folder.
    }
  }

  #read(): string {
    try {
      return this.#file ? readFileSync(this.#file, 'utf8') : '';
    } catch {
      return '';
    }
  }
}
