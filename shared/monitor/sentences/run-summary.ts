/** Says what a run was, so that the user can find it in a list. */

import { describeDuration } from '../../core/text/duration.ts';
import { pluralise } from '../../core/text/plural.ts';
import type { Change } from '../facts/episodes.ts';
import type { Journal } from '../facts/journal.ts';
import type { SetupView } from '../facts/records.ts';
import type { ClusterJournal, RunContents, RunSummary } from '../frames/stored-runs.ts';
import { describeSetup } from './algorithms.ts';
import { describeChange } from './changes.ts';

const maxFaults = 2;

/** The journal needs only its changes. */
export function summariseRun({ journal, nodes, setup }: ClusterJournal): RunContents {
  const nameOf = (id: number): string => nodes.find((node) => node.id === id)?.name ?? `node ${id}`;
  const faults = journal.changes.filter((change) => isFault(change, journal));
  const setups = [...journal.changes.map(({ before }) => before), setup].filter((one) => one != null);
  return {
    members: nodes.filter(({ role }) => role === 'member').length,
    algorithms: listAlgorithms(setups),
    firstFaults: faults.slice(0, maxFaults).map((change) => describeChange(change, nameOf)),
    faultCount: faults.length,
  };
}

function isFault(change: Change, journal: Journal): boolean {
  const { kind, commands = [] } = change;
  switch (kind) {
    case 'crashed':
    case 'paused':
    case 'partitioned':
    case 'link-fault':
    case 'clock-fault':
      return true;
    // Nodes also stop at the end of every run, and stall on a busy machine.
    case 'stopped':
    case 'stalled':
      return commands.length > 0;
    case 'unreachable':
      return commands.length > 0 || !isPartOfStart(change, journal);
    case 'command':
      return commands.some(({ verb, args }) => verb === 'slow' && args[1] !== '1');
    default:
      return false;
  }
}

function isPartOfStart({ fromUs, nodes }: Change, journal: Journal): boolean {
  const end = journal.changes.find(
    (one) => one.kind === 'resumed' && one.fromUs >= fromUs && one.nodes.some((node) => nodes.includes(node)),
  );
  return end !== undefined && journal.changeAt(end.fromUs)?.kind === 'started';
}

function listAlgorithms(setups: readonly SetupView[]): readonly string[] {
  const used = setups.flatMap((setup) => describeSetup(setup, false));
  const byPart = Map.groupBy(used, ({ part }) => part);
  return [...byPart.values()].map((same) => [...new Set(same.map(({ title }) => title))].join(' then '));
}

/** The options for `toLocaleString`. This layer does not know the user's time zone. */
export const runStartFormat = { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' } as const;

/** `10 Jan, 14:05 (2 min) · 5 members · Berkeley, Bully · master crashed` */
export function describeRun(run: RunSummary, start: string): string {
  const { lengthUs, members, algorithms, firstFaults, faultCount } = run;
  const parts = [
    `${start} (${describeDuration(lengthUs, 1_000_000)})`,
    pluralise(members, 'member'),
    algorithms.join(', '),
    ...(faultCount === 0 ? ['no faults'] : firstFaults),
    faultCount > firstFaults.length ? '…' : '',
  ];
  return parts.filter((part) => part !== '').join(' · ');
}
