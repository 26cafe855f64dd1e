/** Words of the university lab sheet that the lab began as, so that a run of ours can be laid beside it. */
import type { HistoryEvent } from '../../history.ts';
import { nameOf } from '../../report/transcript.ts';
import { namesOf, type Run } from '../scenario.ts';

/** `2021-06-01 13:48:42.102021`: a clock, as Python prints it. `us` is microseconds on a clock that began with true time. */
function timeOfDay(us: number, epoch: number): string {
  const at = epoch + us;
  const [date, time] = new Date(Math.floor(at / 1_000)).toISOString().split('T');
  return `${date} ${time?.slice(0, 8)}.${String(at % 1_000_000).padStart(6, '0')}`;
}

/**
 * The sheet's two programs of Cristian's algorithm, client side: the best exchange of each client's first reading.
 *
 * All lines are of one exchange, so that they add up: server time plus half of the latency is the synchronized time, and the error is
 * what the client's own clock showed at that instant minus that. Positive, it was fast.
 */
export function cristianSheet({ history, epoch, scenario }: Run): readonly string[] {
  const clients = scenario.nodes.filter(({ role }) => role === 'device');
  return clients.flatMap(({ id, name }) => {
    const read = history.findIndex((e) => e.kind === 'cristian.read' && e.node === id);
    const samples = history.slice(0, Math.max(0, read)).filter((e): e is Sampled => e.kind === 'cristian.sampled' && e.node === id);
    const [best] = samples.toSorted((a, b) => a.roundTrip - b.roundTrip);
    if (best === undefined) return [];
    const synchronized = best.server + Math.round(best.roundTrip / 2);
    return [
      // A single client has no name on the sheet.
      ...(clients.length > 1 ? [`Synchronising ${name.toUpperCase()}`] : []),
      `Time returned by server: ${timeOfDay(best.server, epoch)}`,
      `Process Delay latency: ${best.roundTrip / 1e6} seconds`,
      `Actual clock time at client side: ${timeOfDay(best.clockUs, epoch)}`,
      `Synchronized process client time: ${timeOfDay(synchronized, epoch)}`,
      `Synchronization error : ${(best.clockUs - synchronized) / 1e6} seconds`,
      '',
    ];
  });
}

type Sampled = Extract<HistoryEvent, { kind: 'cristian.sampled' }>;

/**
 * The sheet's Berkeley server and clients: each cycle with those who answered in it, and the time that each then had. Who answers for
 * the first time after the first cycle has just connected.
 */
export function berkeleySheet(run: Run): readonly string[] {
  const { history, epoch, scenario } = run;
  const names = namesOf(scenario);
  const leader = history.find((e) => e.kind === 'berkeley.round-started')?.node;
  const upper = (id: HistoryEvent['node']): string => nameOf(names, id).toUpperCase();
  // A single client has no name on the sheet.
  const isNamed = scenario.nodes.length > 2;
  const known = new Set<HistoryEvent['node']>();
  return cyclesOf(history, leader).flatMap((cycle, i) => {
    const heard = cycle.filter((e) => e.kind === 'berkeley.sampled').map((e) => e.of);
    const joined = i === 0 ? [] : heard.filter((id) => !known.has(id));
    for (const id of heard) known.add(id);
    return [
      ...joined.map((id) => `${upper(id)} got connected successfully`),
      'New synchroniztion cycle started.',
      `Number of clients to be synchronized: ${heard.length}`,
      ...(heard.length === 0 ? ['No client data. Synchronization not applicable.'] : []),
      ...heard.map((id) => `Recent time sent successfully${isNamed ? ` by ${upper(id)}` : ''}`),
      ...cycle.flatMap((e) =>
        e.kind === 'berkeley.adjusted' && e.node !== leader
          ? [`Synchronized time at the client is${isNamed ? ` ${upper(e.node)}` : ''}: ${timeOfDay(e.clockUs + e.by, epoch)}`]
          : [],
      ),
    ];
  });
}

/** What happened from the start of each round to that of the next. */
function cyclesOf(history: Run['history'], leader: HistoryEvent['node'] | undefined): readonly Run['history'][] {
  const starts = history.flatMap((e, i) => (e.kind === 'berkeley.round-started' && e.node === leader ? [i] : []));
  return starts.map((start, i) => history.slice(start, starts[i + 1]));
}
