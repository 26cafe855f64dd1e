/** A simulated cluster like a live one. */
import type { HelloFrame, StateView } from '../../../console/protocol/live-frames.ts';
import type { Experiment } from './experiment.ts';

/** How often members of the live lab want the critical section, where nothing else is configured. */
const thinkMs = 2_000;
/** What the control room carries out itself, deed by deed. */
const timelines: readonly string[] = ['nemesis', 'profile', 'scenario'];

/** The same nodes with their clocks as they are, the same algorithms, and what is in force from the third second on. */
export function alike({ cluster }: Pick<HelloFrame, 'cluster'>, { nodes, setup, faults }: Pick<StateView, 'nodes' | 'setup' | 'faults'>): Experiment {
  const clockOf = (name: string) => nodes.find((node) => node.name === name)?.clock;
  const { clock, election, mode, mutex } = setup ?? {};
  return {
    scenario: {
      nodes: cluster
        .toSorted((a, b) => a.id - b.id)
        .map(({ name, role }) => [name, role, Math.round((clockOf(name)?.errorUs ?? 0) / 1_000), Math.round(clockOf(name)?.driftPpm ?? 0)]),
      thinkMs,
    },
    instead: { ...(clock && { clock }), ...(election && { election }), ...(mode && { mode }), ...(mutex === undefined ? {} : { mutex }) },
    edits: faults.filter(({ verb }) => !timelines.includes(verb)).map(({ verb, args }) => ['3s', verb, ...args].join(' ')),
  };
}
