/**
 * Formats clock runs in the wording of the university lab sheet from which this project started, so that the two
 * outputs can be compared.
 */

import { nameOf } from '../../formats/transcript.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { namesOf, type Run } from '../scenario.ts';
import { asOnSheet, type SheetWording } from './sheet-wording.ts';

/**
 * Formats a clock reading as Python does: `2021-06-01 13:48:42.102021`. `us` counts microseconds from true time zero.
 */
function formatTimeOfDay(us: number, epoch: number, { hasDate }: SheetWording): string {
  const at = epoch + us;
  const [date, time] = new Date(Math.floor(at / 1_000)).toISOString().split('T');
  return `${hasDate ? `${date} ` : ''}${time?.slice(0, 8)}.${String(at % 1_000_000).padStart(6, '0')}`;
}

/**
 * The client output of the lab sheet's two Cristian programs, for the best exchange of each client's first reading.
 *
 * All lines describe the same exchange, so the numbers add up. The synchronised time is the server time plus half the
 * latency. The error is the client's clock at that instant minus the synchronised time; a positive error means that the
 * client was ahead.
 */
export function formatCristianSheet(
  { history, epoch, scenario }: Run,
  wording: SheetWording = asOnSheet,
): readonly string[] {
  const clients = scenario.nodes.filter(({ role }) => role === 'device');
  return clients.flatMap(({ id, name }) => {
    const read = history.findIndex((e) => e.kind === 'cristian.read' && e.node === id);
    const samples = history
      .slice(0, Math.max(0, read))
      .filter((e): e is Sampled => e.kind === 'cristian.sampled' && e.node === id);
    const [best] = samples.toSorted((a, b) => a.roundTrip - b.roundTrip);
    if (best === undefined) return [];
    const synchronized = best.server + Math.round(best.roundTrip / 2);
    return [
      // A single client has no name on the sheet.
      ...(clients.length > 1 ? [`Synchronising ${name.toUpperCase()}`] : []),
      `Time returned by server: ${formatTimeOfDay(best.server, epoch, wording)}`,
      `${wording.latency} ${best.roundTrip / 1e6} seconds`,
      `Actual clock time at client side: ${formatTimeOfDay(best.clockUs, epoch, wording)}`,
      `Synchronized process client time: ${formatTimeOfDay(synchronized, epoch, wording)}`,
      `${wording.error} ${(best.clockUs - synchronized) / 1e6} seconds`,
      '',
    ];
  });
}

type Sampled = Extract<HistoryEvent, { kind: 'cristian.sampled' }>;

/**
 * The output of the lab sheet's Berkeley server and clients: for each cycle, the clients that replied and their
 * adjusted times. A client whose first reply comes after the first cycle is shown as newly connected.
 */
export function formatBerkeleySheet(run: Run, wording: SheetWording = asOnSheet): readonly string[] {
  const { history, epoch, scenario } = run;
  const names = namesOf(scenario);
  const leader = history.find((e) => e.kind === 'berkeley.round-started')?.node;
  const upperName = (id: HistoryEvent['node']): string => nameOf(names, id).toUpperCase();
  // A single client has no name on the sheet.
  const isNamed = scenario.nodes.length > 2;
  const known = new Set<HistoryEvent['node']>();
  return cyclesOf(history, leader).flatMap((cycle, i) => {
    const repliers = cycle.filter((e) => e.kind === 'berkeley.sampled').map((e) => e.of);
    const joined = i === 0 ? [] : repliers.filter((id) => !known.has(id));
    for (const id of repliers) known.add(id);
    return [
      ...joined.map((id) => `${upperName(id)} got connected successfully`),
      wording.cycle,
      `Number of clients to be synchronized: ${repliers.length}`,
      ...(repliers.length === 0 ? ['No client data. Synchronization not applicable.'] : []),
      ...repliers.map((id) => `Recent time sent successfully${isNamed ? ` by ${upperName(id)}` : ''}`),
      ...cycle.flatMap((e) =>
        e.kind === 'berkeley.adjusted' && e.node !== leader
          ? [
              `Synchronized time at the client is${isNamed ? ` ${upperName(e.node)}` : ''}: ${formatTimeOfDay(e.clockUs + e.by, epoch, wording)}`,
            ]
          : [],
      ),
    ];
  });
}

/** Splits the history into rounds, each from its start to the start of the next. */
function cyclesOf(history: Run['history'], leader: HistoryEvent['node'] | undefined): readonly Run['history'][] {
  const starts = history.flatMap((e, i) => (e.kind === 'berkeley.round-started' && e.node === leader ? [i] : []));
  return starts.map((start, i) => history.slice(start, starts[i + 1]));
}
