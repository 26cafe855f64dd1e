/**
 * The last hidden process of each node, by the true time at which it began. A file keeps them for a console that
 * restarts, because that one has not seen how they started. Without the file, it only prints fewer lines.
 */
import { readFileSync, writeFileSync } from 'node:fs';

export class HiddenProcesses {
  readonly #file: string | undefined;
  readonly #processUs = new Map<string, number>();

  constructor(file: string | undefined) {
    this.#file = file;
    for (const line of this.#read().split('\n')) {
      const [node, processUs] = line.split(' ');
      if (node) this.#processUs.set(node, Number(processUs));
    }
  }

  get(node: string): number | undefined {
    return this.#processUs.get(node);
  }

  set(node: string, processUs: number): void {
    if (this.get(node) === processUs) return;
    this.#processUs.set(node, processUs);
    try {
      if (this.#file) writeFileSync(this.#file, [...this.#processUs].map(([name, us]) => `${name} ${us}\n`).join(''));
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
