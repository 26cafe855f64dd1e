/**
 * Counts messages by kind and outcome. The message types of a user's program are not known in advance, so each type
 * gets its Prometheus series when it is first sent. `MessageCounter` limits the number of types.
 *
 * If the first value of a series is 1, Prometheus does not count that as an increase. So if Prometheus already scrapes
 * the node, a new type shows 0 for one scrape, and its real count from the next scrape on.
 */
import { parseProgramName } from '../../../shared/core/message-names.ts';
import type { Meters } from '../../common/metrics.ts';

export class MessageMeter {
  readonly #meters: Pick<Meters, 'add' | 'setLabels'>;
  #kinds: readonly string[];
  readonly #types = new Set<string>();
  /** The counts by outcome of each type that has not been scraped yet. */
  readonly #withheld = new Map<string, Map<string, number>>();
  #wasScraped = false;

  constructor(kinds: readonly string[], meters: Pick<Meters, 'add' | 'setLabels'>) {
    this.#kinds = kinds;
    this.#meters = meters;
  }

  /** Sets the message kinds of the running algorithms. The message types of the user's program are kept. */
  setKinds(kinds: readonly string[]): void {
    this.#kinds = kinds;
    this.#meters.setLabels({ kinds: [...kinds, ...this.#types] });
  }

  count(kind: string, outcome: string): void {
    if (!this.#types.has(kind) && !this.#kinds.includes(kind) && parseProgramName(kind) !== undefined) {
      this.#types.add(kind);
      this.setKinds(this.#kinds);
      if (this.#wasScraped) this.#withheld.set(kind, new Map());
    }
    const withheld = this.#withheld.get(kind);
    if (withheld === undefined) this.#add(kind, outcome, 1);
    else withheld.set(outcome, (withheld.get(outcome) ?? 0) + 1);
  }

  /** Renders the metrics with `render`, and then adds the counts that this scrape showed as zero. */
  async scrape(render: () => Promise<string>): Promise<string> {
    const shown = [...this.#withheld];
    this.#wasScraped = true;
    const text = await render();
    for (const [kind, counts] of shown)
      if (this.#withheld.delete(kind)) for (const [outcome, value] of counts) this.#add(kind, outcome, value);
    return text;
  }

  #add(kind: string, outcome: string, value: number): void {
    this.#meters.add({ metric: 'lockstep_messages_total', labels: { kind, outcome }, value });
  }
}
