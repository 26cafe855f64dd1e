/**
 * Runs things once an instant of true time has come: never before it, as soon after it as the event loop allows, and in the
 * order of their instants.
 *
 * The host's own timers count milliseconds, and may fire a fraction of one early or not at all beyond 24 days.
 */
import { Agenda } from '../../shared/host/agenda.ts';
import type { TrueTime } from '../../shared/time.ts';
import { trueNow } from './clock.ts';

const longestMs = 2 ** 31 - 1;

export class Alarms {
  readonly #agenda = new Agenda();
  #timer: NodeJS.Timeout | undefined;
  /** When the timer is to fire. */
  #set = Number.POSITIVE_INFINITY;
  #stopped = false;

  /** Whether something is due that has not run yet. */
  get late(): boolean {
    return (this.#agenda.next ?? Number.POSITIVE_INFINITY) <= trueNow();
  }

  at(due: TrueTime, run: () => void): void {
    this.#agenda.at(due, run);
    if (due < this.#set) this.#arm();
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
  }

  #arm(): void {
    clearTimeout(this.#timer);
    const { next } = this.#agenda;
    this.#set = next ?? Number.POSITIVE_INFINITY;
    if (next === undefined || this.#stopped) return;
    const remaining = Math.ceil((next - trueNow()) / 1_000);
    this.#timer = setTimeout(() => this.#ring(), Math.min(Math.max(remaining, 0), longestMs));
  }

  /** What becomes due meanwhile has to wait for its turn, so that the event loop gets to the sockets in between. */
  #ring(): void {
    const now = trueNow();
    while (!this.#stopped && (this.#agenda.next ?? Number.POSITIVE_INFINITY) <= now) this.#agenda.take()?.happen();
    this.#arm();
  }
}
