/**
 * What must happen sometimes in a swarm: one that never sees two leaders, a lease that runs out inside, or a token made anew proves little of
 * how the lab gets over them. Each mark is an event, or a state that events lead to.
 */
import { Cluster } from '../../shared/checkers/cluster.ts';
import type { EventOf, HistoryEvent } from '../../shared/history.ts';
import type { Scenario } from '../../shared/scenario/scenario.ts';
import type { RandomClusterOptions } from '../../shared/sim/random-cluster.ts';
import { ppm, seconds } from '../../shared/time.ts';

type Kind = HistoryEvent['kind'];
const on =
  <K extends Kind>(kind: K, is: (event: EventOf<K>) => boolean = () => true) =>
  (event: HistoryEvent): boolean =>
    event.kind === kind && is(event as EventOf<K>);
const heard = (kind: string) => on('message.received', ({ message }) => message.kind === kind);

const marks: Readonly<Record<string, (event: HistoryEvent, before: Cluster) => boolean>> = {
  'two lead at once': ({ kind }, { leaders }) => kind === 'election.elected' && leaders.length > 1,
  'the leader crashes': (event, { leaders }) => event.kind === 'node.stopped' && leaders.includes(event.node),
  'a majority lives, and nobody leads': ({ kind }, { leaders, live, members }) =>
    kind === 'node.stopped' && leaders.length === 0 && live.length * 2 > members.size,
  'one who lives is suspected': (event, { up }) => event.kind === 'heartbeat.suspected' && up.has(event.peer),
  'one who is down is suspected': (event, { up }) => event.kind === 'heartbeat.suspected' && !up.has(event.peer),
  'a process stood still': on('heartbeat.stalled'),
  'a leader steps down, as it stood still': on('election.stepped-down', ({ why }) => why === 'it stood still'),
  'a leader steps down for a newer one': on('election.stepped-down', ({ why }) => why !== 'it stood still'),
  'a claim of an older term is refused': on('election.stale'),
  'a ring passes over one who cannot be reached': on('election.skipped'),
  'a vote is given': on('election.granted'),
  'a vote is refused': on('election.refused'),
  'a majority lets the leader act': on('election.lease'),
  'a lease runs out inside': on('mutex.lapsed'),
  'a grant is taken back from one who crashed': on('mutex.reclaimed', ({ why }) => why === 'crashed'),
  'a grant is taken back when its lease is over': on('mutex.reclaimed', ({ why }) => why === 'lapsed'),
  'a token is made anew': on('mutex.regenerated'),
  'a lock refuses what belongs to an earlier term': on('mutex.refused', ({ why }) => why === 'stale-term'),
  'a session refuses what came twice': on('mutex.refused', ({ why }) => why === 'duplicate'),
  'a session refuses what an earlier one said': on('mutex.refused', ({ why }) => why === 'outdated'),
  'a lost message of a lock is taken when it is sent again': on('mutex.recovered'),
  'a stale write is refused': on('mutex.fenced'),
  'a section ends without a write': on('mutex.unwritten'),
  'the ledger comes back with its register': on('ledger.recovered', ({ stored, value }) => stored && value > 0),
  'the ledger comes back without its disk': on('ledger.recovered', ({ stored }) => !stored),
  'a grant is asked back': heard('maekawa.inquire'),
  'a grant is given back': heard('maekawa.yield'),
  'an arbiter says that others come first': heard('maekawa.failed'),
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
  'a message finds nobody': on('message.unanswered'),
  'a message takes more than a second': on('message.received', ({ delayUs }) => delayUs > 1_000_000),
};

/** What makes a mark likely that chance alone reaches too seldom. */
export const aims: Readonly<Record<string, RandomClusterOptions & { readonly timeline?: Scenario['timeline'] }>> = {
  'a majority lives, and nobody leads': { kinds: ['crash'] },
  'a leader steps down, as it stood still': { kinds: ['pause'] },
  'a ring passes over one who cannot be reached': { election: ['ring', 'classic'], kinds: ['crash'] },
  'a vote is refused': { election: ['bully', 'safe'], kinds: ['partition', 'one-way', 'crash'] },
  'a lease runs out inside': { mutex: 'central-lease', kinds: ['pause', 'partition'] },
  'a grant is taken back from one who crashed': { mutex: 'central', kinds: ['crash'] },
  'a session refuses what an earlier one said': { mutex: 'ricart-agrawala', kinds: ['crash', 'delay'] },
  // Adjusted in each round, and off again in the next.
  'a falseticker is left out': {
    clock: 'berkeley',
    timeline: [{ at: seconds(10), verb: 'clock', node: 'p1', fault: { fault: 'drift', rate: ppm(20_000) }, lasts: seconds(12) }],
  },
  'a frozen clock is left out': { clock: 'berkeley', kinds: ['clock'] },
  'a falseticker is readmitted': { clock: 'berkeley', kinds: ['clock'], maxFaults: 3 },
  'an adjustment of an older leader is ignored': { clock: 'berkeley', kinds: ['delay', 'pause', 'crash'] },
  'readings contradict each other': { clock: 'cristian', kinds: ['clock'] },
};

/** Which marks the runs of a swarm have reached. */
export class Reached {
  readonly #left = new Map(Object.entries(marks));
  #cluster = new Cluster();

  get missing(): readonly string[] {
    return [...this.#left.keys()];
  }

  /** Another run begins. */
  anew(): void {
    this.#cluster = new Cluster();
  }

  observe(event: HistoryEvent): void {
    if (this.#left.size === 0) return;
    for (const [name, is] of this.#left) if (is(event, this.#cluster)) this.#left.delete(name);
    this.#cluster.observe(event);
  }
}
