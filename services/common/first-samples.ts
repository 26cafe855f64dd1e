/**
 * Delays the first clock correction until Prometheus has recorded the initial offsets of the clocks. Prometheus begins
 * to scrape five seconds or more after its own start, so no fixed delay is both short and safe. Instead, the node asks
 * Prometheus how many samples it has.
 *
 * Only the timers that begin a clock reading are delayed. Elections and locks run as usual. The wait ends early if this
 * node's clock or a peer's has been corrected already, so a node that returns to a running cluster does not wait. It
 * also ends if Prometheus makes no progress. The ledger corrects no clock, so it does not wait.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { parseJson } from '../../shared/core/json.ts';
import type { NodeId, Protocol } from '../../shared/core/protocol.ts';
import { milliseconds, seconds } from '../../shared/core/time.ts';
import type { Node } from '../../shared/runtime/node/node.ts';
import type { ClockSegment } from '../../shared/runtime/oracle.ts';
import type { Cluster } from './cluster.ts';
import { sendRequest } from './net/request.ts';

/** One sample a second. The home dashboard draws ten seconds about 50 pixels wide. */
const samplesNeeded = 10;
const pollMs = 500;
/** The samples cannot be complete any sooner, and the machine is busiest while the nodes start. */
const defaultFirstPollMs = (samplesNeeded - 1) * 1_000;
/**
 * Longer than Prometheus needs to find the nodes, even if it asks the console for them. It then takes up to 2 s to fetch
 * their list, 5 s to apply it and 1 s to scrape them.
 */
const defaultProgressTimeoutMs = 15_000;
/**
 * The maximum duration of the wait. The invariant `clock.progress` relies on this limit when it gives the clocks extra
 * time to start.
 */
export const maxPrometheusWait = seconds(60);
const heldTimers: ReadonlySet<Node['timer']> = new Set([
  'berkeley.round',
  'cristian.reading',
  'marzullo.survey',
] as const);
const retryAfter = milliseconds(50);

interface Options {
  /** The URL of Prometheus; `null` for no wait. */
  readonly url: string | null;
  readonly cluster: Cluster;
  readonly log: { warn(message: string): void; debug(message: string): void };
  /** Whether a node runs, or may still be starting. Other clocks are not awaited. */
  readonly isAwaited: (id: NodeId) => boolean;
  /** The wait ends after this long without a new sample. */
  readonly patienceMs?: number;
  readonly firstPollMs?: number;
}

export class FirstSamples {
  readonly #options: Options;
  #isWaiting = true;

  constructor(options: Options) {
    this.#options = options;
    if (options.url === null) this.stop();
    else void this.#poll(options.url);
  }

  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Returns `protocol` with its clock readings postponed for as long as the wait lasts. */
  hold(protocol: Protocol<Node>): Protocol<Node> {
    return {
      start: (member, now, stored) => {
        if (this.#options.cluster.some(({ id, role }) => id === member.self && role === 'ledger')) this.stop();
        return protocol.start(member, now, stored);
      },
      step: (state, input, now) => {
        if (!this.isWaiting) return protocol.step(state, input, now);
        if (input.kind === 'timer' && heldTimers.has(input.timer))
          return { state, effects: [{ kind: 'set-timer', timer: input.timer, after: retryAfter }] };
        const next = protocol.step(state, input, now);
        // Only under Berkeley's algorithm can another node correct a clock whose own timers are held.
        if (next.effects.some((effect) => effect.kind === 'emit' && effect.event.kind === 'berkeley.adjusted'))
          this.stop();
        return next;
      },
    };
  }

  /**
   * Ends the wait if this peer's clock has been corrected. Under Cristian's algorithm, a leader has the status
   * `synchronized` without any correction, and a former leader has the status `free-running`. So these two cases do not
   * prove a correction. A device is never the leader, so a `free-running` device has been corrected.
   */
  observePeer(id: NodeId, { status, leader }: Pick<ClockSegment, 'status' | 'leader'>): void {
    if (!this.isWaiting || status === 'unknown') return;
    const isDevice = this.#options.cluster.some((peer) => peer.id === id && peer.role === 'device');
    if (status === 'synchronized' ? leader !== id : status === 'free-running' && isDevice) this.stop();
  }

  stop(): void {
    this.#isWaiting = false;
  }

  async #poll(url: string): Promise<void> {
    const {
      cluster,
      log,
      isAwaited,
      patienceMs = defaultProgressTimeoutMs,
      firstPollMs = defaultFirstPollMs,
    } = this.#options;
    const started = performance.now();
    let best = { total: -1, at: started };
    await sleep(firstPollMs, undefined, { ref: false });
    while (this.isWaiting) {
      // The window begins at this node's start, which leaves out the samples of an earlier run.
      const counts = await countSamples(url, performance.now() - started).catch((error: Error) => error);
      if (!this.isWaiting) return;
      let problem: string;
      if (counts instanceof Error) problem = `does not answer (${counts.message})`;
      else {
        const clocks = cluster.filter(({ id, role }) => role !== 'ledger' && isAwaited(id)).map(({ name }) => name);
        const lacking = clocks.filter((name) => (counts.get(name) ?? 0) < samplesNeeded);
        if (lacking.length === 0) {
          log.debug(`Prometheus has ${samplesNeeded} samples of every clock`);
          return this.stop();
        }
        const total = clocks.reduce((sum, name) => sum + Math.min(counts.get(name) ?? 0, samplesNeeded), 0);
        if (total > best.total) best = { total, at: performance.now() };
        problem = `has fewer than ${samplesNeeded} samples of ${lacking.join(', ')}`;
      }
      if (performance.now() - best.at > patienceMs || performance.now() - started > maxPrometheusWait / 1_000) {
        log.warn(
          `Prometheus at ${url} ${problem}: clock synchronisation starts without it. WAIT_FOR_PROMETHEUS=off skips this wait`,
        );
        return this.stop();
      }
      await sleep(pollMs, undefined, { ref: false });
    }
  }
}

const series = z.object({
  metric: z.object({ node: z.string().default('') }),
  value: z.tuple([z.number(), z.coerce.number()]),
});
const queryResult = z.object({ data: z.object({ result: z.array(series) }) });

const answerWithinMs = 3_000;

/**
 * Returns the number of samples of each node's clock error in the last `windowMs`. Rejects if Prometheus gives no valid
 * answer.
 */
async function countSamples(url: string, windowMs: number): Promise<ReadonlyMap<string, number>> {
  const query = `sum by (node) (count_over_time(lockstep_clock_error_seconds[${Math.max(1, Math.floor(windowMs))}ms]))`;
  const target = `${url.replace(/\/+$/, '')}/api/v1/query?${new URLSearchParams({ query })}`;
  const { status, body } = await sendRequest(target, { timeoutMs: answerWithinMs });
  if (status !== 200) throw new Error(`status ${status}`);
  const parsed = queryResult.safeParse(parseJson(body));
  if (!parsed.success) throw new Error('the answer is not a query result');
  return new Map(parsed.data.data.result.map(({ metric, value }) => [metric.node, value[1]]));
}
