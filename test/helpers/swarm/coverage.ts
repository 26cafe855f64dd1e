/**
 * Coverage goals: situations that must occur at least once in a swarm. A swarm that never has two leaders, an expired
 * lease or a regenerated token does not test the recovery from them. Each goal is an event, or a state that events lead
 * to.
 */

import type { Cluster } from '../../../shared/checkers/cluster.ts';
import { Dispatcher } from '../../../shared/checkers/dispatcher.ts';
import { decodeReason } from '../../../shared/core/reasons.ts';
import { ppm, seconds } from '../../../shared/core/time.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import type { RandomClusterOptions } from '../../../shared/simulation/simulator/random-cluster.ts';

type Kind = HistoryEvent['kind'];
const on =
  <K extends Kind>(kind: K, matches: (event: EventOf<K>) => boolean = () => true) =>
  (event: HistoryEvent): boolean =>
    event.kind === kind && matches(event as EventOf<K>);
const received = (kind: string) => on('message.received', ({ message }) => message.kind === kind);

const goals: Readonly<Record<string, (event: HistoryEvent, before: Cluster) => boolean>> = {
  'two nodes lead at once': ({ kind }, { leaders }) => kind === 'election.elected' && leaders.length > 1,
  'the leader crashes': (event, { leaders }) => event.kind === 'node.stopped' && leaders.includes(event.node),
  'a majority is up, and no node leads': ({ kind }, { leaders, live, members }) =>
    kind === 'node.stopped' && leaders.length === 0 && live.length * 2 > members.size,
  'a live node is suspected': (event, { up }) => event.kind === 'heartbeat.suspected' && up.has(event.peer),
  'a crashed node is suspected': (event, { up }) => event.kind === 'heartbeat.suspected' && !up.has(event.peer),
  'a node stalls': on('heartbeat.stalled'),
  'a leader steps down after a stall': on('election.stepped-down', ({ why }) => decodeReason(why).kind === 'stalled'),
  'a leader steps down for a newer one': on('election.stepped-down', ({ why }) => decodeReason(why).kind !== 'stalled'),
  'a claim of an older term is refused': on('election.stale'),
  'a ring skips an unreachable node': on('election.skipped'),
  'a vote is given': on('election.granted'),
  'a vote is refused': on('election.refused'),
  'a majority lets the leader act': on('election.lease'),
  'a lease expires in the critical section': on('mutex.lapsed'),
  'a grant is reclaimed from a crashed node': on('mutex.reclaimed', ({ why }) => why === 'crashed'),
  'a grant is reclaimed when its lease expires': on('mutex.reclaimed', ({ why }) => why === 'lapsed'),
  'a token is regenerated': on('mutex.regenerated'),
  'a lock refuses a message of an earlier term': on('mutex.refused', ({ why }) => why === 'stale-term'),
  'a session refuses a duplicate': on('mutex.refused', ({ why }) => why === 'duplicate'),
  'a session refuses a message of an earlier session': on('mutex.refused', ({ why }) => why === 'outdated'),
  'a lost lock message is delivered by a resend': on('mutex.recovered'),
  'a stale write is refused': on('mutex.fenced'),
  'a section ends without a write': on('mutex.unwritten'),
  'the ledger comes back with its register': on('ledger.recovered', ({ stored, value }) => stored && value > 0),
  'the ledger comes back without its disk': on('ledger.recovered', ({ stored }) => !stored),
  'an arbiter sends INQUIRE': received('maekawa.inquire'),
  'a node sends YIELD': received('maekawa.yield'),
  'an arbiter sends FAILED': received('maekawa.failed'),
  'a round is refused': on('berkeley.round-refused'),
  'a falseticker is left out': on('berkeley.excluded', ({ why }) => why === 'beyond-gamma'),
  'a frozen clock is left out': on('berkeley.excluded', ({ why }) => why === 'frozen'),
  'a falseticker is readmitted': on('berkeley.readmitted'),
  'an adjustment of an older leader is ignored': on('berkeley.ignored', ({ reason }) => reason === 'stale-term'),
  'a reading takes too long': on('cristian.failed', ({ reason }) => reason === 'timeout'),
  'readings contradict each other': on('cristian.failed', ({ reason }) => reason === 'contradiction'),
  'a clock is disrupted': on('clock.status', ({ status }) => status === 'disrupted'),
  'a clock runs free': on('clock.status', ({ status }) => status === 'free-running'),
  'a clock steps to its reading': on('cristian.read', ({ how }) => how === 'step'),
  'a clock steps to the average': on('berkeley.adjusted', ({ how }) => how === 'step'),
  'a message is lost': on('message.dropped', ({ why }) => why === 'lost'),
  'a message is cut': on('message.dropped', ({ why }) => why === 'cut'),
  'a message is corrupted': on('message.dropped', ({ why }) => why === 'corrupted'),
  'a message is sent to a node that is down': on('message.unanswered'),
  'a message takes more than a second': on('message.received', ({ delayUs }) => delayUs > 1_000_000),
};

/** Cluster options that make a rare goal more likely. */
export const goalOptions: Readonly<
  Record<string, RandomClusterOptions & { readonly timeline?: Scenario['timeline'] }>
> = {
  'a majority is up, and no node leads': { kinds: ['crash'] },
  'a leader steps down after a stall': { kinds: ['pause'] },
  'a ring skips an unreachable node': { election: ['ring', 'classic'], kinds: ['crash'] },
  'a vote is refused': { election: ['bully', 'safe'], kinds: ['partition', 'one-way', 'crash'] },
  'a lease expires in the critical section': { mutex: 'central-lease', kinds: ['pause', 'partition'] },
  'a grant is reclaimed from a crashed node': { mutex: 'central', kinds: ['crash'] },
  'a session refuses a message of an earlier session': { mutex: 'ricart-agrawala', kinds: ['crash', 'delay'] },
  // The clock is adjusted in each round, and is wrong again by the next.
  'a falseticker is left out': {
    clock: 'berkeley',
    timeline: [
      { at: seconds(10), verb: 'clock', node: 'p1', fault: { fault: 'drift', rate: ppm(20_000) }, lasts: seconds(12) },
    ],
  },
  'a frozen clock is left out': { clock: 'berkeley', kinds: ['clock'] },
  'a falseticker is readmitted': { clock: 'berkeley', kinds: ['clock'], maxFaults: 3 },
  'an adjustment of an older leader is ignored': { clock: 'berkeley', kinds: ['delay', 'pause', 'crash'] },
  'readings contradict each other': { clock: 'cristian', kinds: ['clock'] },
};

/** Tracks which goals the runs of a swarm have reached. */
export class Coverage {
  readonly #unreached = new Map(Object.entries(goals));
  #dispatcher = new Dispatcher();

  get missing(): readonly string[] {
    return [...this.#unreached.keys()];
  }

  /** Resets the cluster state for the next run. */
  startRun(): void {
    this.#dispatcher = new Dispatcher();
  }

  observe(event: HistoryEvent): void {
    if (this.#unreached.size === 0) return;
    for (const [name, matches] of this.#unreached)
      if (matches(event, this.#dispatcher.cluster)) this.#unreached.delete(name);
    this.#dispatcher.observe(event);
  }
}
